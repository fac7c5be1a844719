# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Lists the uploads that the database names, newest first. It can be run again.
database='{dbName}'
state='{stateFolder}'
set -eu
# shellcheck source=postgres.host.sh
. './postgres.{databaseIn}.sh'
connect
install -d -m 755 "$state"
umask 077
sql -d "$database" >"$state/uploads" <<'END'
\set FETCH_COUNT 10000
SELECT regexp_replace(path, '^\.?/', '') FROM fileinfo
WHERE deleteat = 0 AND path <> '' AND path !~ '\n' GROUP BY 1 ORDER BY max(createat) DESC;
END
echo "named=$(wc -l <"$state/uploads")"
echo "newestNamed=$(grep -aoE '^[0-9]{8}/' "$state/uploads" | head -n 1 | tr -d /)"
