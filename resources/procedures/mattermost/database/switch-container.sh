# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Points Compose at the new image and the copy, unless anything was written since the count.
# It can be run again.
# Effect: Replaces the database, and keeps what it replaces.
database='{dbName}'
old_folder='{dbFolder}'
tag='{dbTag}'
path='{newDbPath}'
set -eu
. ./copy.compose.sh
. ./variables.sh
. ./describe.sh
. ./keep.sh
if ! is_switched; then
  [ -s "$state/counted/figures" ] || fail 'The copy has not been compared.'
  docker ps -q -f name="$container" | xargs -r docker stop -t 600
  remove_container
  connect
  describe pg now
  cmp -s "$state/counted/old" "$state/counted/now" ||
    fail 'The old server was written to since the copy. Run the whole step again, to copy anew.'
  keep data "$old_folder"
  edit_variables -e "s/${before}POSTGRES_(IMAGE_TAG|DATA_PATH)\s*[=:])/\1#$stamp \2/" \
    -e "\$a POSTGRES_IMAGE_TAG=$tag" -e "\$a POSTGRES_DATA_PATH=$path"
fi
compose up -d --no-deps -t 90 "$db_service"
find "$old_folder/" -maxdepth 3 -name pg_hba.conf -exec sed -i '/ reject # Rollcall /d' {} +
find_container
await "$place"
connect
[ ! -e "$state/counted/figures" ] || cat "$state/counted/figures"
sql -d "$database" -c "SELECT 'postgresql=' || current_setting('server_version_num')::int / 10000"
