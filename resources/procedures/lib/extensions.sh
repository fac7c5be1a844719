# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
. ./fail.sh
. ./databases.sh
need_extensions() { # the names of the new version's files
  used=$(in_each_database pg 'SELECT extname FROM pg_extension;')
  for extension in $used; do
    echo "$1" | grep -qxF "$extension.control" ||
      fail "The new PostgreSQL lacks the extension $extension. Install it, or drop it."
  done
}
