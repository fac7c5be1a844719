# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Checks that Compose takes the image and the folder from its variables, and pulls the image.
# It can be run again.
tag='{dbTag}'
new_folder='{newDbFolder}'
set -eu
. ./postgres.compose.sh
. ./variables.sh
. ./extensions.sh
connect
for name in POSTGRES_IMAGE_TAG POSTGRES_DATA_PATH; do
  has_variable "$name" || fail "$env_file does not set $name."
done
export POSTGRES_IMAGE_TAG="$tag" POSTGRES_DATA_PATH="$new_folder"
image=$(compose config --images "$db_service" | grep ":$tag\$") ||
  fail 'Make the Compose files take the tag from POSTGRES_IMAGE_TAG.'
compose config "$db_service" | grep -qF "$new_folder" ||
  fail 'Make the Compose files take the folder from POSTGRES_DATA_PATH.'
compose pull "$db_service"
offered=$(docker run --rm --network none --entrypoint sh "$image" \
  -c 'ls "$(pg_config --sharedir)/extension"')
need_extensions "$offered"
