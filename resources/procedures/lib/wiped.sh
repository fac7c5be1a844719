# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
. ./in-the-way.sh
# The vendor's package deletes all that is in its folder, except these real folders.
spared='config data logs plugins client/plugins mmomni'
is_replaced() {
  for each in $spared; do
    case $1/ in "$each"/*) [ -L "$install/$each" ]; return ;; esac
  done
}
need_nothing_wiped() {
  { stray_uploads
    findmnt -ln -o TARGET || true
    for each in $spared; do echo "$install/$each"; done
  } | need_clear_way
}
