# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Puts the copy of .env back. It can be run again.
# Effect: Replaces .env, and keeps the one that it replaces.
folder='{composeFolder}'
set -eu
[ -e "$folder/.env-before" ] || exit 0
cp -p --backup=numbered "$folder/.env" "$folder/.env-replaced"
cp "$folder/.env-before" "$folder/.env"
