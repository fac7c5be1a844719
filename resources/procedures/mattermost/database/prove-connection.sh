# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Shows that Mattermost is connected to this database, and that it takes a write.
# It can be run again.
database='{dbName}'
state='{stateFolder}'
set -eu
# shellcheck source=postgres.host.sh
. './postgres.{databaseIn}.sh'
rm -rf "$state/uploads" "$state/counted"
connect
sql -d "$database" <<'END'
SELECT 'connections=' || count(*) FROM pg_stat_activity
  WHERE datname = current_database() AND backend_type = 'client backend'
    AND application_name !~* '^(psql|pg_|rollcall)';
CREATE TEMPORARY TABLE rollcall_write AS SELECT 'written=yes';
TABLE rollcall_write;
END
