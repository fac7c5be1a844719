# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Makes a private folder for the backup. Run again, it starts over.
backup='{backup}'
stamp='{stamp}'
version='{version}'
set -eu
rm -rf "$backup.part"
[ -d "${backup%/*}/" ] || install -d -m 755 "${backup%/*}"
umask 077
mkdir "$backup.part"
printf '%s\n' format=1 product=mattermost "version=$version" "began=$stamp" "host=$(uname -n)" \
  >"$backup.part/manifest"
