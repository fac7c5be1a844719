# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
. ./fail.sh
need_room() { # KiB, and the output of df -Pk
  need=$(($1 * 11 / 10240 + 1))
  free=$(echo "$2" | awk 'NR == 2 { print int($4 / 1024) }')
  [ "$free" -ge "$need" ] ||
    fail "The disk of ${2##* } is too full: $need MB are needed, and $free MB are free."
}
