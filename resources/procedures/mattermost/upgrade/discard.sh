# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Deletes the download, and the unpacked program unless the old one lies beside it.
# It can be run again.
# Effect: Deletes its own download.
folder='{downloadFolder}'
stage='{stage}'
set -eu
rm -rf "$folder" "$stage/new.part"
[ -d "$stage/old" ] || [ -d "$stage/old.part" ] || rm -rf "$stage/new"
rmdir "$stage" 2>/dev/null || true
