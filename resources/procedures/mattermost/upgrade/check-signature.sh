# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Deletes the download unless the vendor's key has signed it. It can be run again.
folder='{downloadFolder}'
version='{to}'
archive='{tar}'
fingerprint='{fingerprint}'
set -eu
. ./fail.sh
cd "$folder"
command -v gpgv >/dev/null || fail 'Install gpgv, which verifies the download.'
wget -q "https://releases.mattermost.com/$version/$archive.sig" -O signature
wget -q https://deb.packages.mattermost.com/pubkey.gpg -O - | gpg --dearmor >key.gpg
if ! gpgv --status-fd 1 --keyring ./key.gpg signature "$archive" >status ||
  ! grep -q "^\[GNUPG:\] VALIDSIG .* $fingerprint\$" status; then
  rm -f "$archive"
  fail "$archive could not be verified with the key $fingerprint, and was deleted."
fi
