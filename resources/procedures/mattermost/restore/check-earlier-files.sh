# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Checks that the replaced files are still there. It changes nothing.
backup='{backup}'
stamp='{stamp}'
set -eu
. ./folders.sh
for part in $parts; do
  [ ! -f "$backup/$part.tar" ] || ls -d "$(folder_of "$part")/.rollcall-before-$stamp"
done
