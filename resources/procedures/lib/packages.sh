# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
packages='{packageFolder}'
. ./room.sh
. ./keep.sh
. ./release.sh
get_package() ( # of this version, with the names of its files
  [ ! -f "$packages/$1.names" ] || exit 0
  keep program "$packages"
  rm -rf "$packages/new.part"
  trap 'rm -rf "$packages/new.part"' EXIT
  install -d -m 755 "$packages" "$packages/new.part"
  cd "$packages/new.part" || exit
  if [ ! -f "../$1.deb" ]; then
    size=$(apt-get download --print-uris "mattermost=$1-*" | awk '{ print int($3 / 1024) }')
    need_room "${size:-0}" "$(df -Pk .)"
    apt-get download "mattermost=$1-*" || fail "Save the package of $1 as $packages/$1.deb"
    mv ./*.deb "../$1.deb"
  fi
  dpkg-deb --fsys-tarfile "../$1.deb" | tar -tf - --quoting-style=literal >"$1.names"
  echo "$1.names" | note_release "$1" .
  echo "$1.deb" | note_release "$1" ..
  mv "$1.names" ..
)
