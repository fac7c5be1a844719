# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Copies the folders, and reads each archive to its end. Files may change meanwhile.
# A failure deletes the unfinished backup.
config_file='{savedConfig}'
config_in='{configIn}'
set -eu
. ./unfinished.sh
. ./room.sh
. ./folders.sh
for part in $parts; do
  folder=$(folder_of "$part")
  [ -d "$folder" ] || continue
  size=$(du -sk --apparent-size --exclude='.rollcall-*' "$folder" 2>/dev/null | cut -f1)
  need_room "$size" "$(df -Pk .)"
  tar -cf "$part.tar" --warning=no-file-changed --warning=no-file-removed \
    --exclude='./.rollcall-*' -C "$folder" . || [ $? = 1 ]
done
if [ -n "$config_file" ]; then # whatever its name and place, it is saved as config.json
  tar -rhf config.tar --transform 's,.*,./config.json,' -C / "./$config_file"
fi
echo "configuration=$config_in" >>manifest
for archive in *.tar; do
  [ -e "$archive" ] || continue
  LC_ALL=C tar -tRf "$archive" --no-seek | tail -n 1 | grep -q 'Block of NULs' ||
    fail "$archive is cut off."
done
ls -sh
