# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Checks that the old data is still there, and still fits this site. It changes nothing.
old_folder='{dbFolder}'
database='{dbName}'
stamp='{stamp}'
set -eu
. ./fail.sh
# shellcheck source=postgres.host.sh
. './postgres.{databaseIn}.sh'
# shellcheck source=way-back.host.sh
. './way-back.{databaseIn}.sh'
find "$old_folder/" -maxdepth 3 -name PG_VERSION | grep -q . || fail 'The old data is gone.'
is_in_use || fail 'The database has been switched again since. Roll that back first.'
(connect && pg pg_isready -q) || exit 0
connect
later=$(sql -d postgres -v database="$database" -v stamp="$stamp" <<'END'
SELECT datname FROM pg_database
  WHERE substring(datname, '_before_(\d{8}T\d{6}Z)') > :'stamp'
  AND (starts_with(datname, 'rollcall_') OR starts_with(datname, :'database' || '_before_'));
END
)
[ -z "$later" ] || fail "Roll back the later restore first. It kept $later."
