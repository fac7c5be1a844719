# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Moves the old program aside, and the new one in. It only renames, and can be run again.
# Effect: Replaces the program, and keeps the old one.
set -eu
. ./moved.sh
. ./program.sh
[ -s "$stage/new/.names" ] || fail "The new program is not in $stage."
if [ ! -d "$stage/old" ]; then
  need_clear_way
  install -d -m 755 "$stage/old.part" "$stage/old.part/client"
  move_out old.part
  mv -T "$stage/old.part" "$stage/old"
fi
move_in new
if selinuxenabled 2>/dev/null; then restorecon -RF "$install/bin"; fi
show_version
