# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Moves the current files aside, and the restored ones in. It only renames, and can be run again.
# Effect: Replaces the uploads, plugins and settings, and keeps what it replaces.
set -eu
. ./keep.sh
. ./folders.sh
. ./move.sh
for part in $parts; do
  folder=$(folder_of "$part")
  before=$folder/.rollcall-before-$stamp
  restored=$folder/.rollcall-restored-$stamp
  [ -d "$restored" ] || continue
  if [ ! -d "$before" ]; then
    keep files "$before"
    install -d -m 700 "$before.part"
    move_all "$folder" "$before.part"
    mv -T "$before.part" "$before"
  fi
  move_all "$restored" "$folder"
  rmdir "$restored"
done
