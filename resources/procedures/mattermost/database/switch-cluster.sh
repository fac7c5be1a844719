# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Gives the new server the port of the old one, unless that has run since the copy.
# It can be run again.
# Effect: Replaces the database, and keeps what it replaces.
database='{dbName}'
old_folder='{dbFolder}'
programs='{pgPrograms}'
set -eu
. ./fail.sh
. ./copy.host.sh
. ./keep.sh
if ! is_switched; then
  [ -s "$state/counted/figures" ] || fail 'The copy has not been compared.'
  "$programs/$from/bin/pg_controldata" "$old_folder" | cmp -s - "$state/counted/control" ||
    fail 'The old server has run since the copy. Run the whole step again, to copy anew.'
  keep cluster "$from/$cluster"
  free_port=$(port_of "$to" "$new_cluster")
  pg_conftool "$from" "$cluster" set port "$free_port"
fi
if [ "$(port_of "$to" "$new_cluster")" != "$place" ]; then
  stop_cluster "$to" "$new_cluster"
  pg_conftool "$to" "$new_cluster" set port "$place"
fi
find "$settings/$from/$cluster/" -name pg_hba.conf -exec sed -i '/ reject # Rollcall /d' {} +
pg_ctlcluster "$to" "$new_cluster" status || pg_ctlcluster "$to" "$new_cluster" start
connect
[ ! -e "$state/counted/figures" ] || cat "$state/counted/figures"
sql -d "$database" -c "SELECT 'postgresql=' || current_setting('server_version_num')::int / 10000"
