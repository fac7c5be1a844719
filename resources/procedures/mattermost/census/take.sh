# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Notes where the site's folders and files are, and a sample of its uploads: five from each of up
# to twelve days, the first and the last among them. Run again, it keeps what it has noted.
set -eu
. ./census.sh
sample() {
  [ -n "$uploads" ] && cd "$uploads" 2>/dev/null || return 0
  printf '%s\n' [12][0-9][0-9][0-9][01][0-9][0-3][0-9] |
    awk '{ day[NR] = $0 } END { for (n = 0; n < 12; n++) print day[1 + int(n * (NR - 1) / 11)] }' |
    uniq | while read -r day; do
      find "$day/" -type f -readable ! -name '*_thumb.*' ! -name '*_preview.*' \
        ! -path '*[[:cntrl:]]*' -printf 'upload|%s|%p\n' 2>/dev/null | head -n 5
    done
}
note() {
  echo "run|$census_mark|$was_finished"
  used_paths | while IFS= read -r path; do
    ! found=$(whereabouts "$path") || printf 'place|%s|%s\n' "$path" "$found"
  done
  ! found=$(which_database) || echo "database|$found|"
  ! is_served || echo 'served|yes'
  (sample)
}
if ! is_taken; then
  install -d -m 755 "$state"
  umask 077
  noted=$(note)
  # A full disk holds nothing up. The comparison then says that it has nothing to go by.
  { printf '%s\n' "$noted" | cat >"$census.new" && sync "$census.new" &&
    mv "$census.new" "$census"; } || rm -f "$census.new"
fi
! is_taken || awk -F '|' '{ n[$1]++ } END { print "places=" n["place"] + 0
  print "sampled=" n["upload"] + 0 }' "$census"
