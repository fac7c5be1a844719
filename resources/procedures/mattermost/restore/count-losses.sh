# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Counts what users would lose. It changes nothing.
database='{dbName}'
restored='{restoredDb}'
set -eu
# shellcheck source=postgres.host.sh
. './postgres.{databaseIn}.sh'
connect
{
  sql -d "$restored" -c 'COPY (SELECT id FROM posts UNION ALL SELECT id FROM fileinfo
    UNION ALL SELECT id FROM users) TO STDOUT' || printf 'no\tlist\n'
} | sql -d "$database" -c 'CREATE TEMPORARY TABLE saved (id text)' -c 'COPY saved FROM STDIN' \
  -c 'ANALYZE saved' -c "
  SELECT format('Not in the backup: posts=%s files=%s accounts=%s',
    count(*) FILTER (WHERE kind = 1), count(*) FILTER (WHERE kind = 2),
    count(*) FILTER (WHERE kind = 3))
  FROM (SELECT 1 AS kind, id FROM posts WHERE deleteat = 0
    UNION ALL SELECT 2, id FROM fileinfo WHERE deleteat = 0
    UNION ALL SELECT 3, id FROM users WHERE deleteat = 0) AS present
  WHERE NOT EXISTS (SELECT FROM saved WHERE saved.id = present.id)" ||
  echo 'Not in the backup: unknown'
