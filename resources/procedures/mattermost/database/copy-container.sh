# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Starts the new version beside the old one, and copies every database and role.
# Run it after the count. It does nothing after the switch.
tag='{dbTag}'
set -eu
. ./copy.compose.sh
. ./keep.sh
! is_switched || exit 0
connect
keep data "$new_folder"
trap '[ $? = 0 ] || discard_copy' EXIT
(
  export POSTGRES_IMAGE_TAG="$tag" POSTGRES_DATA_PATH="$new_folder"
  compose run -d -T --no-deps --name "$container" -e POSTGRES_DB=postgres \
    -e POSTGRES_USER="$role" "$db_service"
)
await "$container"
find "$new_folder" -maxdepth 3 -name PG_VERSION | grep -q . ||
  fail 'The new image does not keep its data in the mounted folder.'
{
  echo 'ALTER ROLE CURRENT_USER PASSWORD NULL;'
  pg pg_dumpall || echo 'The dump failed;'
} | grep -avxF -e "CREATE ROLE $role;" -e "CREATE ROLE \"$role\";" |
  copy psql -Xq -d postgres -v ON_ERROR_STOP=1 -v VERBOSITY=terse >/dev/null
