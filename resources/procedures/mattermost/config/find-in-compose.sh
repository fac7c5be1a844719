# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Names the variables in the Compose files and in their files of variables. It changes nothing.
folder='{composeFolder}'
set -eu
. ./find-variables.sh
search "$folder/.env" "$folder"/*.env "$folder"/*.y*ml
