# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Writes the checksums, and gives the backup its name and its owner. It can be run again.
# One that an earlier attempt finished gets a number.
backup='{backup}'
link='{backupLink}'
set -eu
. ./keep.sh
rm -f "$state/uploads"
if [ -d "$backup.part" ] || [ ! -d "$backup" ]; then
  cd "$backup.part"
  rm -f SHA256SUMS
  sums=$(sha256sum -- *)
  (umask 077 && echo "$sums" >SHA256SUMS)
  chown -hR "${SUDO_UID:-$(id -u)}:${SUDO_GID:-$(id -g)}" .
  sync -- *
  keep backup "$backup"
  mv -T --backup=numbered "$backup.part" "$backup"
fi
[ -z "$link" ] || ln -sfT "$backup" "$link"
