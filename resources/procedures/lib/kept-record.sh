# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
kept_for='{keptFor}'
state=/var/lib/rollcall # no value, so that a journal cannot name another record
record() { [ ! -f "$state/kept" ] || site=$kept_for name=${2:-} awk -F '\t' "$1" "$state/kept"; }
recorded() { # the time and the name of each thing whose kind matches, unless it is another site's
  # shellcheck disable=SC2016
  record '$1 ~ "^(" ENVIRON["name"] ")$" && length($2) == 16 && (NF < 4 || $4 == ENVIRON["site"]) {
    last[$3] = $2 } END { for (name in last) print last[name], name }' "$1"
}
maker_of() { # of a folder: "own", "other", or nothing if no run has noted its site
  # shellcheck disable=SC2016
  record 'NF > 3 && $3 ~ /^\// { print ($4 == ENVIRON["site"] ? "own" : "other"), $3 }' |
    while read -r maker path; do
      [ "${path##*/}" != "${1##*/}" ] || [ "$(realpath -m "$path")" != "$1" ] || echo "$maker"
    done | tail -n 1
}
