# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
stage='{stage}'
version='{to}'
. ./release.sh
discard_unpacked() { # What is not the release's own stays, under the name "older".
  [ -d "$stage/new" ] || return 0
  delete_release "$version" "$stage/new"
  rm -f "$stage/new/.names"
  find "$stage/new" -type d -empty -delete
  [ -d "$stage/new" ] || return 0
  mv -T --backup=numbered "$stage/new" "$stage/older"
  echo "Files that are not known to be the release's stay in $stage/older."
}
