# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Installs the configuration that another node has sent. Run it after that.
# Effect: Replaces the configuration file. A copy of the old one stays.
install='{installPath}'
user='{user}'
group='{group}'
set -eu
. ./home.sh
sent=$home/mattermost-config.json
[ -s "$sent" ]
install --backup=numbered -o "$user" -g "$group" -m 600 "$sent" "$install/config/config.json"
rm "$sent"
