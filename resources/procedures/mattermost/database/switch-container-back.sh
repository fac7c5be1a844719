# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Points Compose at the old image and its data again, and starts it. It can be run again.
# The copy is deleted only if it was never switched to.
# Effect: Goes back to the old database, and deletes the copy if it was never used.
old_folder='{dbFolder}'
set -eu
. ./copy.compose.sh
. ./keep.sh
. ./old-variables.sh
. ./variables.sh
rm -rf "$state/counted"
if is_switched; then
  need_way_back
  keep data "$old_folder"
  edit_variables -e '/^POSTGRES_(IMAGE_TAG|DATA_PATH)=/d' -e "s/^(\xEF\xBB\xBF)?#$stamp /\1/"
fi
if was_kept data "$old_folder"; then
  compose up -d --no-deps -t 90 "$db_service"
else
  discard_copy
fi
start_old
