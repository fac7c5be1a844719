# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Checks that this is a single server which only Mattermost uses, and that there is room for a
# copy. It changes nothing.
parent='{dbParent}'
database='{dbName}'
set -eu
. ./room.sh
# shellcheck source=postgres.host.sh
. './postgres.{databaseIn}.sh'
connect
[ "$(sql -d postgres -c 'SHOW is_superuser')" = on ] ||
  fail 'The upgrade needs a superuser of PostgreSQL who may log in, and there is none.'
obstacle=$(sql -d postgres -v own="$database" <<'END'
SELECT CASE WHEN pg_is_in_recovery() THEN 'This server is a replica.'
  WHEN EXISTS (SELECT FROM pg_stat_replication) OR EXISTS (SELECT FROM pg_replication_slots)
    THEN 'This server has replicas or replication slots, which an upgrade would cut off.'
  WHEN 'patroni.dynamic.json' IN (SELECT pg_ls_dir('.')) THEN 'Patroni manages this server.'
  WHEN current_setting('archive_mode') <> 'off'
    THEN 'The new server would write its WAL into the old archive. Turn archive_mode off first.'
  ELSE (SELECT 'Other programs use ' || string_agg(DISTINCT datname, ', ') || '. Stop them first.'
    FROM pg_stat_activity
    WHERE backend_type = 'client backend' AND datname NOT IN (:'own', 'postgres')) END;
END
)
[ -z "$obstacle" ] || fail "$obstacle"
size=$(sql -d postgres -c 'SELECT sum(pg_database_size(oid))::bigint / 1024 FROM pg_database')
need_room $((size + (size < 1048576 ? size : 1048576))) "$(df -Pk "$parent")"
