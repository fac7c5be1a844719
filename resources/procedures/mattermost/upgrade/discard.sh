# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Deletes the download, and the unpacked program unless the old one lies beside it.
# It can be run again.
# Effect: Deletes its own download.
folder='{downloadFolder}'
set -eu
. ./unpacked.sh
rm -rf "$folder" "$stage/new.part"
[ -d "$stage/old" ] || [ -d "$stage/old.part" ] || discard_unpacked
rmdir "$stage" 2>/dev/null || true
