# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
restored='{restoredDb}'
stamp='{stamp}'
# shellcheck source=postgres.host.sh
. './postgres.{databaseIn}.sh'
drop_restored() {
  sql -d postgres -c 'SET client_min_messages = warning' \
    -c "DROP DATABASE IF EXISTS \"$restored\"" -c "DROP ROLE IF EXISTS \"rollcall_$stamp\""
}
