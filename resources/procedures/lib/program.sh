# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
install='{installPath}'
stage='{stage}'
user='{user}'
move_out() { # the program's files, as the new release names them
  while IFS= read -r name; do
    [ ! -e "$install/$name" ] || mv -T "$install/$name" "$stage/$1/$name"
  done <"$stage/new/.names"
  find "$install/client/" -mindepth 1 -maxdepth 1 ! -name plugins \
    -exec mv -t "$stage/$1/client" {} +
  [ ! -e "$install/bin" ]
}
move_in() {
  find "$stage/$1" -maxdepth 2 -path "*/$1/client/*" -exec mv -t "$install/client" {} +
  find "$stage/$1" -mindepth 1 -maxdepth 1 ! -name client ! -name .names \
    -exec mv -t "$install" {} +
}
show_version() { cd "$install" && runuser -u "$user" -- bin/mattermost version; }
