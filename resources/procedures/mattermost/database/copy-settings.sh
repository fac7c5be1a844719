# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Carries over the settings, the access rules and the right to create tables.
# It can be run again, and does nothing after the switch.
database='{dbName}'
state='{stateFolder}'
set -eu
. ./copy.compose.sh
! is_switched || exit 0
connect
lines=$(copy psql -XAtq -d postgres -v ON_ERROR_STOP=1 \
  -c 'CREATE TEMPORARY TABLE old (name text, setting text)' -c 'COPY old FROM STDIN' \
  -c "SELECT format('%s = %L', name, setting) FROM old
    WHERE name LIKE '%.%' OR name IN (SELECT lower(name) FROM pg_settings)" \
  <"$state/counted/settings")
# shellcheck disable=SC2016
printf '%s\n' "$lines" | copy sh -c 'cat >>"$PGDATA/postgresql.conf"'
# shellcheck disable=SC2016
pg sh -c 'cd "$PGDATA" && tar -cf - $(ls pg_hba.conf pg_ident.conf *.crt *.key 2>/dev/null)' \
  >"$state/counted/rules.tar"
# shellcheck disable=SC2016
copy sh -c 'tar -xf - -C "$PGDATA"' <"$state/counted/rules.tar"
copy psql -Xq -v ON_ERROR_STOP=1 -d "$database" <<'END'
SELECT format('GRANT CREATE ON SCHEMA public TO %I', tableowner)
  FROM pg_tables WHERE tablename = 'posts' \gexec
END
