# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Moves the new program out, and the old one back. It only renames, and can be run again.
# Effect: Replaces the program with the old one.
set -eu
. ./program.sh
if [ -d "$stage/old" ]; then
  move_out new
  mv -T "$stage/old" "$stage/old.part"
fi
if [ -d "$stage/old.part" ]; then
  move_in old.part
  find "$stage/old.part" -type d -empty -delete
fi
show_version
