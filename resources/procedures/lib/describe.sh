# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
state='{stateFolder}'
. ./databases.sh
describe() { # through pg or copy: the tables with their rows, the extensions and the roles
  in_each_database "$1" "
    SELECT format('SELECT %L, current_database(), %L, count(*), sum(xmin::text::int8)
      FROM ONLY %s', 'table', oid::regclass, oid::regclass)
    FROM pg_class WHERE relkind = 'r' AND relpersistence <> 't' AND oid >= 16384 \\gexec
    SELECT 'extension', current_database(), extname FROM pg_extension;
    SELECT 'role', rolname, (rolsuper, rolcanlogin, rolpassword IS NULL) FROM pg_authid
    WHERE rolname !~ '^pg_' AND current_database() = 'postgres';" >"$state/counted/$2"
  sort -o "$state/counted/$2" "$state/counted/$2"
}
