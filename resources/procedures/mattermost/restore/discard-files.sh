# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Deletes the unpacked files, which nobody has used. It can be run again.
# Effect: Deletes the restored copy, which nobody has used.
set -eu
. ./restored-files.sh
remove_restored
