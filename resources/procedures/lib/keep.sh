# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
state='{stateFolder}'
stamp='{stamp}'
was_kept() { grep -qsxF "$(printf '%s\t%s\t%s' "$1" "$stamp" "$2")" "$state/kept"; }
keep() { # notes a kind and a name, for clean-up
  ! was_kept "$@" || return 0
  install -d -m 755 "$state"
  printf '%s\t%s\t%s\n' "$1" "$stamp" "$2" >>"$state/kept"
}
