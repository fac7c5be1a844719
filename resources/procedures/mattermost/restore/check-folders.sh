# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Checks that this server's folders can be swapped. It changes nothing.
backup='{backup}'
config_in='{configIn}'
merges_settings='{mergesSettings}'
set -eu
. ./fail.sh
. ./folders.sh
grep -qx "configuration=$config_in" "$backup/manifest" ||
  fail "The backup does not keep its configuration in a $config_in, as this installation does."
for part in $parts; do
  folder=$(folder_of "$part")
  ! findmnt -ln -o TARGET | grep -F "$folder/" || fail 'Unmount this first: it cannot be moved.'
  case $(realpath "$backup") in
    "$folder"/*) fail "The backup lies inside $folder, which it replaces. Move it out first." ;;
  esac
  for other in $parts; do
    [ "$other" = "$part" ] || case $(folder_of "$other")/ in
      "$folder"/*) fail "The folder for $other lies inside $folder, so they cannot be swapped." ;;
    esac
  done
done
[ "$merges_settings" = no ] || python3 --version
