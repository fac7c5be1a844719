# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Compares the unpacked files with the uploads that the database names. Run it after that list.
backup='{backup}'
uploads='{dataFolder}'
stamp='{stamp}'
set -eu
. ./uploads.sh
if [ ! -f "$backup/data.tar" ]; then
  rm -f "$state/uploads"
  echo uploads=none
  exit
fi
find "$uploads/.rollcall-restored-$stamp" ! -type d -printf '%P\n' >"$work/files"
count_uploads '' <"$work/files"
