# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Dumps the database, and reads the dump to its end. A failure deletes the unfinished backup.
database='{dbName}'
needs_settings='{dumpsSettings}'
set -eu
. ./unfinished.sh
. ./room.sh
# shellcheck source=postgres.host.sh
. './postgres.{databaseIn}.sh'
connect
table=$(sql -d "$database" -c "SELECT to_regclass('configurations')")
[ "$needs_settings" = no ] || [ -n "$table" ] ||
  fail "The settings are in another database than $database, so this backup would lack them."
size=$(sql -d "$database" -c "
  SELECT sum(pg_table_size(oid))::bigint / 1024 FROM pg_class WHERE relkind = 'r'")
need_room "$size" "$(df -Pk .)"
pg pg_dump -Fc "$database" >database.dump
sql -d "$database" >>manifest <<'END'
SELECT 'database=' || current_database();
SELECT 'postgresql=' || split_part(current_setting('server_version'), ' ', 1);
SELECT 'databaseKiB=' || pg_database_size(current_database()) / 1024;
END
pg pg_restore -f /dev/null <database.dump
pg pg_restore -l <database.dump | grep -E 'Archive created|dbname:|DATA .* posts '
echo "superuser=$(sql -d postgres -c 'SHOW is_superuser')"
echo "The dump is $backup/database.dump"
echo 'The whole dump was read.'
