# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Copies the Compose files and their variables. A failure deletes the unfinished backup.
folder='{composeFolder}'
env_file='{envFile}'
set -eu
. ./unfinished.sh
find "$folder/" -maxdepth 1 \( -name '*.env' -o -name '*.y*ml' \) -printf '%P\0' |
  tar -chf compose.tar -C "$folder" --null -T -
[ ! -e "$env_file" ] || tar -uhf compose.tar -C "${env_file%/*}/" "${env_file##*/}"
