# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh disable=SC2154
# The host's side of HostLock.h, which puts folder, token, owner, procedure and step before
# this text, and a call of check, take, unlock or abort after it. Each can be run again.
set -eu
umask 022
lock=$folder/lock

field() { sed -n "s/^$1=//p" "$lock" | head -n 1 | tr -d '[:cntrl:]'; }
is_foreign() { [ -e "$lock" ] && [ "$(field token)" != "$token" ]; }

# Only one process at a time reads and writes the lock.
serialize() { exec 9<"$folder" && flock -w 60 9; }

check() {
  is_foreign || return 0
  printf 'Locked by %s for %s, at the step "%s" since %s. ' \
    "$(field owner)" "$(field procedure)" "$(field step)" "$(field time)"
  printf 'If that run has ended for good: sudo rm %s\n' "$lock"
  exit 75
}

write() {
  printf 'token=%s\nowner=%s\nprocedure=%s\nstep=%s\ntime=%s\n' "$token" "$owner" \
    "$procedure" "$step" "$(date -u '+%Y-%m-%d %H:%M:%S UTC')" | cat >"$lock.new" &&
    sync "$lock.new" && mv "$lock.new" "$lock" && sync "$folder"
}

take() {
  mkdir -p "$folder"
  serialize
  check
  if [ -e "$lock" ]; then
    # A full disk must not keep the owner from going on, or back.
    write 2>/dev/null || rm -f "$lock.new"
  else
    write || { rm -f "$lock.new"; exit 1; }
  fi
}

unlock() {
  [ -d "$folder" ] || return 0
  serialize
  is_foreign || rm -f "$lock"
}

abort() {
  [ -d "$folder" ] || return 0
  serialize
  ! is_foreign || return 0
  if [ -e "$folder/release" ]; then
    # The journal names the folder, and must not get a stranger's file run as root.
    if [ -n "$(find "$folder/" "$folder/release" -prune \( ! -user "$(id -u)" -o -perm -002 \))" ]
    then
      echo "Others can change $folder/release, so it was not run."
      exit 1
    fi
    sh "$folder/release" 9<&-
  fi
  rm -f "$lock"
}
