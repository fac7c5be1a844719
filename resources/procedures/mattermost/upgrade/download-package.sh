# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Downloads both versions of the package, and tries the new program. Run again, it starts over.
service='{service}'
install='{installPath}'
folder='{downloadFolder}'
trial='{stage}'
from='{from}'
to='{to}'
user='{user}'
set -eu
. ./room.sh
systemctl cat "$service" >/dev/null
ls "$install/bin/mattermost"
apt-get update
apt-get install -y --download-only --allow-change-held-packages "mattermost=$to-*"
apt-get install -y --download-only --allow-change-held-packages --reinstall --allow-downgrades \
  "mattermost=$from-*"
rm -rf "$folder"
mkdir -m 755 "$folder"
trap 'rm -rf "$folder" "$trial/new.part"; rmdir "$trial" 2>/dev/null || true' EXIT
cd "$folder"
apt-get download "mattermost=$to-*"
dpkg-deb -x mattermost_*.deb .
cd opt/mattermost
size=$(du -sk . | cut -f1)
need_room "$size" "$(df -Pk "$install/")"
install -D -m 755 bin/mattermost "$trial/new.part/mattermost" # programs may not run in /tmp
runuser -u "$user" -- "$trial"/new.part/mattermost version
