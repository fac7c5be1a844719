# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
copied='{copiedBetween}'
. ./fail.sh
own_copy() { # Of several copies under one name, it is the one that was made at this change's time.
  set -- "$1" "$1".~*~
  if [ -z "$copied" ] || [ ! -e "$2" ]; then printf '%s\n' "$1"; return; fi
  stat -c '%W %n' "$@" | sort -rn | awk -v from="${copied% *}" -v to="${copied#* }" '
    $1 >= from && $1 <= to { sub(/^[0-9]+ /, ""); print; is_found = 1; exit }
    END { exit !is_found }' ||
    fail "It is not known which of these copies is from this change: $*." \
      'Abort, look up the old values there, and set them with config-change.'
}
