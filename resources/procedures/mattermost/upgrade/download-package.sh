# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Downloads both versions of the package, and tries the new program. It can be run again.
service='{service}'
folder='{downloadFolder}'
trial='{stage}'
from='{from}'
to='{to}'
user='{user}'
set -eu
. ./packages.sh
. ./wiped.sh
systemctl cat "$service" >/dev/null
ls "$install/bin/mattermost"
need_nothing_wiped
apt-get update
get_package "$to"
get_package "$from"
work=$(apt-get install -y --simulate --allow-change-held-packages "$packages/$to.deb")
others=$(echo "$work" | awk '/^(Inst|Remv) / && $2 != "mattermost" { printf " %s", $2 }')
[ -z "$others" ] || fail "The package needs changes to other packages. Make these first:$others"
rm -rf "$folder"
mkdir -m 755 "$folder"
trap 'rm -rf "$folder" "$trial/new.part"; rmdir "$trial" 2>/dev/null || true' EXIT
cd "$folder"
dpkg-deb -x "$packages/$to.deb" .
cd opt/mattermost
size=$(du -sk . | cut -f1)
need_room "$size" "$(df -Pk "$install/")"
install -D -m 755 bin/mattermost "$trial/new.part/mattermost" # programs may not run in /tmp
runuser -u "$user" -- "$trial"/new.part/mattermost version
