# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
compose_folder='{composeFolder}'
compose_files='{composeFiles}'
compose_project='{composeProject}'
env_file='{envFile}'
compose() {
  [ ! -e "$env_file" ] || set -- --env-file "$env_file" "$@"
  [ -z "$compose_project" ] || set -- -p "$compose_project" "$@"
  (cd "$compose_folder" && COMPOSE_FILE=$compose_files docker compose "$@")
}
