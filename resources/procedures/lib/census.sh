# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
state='{stateFolder}'
site='{siteFolder}'
census_mark='{censusMark}'
was_finished='{wasFinished}'
uploads='{uploadsPath}'
asks_database='{asksDatabase}'
database='{dbName}'
. ./used.sh
# shellcheck source=postgres.host.sh
. './postgres.{databaseIn}.sh'
export LC_ALL=C
census=$state/census-$(printf %s "$site" | cksum | cut -d ' ' -f 1)
is_taken() { [ "$(head -n 1 "$census" 2>/dev/null)" = "run|$census_mark|$was_finished" ]; }
whereabouts() { real=$(realpath -eq "$1") && echo "$real on the disk $(stat -c %m "$real")"; }
# shellcheck disable=SC2086
ask() (
  [ "$asks_database" = yes ] && connect </dev/null &&
    timeout 60 $as_postgres psql -XAtq -v ON_ERROR_STOP=1 -d "$database" "$@"
) 2>/dev/null
which_database() {
  ask -c "SELECT system_identifier || '/' || oid FROM pg_control_system(), pg_database
    WHERE datname = current_database()"
}
