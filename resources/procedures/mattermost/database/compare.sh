# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Compares rows, roles, extensions and settings, and gathers the statistics for fast queries.
# It can be run again, and does nothing after the switch.
set -eu
. ./fail.sh
# shellcheck source=copy.host.sh
. './copy.{databaseIn}.sh'
. ./describe.sh
! is_switched || exit 0
connect
cd "$state/counted"
describe copy new
cut -d '|' -f 1-4 old >expected
cut -d '|' -f 1-4 new | diff expected - || fail 'The copy differs from the old server.'
differing=$(copy psql -XAtq -d postgres -v ON_ERROR_STOP=1 \
  -c 'CREATE TEMPORARY TABLE old (name text, setting text)' -c 'COPY old FROM STDIN' \
  -c "SELECT string_agg(name, ', ') FROM old
    WHERE (name LIKE '%.%' OR name IN (SELECT lower(name) FROM pg_settings))
    AND (name, setting) NOT IN (SELECT lower(name), setting FROM pg_file_settings)" <settings)
[ -z "$differing" ] || fail "The copy has other values for these settings: $differing"
copy vacuumdb --all --analyze-only --quiet
awk -F '|' '{ count[$1]++; rows += $4 } END {
  printf "tables=%d\nrows=%.0f\n", count["table"], rows
  printf "roles=%d\nextensions=%d\n", count["role"], count["extension"] }' old >figures
