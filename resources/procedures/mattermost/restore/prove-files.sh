# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Compares the uploads with those that the database names. Run it after that list.
# One that lies among the replaced files gets a link in its place.
config='{configFolder}'
config_file='{savedConfig}'
uploads='{dataFolder}'
stamp='{stamp}'
set -eu
. ./uploads.sh
if [ -d "$config/.rollcall-before-$stamp" ]; then
  echo "changed=$(cd "$config" && diff -rq --no-dereference -x '.rollcall-*' \
    -x "${config_file##*/}" ".rollcall-before-$stamp" . | grep -cv '^Only in \.[:/]')"
fi
before=$uploads/.rollcall-before-$stamp
if [ ! -d "$before" ]; then
  rm -f "$state/uploads"
  echo uploads=none
  exit
fi
[ ! -e "$state/uploads" ] || grep -av '\.\./' "$state/uploads" | while IFS= read -r name; do
  [ -e "$uploads/$name" ] || [ ! -e "$before/$name" ] ||
    (cd "$before" && cp -aln --parents -- "$(dirname "$name")" ..)
done
find "$uploads/" -name '.rollcall-*' -prune -o ! -type d -printf '%P\n' >"$work/files"
count_uploads "$before" <"$work/files"
