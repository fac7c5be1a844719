# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
state='{stateFolder}'
stamp='{stamp}'
kept_for='{keptFor}'
was_kept() {
  cut -f 1-3 "$state/kept" 2>/dev/null | grep -qxF "$(printf '%s\t%s\t%s' "$1" "$stamp" "$2")"
}
keep() { # notes a kind and a name, with the run and the site, for clean-up
  ! was_kept "$@" || return 0
  install -d -m 755 "$state"
  printf '%s\t%s\t%s\t%s\n' "$1" "$stamp" "$2" "$kept_for" >>"$state/kept"
}
