# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Deletes the files of the release, and its download. It can be run again.
# Effect: Deletes the program on the new node. Its data stays.
install='{installPath}'
folder='{downloadFolder}'
version='{from}'
set -eu
. ./release.sh
rm -rf "$folder"
delete_release "$version" "$install"
