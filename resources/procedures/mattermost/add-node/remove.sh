# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Deletes the program and its download. It can be run again.
# Effect: Deletes the program on the new node. Its data stays.
install='{installPath}'
folder='{downloadFolder}'
set -eu
rm -rf "$folder"
[ -e "$install" ] || exit 0
cd "$install"
rm -rf --one-file-system bin client fonts i18n prepackaged_plugins templates
