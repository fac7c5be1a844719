# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Undoes this change of settings in the file, and keeps a numbered copy of it.
# It can be run again.
# Effect: Replaces the configuration file. A copy of the old one stays.
config_file='{configFile}'
before='{configBefore}'
set -eu
. ./undo-settings.sh
config_file=$(readlink -f "$config_file")
trap 'rm -f "$config_file.part"' EXIT
cp -pL "$before/config.json" "$config_file.part" # for its owner and mode
undone "$before/config.json" "$config_file" "$before/repaired.json" >"$config_file.part"
cmp -s "$config_file.part" "$config_file" ||
  mv -T --backup=numbered "$config_file.part" "$config_file"
