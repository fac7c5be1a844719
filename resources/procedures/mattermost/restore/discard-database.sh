# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Deletes the restored database, which nobody has used. It can be run again.
# Effect: Deletes the restored copy, which nobody has used.
state='{stateFolder}'
set -eu
. ./restored-database.sh
rm -f "$state/uploads"
connect
drop_restored
