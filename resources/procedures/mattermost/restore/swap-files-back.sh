# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Moves the restored files aside, and the earlier ones back. It only renames, and can be run again.
# Effect: Replaces the uploads, plugins and settings, and keeps what it replaces.
stamp='{stamp}'
set -eu
. ./folders.sh
. ./move.sh
for part in $parts; do
  folder=$(folder_of "$part")
  before=$folder/.rollcall-before-$stamp
  restored=$folder/.rollcall-restored-$stamp
  if [ -d "$before" ]; then
    install -d -m 700 "$restored"
    move_all "$folder" "$restored"
    mv -T "$before" "$before.part"
  fi
  if [ -d "$before.part" ]; then
    move_all "$before.part" "$folder"
    rmdir "$before.part"
  fi
done
