# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Loads the dump into a new database, with the owner of the current one. Run again, it starts over.
dump='{dump}'
manifest='{manifest}'
database='{dbName}'
set -eu
. ./room.sh
. ./keep.sh
. ./restored-database.sh
connect
drop_restored
size=$(sql -d "$database" -c 'SELECT pg_database_size(current_database()) / 1024')
[ -z "$manifest" ] || size=$(sed -n 's/^databaseKiB=//p' "$manifest")
case $size in '' | *[!0-9]*) fail "The manifest's databaseKiB is not a number." ;; esac
data=$(sql -d postgres -c 'SHOW data_directory')
need_room $((size + (size < 1048576 ? size : 1048576))) "$(pg df -Pk "$data")"
of_database='FROM pg_database WHERE datname = current_database()'
owner=$(sql -d "$database" -c "SELECT quote_ident(coalesce(
  (SELECT min(tableowner) FROM pg_tables WHERE tablename = 'posts'),
  pg_get_userbyid(datdba))) $of_database")
locale=$(sql -d "$database" -c "
  SELECT format('ENCODING %s LC_COLLATE %L LC_CTYPE %L', encoding, datcollate, datctype)
  $of_database")
keep database "$place/$restored"
trap '[ $? = 0 ] || drop_restored' EXIT
sql -d postgres -c "CREATE DATABASE \"$restored\" TEMPLATE template0 OWNER $owner $locale" \
  -c "CREATE ROLE \"rollcall_$stamp\" SUPERUSER"
pg pg_restore -d "$restored" --role="rollcall_$stamp" --no-owner --no-privileges \
  --no-tablespaces --exit-on-error <"$dump"
sql -d "$restored" -c "REASSIGN OWNED BY \"rollcall_$stamp\" TO $owner" \
  -c "DROP ROLE \"rollcall_$stamp\"" -c ANALYZE
