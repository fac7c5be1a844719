# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Downloads the release into a folder of its own. Run again, it starts over.
folder='{downloadFolder}'
version='{from}'
archive='{tarInUse}'
set -eu
rm -rf "$folder"
mkdir -m 700 "$folder"
cd "$folder"
wget "https://releases.mattermost.com/$version/$archive" -O "$archive" --progress=dot:giga
