# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
state='{stateFolder}'
site='{siteFolder}'
census_mark='{censusMark}'
was_finished='{wasFinished}'
uploads='{uploadsPath}'
config_file='{configFile}'
asks_database='{asksDatabase}'
database='{dbName}'
. ./used.sh
# shellcheck source=postgres.host.sh
. './postgres.{databaseIn}.sh'
export LC_ALL=C
census=$state/census-$(printf %s "$site" | cksum | cut -d ' ' -f 1)
is_taken() { [ "$(head -n 1 "$census" 2>/dev/null)" = "run|$census_mark|$was_finished" ]; }
whereabouts() { real=$(realpath -eq "$1") && echo "$real on the disk $(stat -c %m "$real")"; }
served_folders() { # where each running Mattermost looks for uploads, also in a container
  grep -lx mattermost /proc/[0-9]*/comm | while read -r name; do
    process=${name%/comm}
    folder=$(grep -z '^MM_FILESETTINGS_DIRECTORY=.' "$process/environ" | tr -d '\0')
    folder=${folder#*=}
    [ -n "$folder" ] || folder=$(python3 -Ic 'import json, sys
print(json.load(sys.stdin.buffer)["FileSettings"]["Directory"])' <"$config_file") || continue
    case $folder in /*) echo "$process/root$folder" ;; *) echo "$process/cwd/$folder" ;; esac
  done
} 2>/dev/null
is_served() {
  served_folders | xargs -rd '\n' stat -Lc %d:%i 2>/dev/null |
    grep -qxF "$(stat -Lc %d:%i "$uploads" 2>/dev/null)"
}
# shellcheck disable=SC2086
ask() (
  [ "$asks_database" = yes ] && connect </dev/null &&
    timeout 60 $as_postgres psql -XAtq -v ON_ERROR_STOP=1 -d "$database" "$@"
) 2>/dev/null
which_database() {
  ask -c "SELECT system_identifier || '/' || oid FROM pg_control_system(), pg_database
    WHERE datname = current_database()"
}
