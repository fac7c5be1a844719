# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Renames two databases in one transaction. It can be run again.
# Effect: Replaces the database, and keeps what it replaces.
database='{dbName}'
incoming='{incoming}'
outgoing='{outgoing}'
set -eu
. ./fail.sh
. ./keep.sh
# shellcheck source=postgres.host.sh
. './postgres.{databaseIn}.sh'
connect
keep database "$place/$outgoing"
sql -d postgres -v live="$database" -v incoming="$incoming" -v outgoing="$outgoing" <<'END'
SELECT EXISTS (SELECT FROM pg_database WHERE datname = :'incoming') AS is_due \gset
\if :is_due
  BEGIN;
  SELECT FROM pg_stat_activity, pg_terminate_backend(pid) WHERE datname IN (:'live', :'incoming');
  ALTER DATABASE :"live" RENAME TO :"outgoing";
  ALTER DATABASE :"incoming" RENAME TO :"live";
  COMMIT;
\endif
END
sql -d postgres -c 'SELECT datname FROM pg_database' | grep -qxF "$outgoing" ||
  fail "The database $incoming is gone."
