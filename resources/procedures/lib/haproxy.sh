# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
socket='{socket}'
backend='{backend}'
server='{server}'
tell() { printf '%s\n' "$1" | socat stdio "$socket"; }
set_server() { tell "set server $backend/$server $1"; }
# socat succeeds even if HAProxy refuses, so the state is read back.
show_server() {
  tell 'show stat' | awk -F, -v OFS=, -v name="$backend,$server" '
    $1 "," $2 == name { print $1, $2, $18 }'
}
