# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Copies .env, if there is one. An earlier copy gets a number. It can be run again.
folder='{composeFolder}'
set -eu
[ ! -e "$folder/.env" ] || cp -p --backup=numbered "$folder/.env" "$folder/.env-before"
