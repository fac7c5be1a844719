# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Reads the whole dump, and checks that this server can load it. It changes nothing.
dump='{dump}'
database='{dbName}'
set -eu
. ./fail.sh
# shellcheck source=postgres.host.sh
. './postgres.{databaseIn}.sh'
connect
[ "$(sql -d postgres -c 'SHOW is_superuser')" = on ] ||
  fail 'A restore needs a superuser of PostgreSQL who may log in, and there is none.'
sql -d postgres -c 'SELECT datname FROM pg_database' | grep -qxF "$database" ||
  fail "There is no database $database. Make one with createdb -O and Mattermost's role."
pg pg_restore -f /dev/null <"$dump"
list=$(pg pg_restore -l <"$dump")
echo "$list" | grep 'Archive created'
echo "$list" | grep ' TABLE DATA .* posts ' || fail 'This is not a Mattermost dump.'
manifest=${dump%/database.dump}/manifest
grep -sE '^(version|began|host)=' "$manifest" || echo version=unknown
echo 'The whole dump was read.'
