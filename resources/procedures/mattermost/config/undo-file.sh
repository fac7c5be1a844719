# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Undoes this change of settings in the file, keeps a numbered copy of it, and reads it back.
# It can be run again.
# Effect: Replaces the configuration file. A copy of the old one stays.
set -eu
. ./saved-config.sh
trap 'rm -f "$config_file.part"' EXIT
cp -pL "$before/config.json" "$config_file.part" # for its owner and mode
undone_file >"$config_file.part"
cmp -s "$config_file.part" "$config_file" ||
  mv -T --backup=numbered "$config_file.part" "$config_file"
undone_file | cmp -s - "$config_file" || fail "$config_file does not have the old values."
echo "$config_file has the old values again."
