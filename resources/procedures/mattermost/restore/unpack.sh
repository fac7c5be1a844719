# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Unpacks each archive inside the folder that it is for. Run again, it starts over.
backup='{backup}'
owner='{owner}'
set -eu
. ./room.sh
. ./keep.sh
. ./restored-files.sh
remove_restored
trap '[ $? = 0 ] || remove_restored' EXIT
[ -n "$owner" ] || owner=$(stat -Lc %u:%g "$config")
for part in $parts; do
  [ -f "$backup/$part.tar" ] || continue
  folder=$(folder_of "$part")
  if [ ! -d "$folder" ]; then
    mkdir -p "$folder"
    chown "$owner" "$folder"
  fi
  need_room $(($(stat -c %s "$backup/$part.tar") / 1024)) "$(df -Pk "$folder")"
  staged=$folder/.rollcall-restored-$stamp
  keep files "$staged"
  mkdir -m 700 "$staged"
  tar -xf "$backup/$part.tar" -C "$staged"
  chown -hR "$owner" "$staged"
done
