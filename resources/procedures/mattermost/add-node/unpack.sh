# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Makes the service's user, unpacks the program, and deletes the download. Run it after that.
# Effect: Replaces any program on the new node. Its data stays.
install='{installPath}'
folder='{downloadFolder}'
archive='{tarInUse}'
user='{user}'
group='{group}'
has_low_port='{lowPort}'
version='{from}'
set -eu
. ./release.sh
id "$user" >/dev/null 2>&1 || useradd --system --user-group "$user"
[ -e "$install/data" ] || install -d -o "$user" -g "$group" "$install/data"
tar -xvf "$folder/$archive" -C "$install" --strip-components=1 --quoting-style=literal \
  --exclude=mattermost/config/config.json >"$folder/names"
sed -n '\,/$,!s,^[^/]*/,,p' "$folder/names" | note_release "$version" "$install"
find "$install/." -xdev -path '*/./data' -prune -o -exec chown -h "$user:$group" {} +
[ "$has_low_port" = no ] || setcap cap_net_bind_service=+ep "$install/bin/mattermost"
rm -rf "$folder"
