# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Counts what users have written to the restored database. It changes nothing.
replaced='{replacedDb}'
set -eu
# shellcheck source=postgres.host.sh
. './postgres.{databaseIn}.sh'
. ./since-switch.sh
is_switched() {
  names=$(connect && sql -d postgres -c 'SELECT datname FROM pg_database') || return 0
  printf '%s\n' "$names" | grep -qxF "$replaced"
}
count_since_switch is_switched
