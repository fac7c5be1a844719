# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Copies the file of variables, if there is one. An earlier copy gets a number.
# It can be run again.
env_file='{envFile}'
copy='{variablesCopy}'
set -eu
[ ! -e "$env_file" ] || cp -p --backup=numbered "$env_file" "$copy"
