# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Sets LogSettings.FileLevel in the file, and has the server load it. It can be run again.
# Effect: Changes the level of the log in the configuration file.
config_file='{configFile}'
level='{level}'
install='{installPath}'
user='{user}'
set -eu
sed -i --follow-symlinks -E \
  '/"LogSettings"/,/"FileLevel"/ s/("FileLevel": *")[A-Za-z]*/\1'"$level/" "$config_file"
cd "$install"
runuser -u "$user" -- bin/mmctl --local config reload
