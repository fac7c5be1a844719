# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Deletes any earlier copy, which may be stale, and notes what the old server holds.
# It can be run again, and does nothing after the switch.
# Effect: Deletes any copy of the database that an earlier attempt has left.
set -eu
# shellcheck source=copy.host.sh
. './copy.{databaseIn}.sh'
. ./describe.sh
! is_switched || exit 0
discard_copy
start_old
connect
rm -rf "$state/counted"
install -d -m 755 "$state"
mkdir -m 700 "$state/counted"
describe pg old
sql -d postgres >"$state/counted/settings" <<'END'
COPY (SELECT lower(name), setting FROM pg_file_settings WHERE applied AND name NOT IN (
  'port', 'data_directory', 'hba_file', 'ident_file', 'external_pid_file', 'cluster_name',
  'stats_temp_directory')) TO STDOUT;
END
