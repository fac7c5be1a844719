# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Checks that the folders can be copied, and that there is room. It changes nothing.
backup='{backup}'
config_file='{savedConfig}'
set -eu
. ./room.sh
. ./folders.sh
[ -z "$config_file" ] || [ -f "$config_file" ] || fail "There is no configuration at $config_file."
target=$(realpath -m "$backup")
total=0
for part in $parts; do
  folder=$(folder_of "$part")
  case $target in "$folder"/*) fail "The backup would lie inside $folder, which it copies." ;; esac
  if [ "$part" = data ]; then
    [ -d "$folder" ] || fail "There is no folder of uploads at $folder."
    link=$(find "$folder" -maxdepth 2 -name '.rollcall-*' -prune -o -type l -xtype d -print -quit)
    [ -z "$link" ] || fail "A backup would hold only the link $link. Mount the folder there."
  fi
  size=$(du -sk --apparent-size --exclude='.rollcall-*' "$folder" 2>/dev/null | cut -f1)
  total=$((total + ${size:-0}))
done
while [ ! -d "$target" ]; do target=$(dirname "$target"); done
need_room "$total" "$(df -Pk "$target")"
