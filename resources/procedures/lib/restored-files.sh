# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
stamp='{stamp}'
. ./folders.sh
remove_restored() {
  for part in $parts; do rm -rf "$(folder_of "$part")/.rollcall-restored-$stamp"; done
}
