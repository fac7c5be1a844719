# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Has PostgreSQL refuse logins over the network, since anybody can start a container.
# It can be run again. A server that is down is left alone.
# Effect: Blocks logins to the database meanwhile.
refused='{refusedDatabase}'
set -eu
. ./hold.sh
# shellcheck source=postgres.host.sh
. './postgres.{databaseIn}.sh'
(connect && pg pg_isready -q) || exit 0
connect
note_release() {
  on_release logins <<END
rules=\$($as_postgres psql -XAt -d postgres -c 'SHOW hba_file')
$as_postgres sed -i '/ reject # Rollcall /d' "\$rules"
$as_postgres psql -XAtq -d postgres -c 'SELECT pg_reload_conf()' >/dev/null
END
}
note_release
rules=$(sql -d postgres -c 'SHOW hba_file')
why="Rollcall is changing this site. To allow logins: sudo sh $state/release"
pg grep -q ' reject # Rollcall ' "$rules" ||
  pg sed -i "1i host $refused all all reject # $why" "$rules"
is_on_release logins || note_release # somebody may have run it meanwhile
sql -d postgres -c 'SELECT pg_reload_conf()' >/dev/null
