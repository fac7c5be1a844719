# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
state='{stateFolder}'
. ./work.sh
export LC_ALL=C
count_uploads() { # reads the stored files' names; a missing one must not be in the given folder
  sed 's,^\./,,; \,/$,d' | sort >"$work/stored"
  echo "stored=$(wc -l <"$work/stored")"
  echo "newestStored=$(grep -aoE '^[0-9]{8}/' "$work/stored" | tail -n 1 | tr -d /)"
  [ -e "$state/uploads" ] || return 0 # the database is on another host
  sort "$state/uploads" | comm -23 - "$work/stored" >"$work/missing"
  echo "missing=$(wc -l <"$work/missing")"
  echo "newestMissing=$(head -n 1 "$state/uploads" | comm -12 - "$work/missing" | wc -l)"
  echo "lost=$(while IFS= read -r name; do
    [ -z "$1" ] || [ ! -e "$1/$name" ] || echo
  done <"$work/missing" | wc -l)"
  rm "$state/uploads"
}
