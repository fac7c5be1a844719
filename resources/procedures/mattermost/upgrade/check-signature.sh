# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Verifies the download with the vendor's key. It can be run again.
folder='{downloadFolder}'
version='{to}'
archive='{tar}'
set -eu
cd "$folder"
wget -q "https://releases.mattermost.com/$version/$archive.sig" -O signature
wget -q https://deb.packages.mattermost.com/pubkey.gpg -O - | gpg --dearmor >key.gpg
gpgv --keyring ./key.gpg signature "$archive"
