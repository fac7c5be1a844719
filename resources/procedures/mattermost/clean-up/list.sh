# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Lists what procedures have kept on this host, with sizes. It changes nothing.
set -eu
host='{keptHost}'
. ./kept.sh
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
done
printf 'Kept.end=%s\n' "$host"
