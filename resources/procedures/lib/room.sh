# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
. ./fail.sh
need_room() { # KiB, and the output of df -Pk. A tenth of the disk, or 2 GB, stays free.
  need=$(($1 * 11 / 10240 + 1))
  free=$(echo "$2" | awk 'NR == 2 { print int($4 / 1024) }')
  spare=$(echo "$2" | awk 'NR == 2 { print int($2 < 20971520 ? $2 / 10240 : 2048) }')
  [ "$free" -ge $((need + spare)) ] || fail "The disk of ${2##* } is too full:" \
    "$need MB are needed, $spare MB must stay free, and $free MB are free."
}
