# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Moves the download into its own folder, and links the old program from its copy into the stage.
# The running program is not touched. It can be run again.
install='{installPath}'
stage='{stage}'
from='{from}'
to='{to}'
download='{download}'
folder='{downloadFolder}'
archive='{tar}'
kind='{install}'
leftovers='{leftovers}'
program='{programIs}'
set -eu
. ./fail.sh
. ./keep.sh
copy=$install-back-$from
if [ -f "$download/$archive" ]; then
  rm -rf "$folder"
  mkdir -m 700 "$folder"
  mv "$download/$archive" "$folder/"
fi
[ "$kind.$leftovers" = tarball.download ] || rm -rf "$download/mattermost-upgrade"
[ "$kind.$leftovers" = tarball.copies ] || exit 0
[ "$program" = ready ] || [ -f "$folder/$archive" ] ||
  fail "The download is gone. Save https://releases.mattermost.com/$to/$archive in $download."
rm -rf "$copy.part" "$copy.names"
[ -e "$copy.list" ] || exit 0 # it is written once the copy is whole
keep program "$stage"
[ ! -d "$stage/old" ] || mv -T --backup=numbered "$stage/old" "$stage/older"
rm -rf "$stage/new" "$stage/new.part"
install -d -m 755 "$stage" "$stage/new" "$stage/new/client"
install -d -m 755 "$stage/new.part" "$stage/new.part/client"
cp "$copy.list" "$stage/new/.names"
link() { cp -al "$1" "$2" 2>/dev/null || cp -a "$1" "$2"; }
while IFS= read -r name; do
  [ ! -e "$copy/$name" ] || link "$copy/$name" "$stage/new.part/"
done <"$copy.list"
for file in "$copy"/client/* "$copy"/client/.[!.]*; do
  [ ! -e "$file" ] || [ "${file##*/}" = plugins ] || link "$file" "$stage/new.part/client/"
done
mv -T "$stage/new.part" "$stage/old"
rm "$copy.list"
