# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Installs the unit that another node has sent. Run it after that.
# Effect: Replaces the service's unit on the new node.
service='{service}'
set -eu
. ./home.sh
[ -s "$home/mattermost.service" ]
install -m 644 "$home/mattermost.service" /etc/systemd/system/"$service.service"
rm "$home/mattermost.service"
systemctl daemon-reload
