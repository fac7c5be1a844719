# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Lists what procedures have kept on this host, with sizes. It changes nothing.
set -eu
host='{keptHost}'
. ./kept.sh
show_content() { # A program's files that the running one has too say least, so they come last.
  ! is_backup "$1" || grep -E '^(version|host|database)=' "$1/manifest" || true
  { unlisted_in "$1" | grep . || files_in "$1"; } | while IFS= read -r name; do
    case ${1##*/} in rollcall-*) [ ! -e "$site/${name#*/}" ] || name=' '$name ;; esac
    printf '%s\n' "$name"
  done | awk -F / '{ key = NF > 3 ? $1 "/" $2 "/" $3 "/" : substr($0, 1, length - length($NF)) }
    $1 ~ /^ / { key = " " $1 "/" } $1 ~ /^[0-9]+$/ { key = "[0-9]*/" }
    ++n[key] <= 4 { few[key] = few[key] $0 "\n" }
    END { for (key in n) printf "%s", (n[key] > 4 ? key " (" n[key] ")\n" : few[key]) }' |
    sort -r | sed 's/^ *//' | awk 'NR <= 16; NR == 17 { print "…" }'
}
rows=$(survey)
printf 'Kept.host=%s\n' "$host"
! is_locked || echo Kept.locked=yes
! kept_databases >/dev/null 2>&1 || echo Kept.databases=listed
printf '%s\n' "$rows" | grep . | while IFS='|' read -r item stamp need size path; do
  case $need$path in
    used/*) size=0 ;;
    */*) size=$(du -skxc "$path" "$path$doomed" 2>/dev/null | tail -n 1 | cut -f 1) ;;
  esac
  printf 'Kept.item=%s|%s|%s|%s|%s\n' "$item" "$stamp" "$need" "$size" "$path"
  [ "$need" != unlisted ] || show_content "$path" | sed 's/^/Kept.holds=/'
done
printf 'Kept.end=%s\n' "$host"
