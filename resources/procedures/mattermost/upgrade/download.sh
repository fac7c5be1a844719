# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Downloads the release into a folder of its own, and verifies it. Run again, it starts over.
service='{service}'
install='{installPath}'
folder='{downloadFolder}'
version='{to}'
archive='{tar}'
checksum='{knownChecksum}'
set -eu
systemctl cat "$service" >/dev/null
ls "$install/bin/mattermost"
rm -rf "$folder"
mkdir -m 700 "$folder"
trap '[ $? = 0 ] || rm -rf "$folder"' EXIT
cd "$folder"
wget "https://releases.mattermost.com/$version/$archive" -O "$archive" --progress=dot:giga
[ -z "$checksum" ] || echo "$checksum  $archive" | sha256sum -c -
