# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Takes the backup's settings, except where this server, its files and its database are.
# It can be run again.
database='{dbName}'
restored='{restoredDb}'
set -eu
. ./own-settings.sh
# shellcheck source=postgres.host.sh
. './postgres.{databaseIn}.sh'
connect
table=$(sql -d "$database" -c "SELECT to_regclass('configurations')")
if [ -z "$table" ]; then
  take_all_from_backup
  exit
fi
updates=$(sql -d "$database" -v names="$own_settings" <<'END'
SELECT format(
    'UPDATE configurations SET value = jsonb_set(value::jsonb, %L, %L)::text WHERE active;',
    path, value::jsonb #> path)
  FROM configurations, regexp_split_to_table(:'names', '\s+') AS name,
    string_to_array(name, '.') AS path
  WHERE active AND value::jsonb #> path IS NOT NULL;
END
)
printf '%s\n' "$updates" | sql -d "$restored"
