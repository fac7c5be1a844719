# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Deletes the packages of these versions, which this upgrade has downloaded. It can be run again.
# Effect: Deletes its own download.
packages='{packageFolder}'
versions='{version}'
folder='{downloadFolder}'
set -eu
. ./release.sh
rm -rf "$folder" "$packages/new.part"
for version in $versions; do delete_release "$version" "$packages"; done
rmdir "$packages" 2>/dev/null || true
