# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Deletes the folder that this upgrade has downloaded into. It can be run again.
# Effect: Deletes its own download.
folder='{downloadFolder}'
set -eu
rm -rf "$folder"
