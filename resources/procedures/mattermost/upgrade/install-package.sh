# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Installs this version of the package, which starts the server, and holds it. The package deletes
# other files in its folder, so they are linked aside and put back. It can be run again.
# Effect: Replaces Mattermost's package.
version='{version}'
user='{user}'
set -eu
. ./packages.sh
. ./wiped.sh
. ./apt-lock.sh
aside=$install.rollcall-aside
link_to() { # reads names below the current folder
  # shellcheck disable=SC2016
  xargs -r0 sh -c 'cp -alf --parents -t "$0" "$@" 2>/dev/null ||
    cp -a --remove-destination --parents -t "$0" "$@"' "$1"
}
put_back() {
  [ -d "$aside" ] || return 0
  (cd "$aside" && find . -mindepth 1 \( ! -type d -o -empty \) -print0 | link_to "$install/") &&
    rm -rf "$aside"
}
get_package "$version"
lock_apt
put_back
need_nothing_wiped
rm -rf "$aside.part"
mkdir -m 700 "$aside.part"
cd "$install"
set --
for each in $spared; do set -- "$@" -path "./$each" -o; done
{ dpkg -L mattermost || true; cat "$packages"/*.names; } |
  sed -n 's,/$,,; s,^.*/opt/mattermost/,./,p' >"$aside.part/.rollcall-names"
find . -mindepth 1 \( "$@" -name '*.dpkg-*' \) -prune -o \( ! -type d -o -empty \) -print0 |
  grep -zvxFf "$aside.part/.rollcall-names" | link_to "$aside.part"
rm "$aside.part/.rollcall-names"
mv -T "$aside.part" "$aside"
export DPKG_FRONTEND_LOCKED=1 DEBIAN_FRONTEND=noninteractive NEEDRESTART_SUSPEND=1
dpkg -i --force-confold "$packages/$version.deb" || { put_back; exit 1; }
put_back
echo 'mattermost hold' | dpkg --set-selections
sh "$state/release"
runuser -u "$user" -- bin/mattermost version
