# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh disable=SC2154
server_paths() { :; }
first_name() { echo "$1" | sed -E "s/(_rollcall)?_$time\$//"; }
kept_servers() { # One is free if it is stopped for good, and its copy or original serves instead.
  live=$(pg_lsclusters -h 2>/dev/null |
    awk -v port="$place" '$3 == port && $4 ~ /^online/ { print $2 }')
  recorded cluster | grep -E ' [0-9]+/\w[A-Za-z0-9_.-]*$' | while read -r stamp cluster; do
    version=${cluster%/*} name=${cluster#*/} need=used
    folder=$(pg_conftool -s "$version" "$name" show data_directory 2>/dev/null) || continue
    [ ! -e "$folder" ] || [ -f "$folder/PG_VERSION" ] || continue
    if grep -qE '^(manual|disabled)' "/etc/postgresql/$cluster/start.conf" &&
      [ ! -e "$folder/postmaster.pid" ] &&
      [ "$(first_name "$live")" = "$(first_name "$name")" ]; then
      need=free
    fi
    row "postgresql-$version-$name" "$stamp" "$need" "$cluster" "$(realpath -m "$folder")"
  done
}
