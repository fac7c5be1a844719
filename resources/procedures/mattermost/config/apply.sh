# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Puts the prepared file in place. It does nothing once that is done.
# Effect: Replaces the configuration file. A copy of the old one stays.
config_file='{configFile}'
set -eu
. ./home.sh
new=$home/mattermost-config.json
[ -e "$new" ] || exit 0
[ -s "$new" ]
cp "$new" "$config_file"
rm "$new"
