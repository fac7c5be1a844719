# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Copies the configuration's folder. An earlier copy gets a number. It can be run again.
folder='{keptConfig}'
config_file='{configFile}'
before='{configBefore}'
set -eu
. ./keep.sh
rm -rf "$before.part"
cp -a "$folder/." "$before.part"
cp -pL --remove-destination "$config_file" "$before.part/config.json"
keep settings "$before"
mv -T --backup=numbered "$before.part" "$before"
