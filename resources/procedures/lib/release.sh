# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
state='{stateFolder}'
# A file is a release's while it has the size, time and name with which it was unpacked.
identify() { (cd "$1" && xargs -rd '\n' stat -c '%s %Y %n' -- 2>/dev/null) || true; }
note_release() { # a version and a folder; reads the names of its files
  install -d -m 755 "$state" "$state/releases"
  identify "$2" >>"$state/releases/$1"
}
delete_release() { # the files of a version, from a folder
  [ -d "$2" ] && [ -f "$state/releases/$1" ] || return 0
  cut -d ' ' -f 3- "$state/releases/$1" | identify "$2" | grep -xFf "$state/releases/$1" |
    cut -d ' ' -f 3- | (cd "$2" && xargs -rd '\n' rm -f --)
}
