# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Makes replication synchronous again, but only if enough replicas stream. It can be run again.
count='{standbyCount}'
list='{standbyList}'
set -eu
. ./synchronous.sh
sql -v count="$count" -v list="$list" <<'END' | grep -x t
SELECT count(*) >= :count FROM pg_stat_replication WHERE state = 'streaming'
  AND (:'list' = '*' OR lower(application_name) = ANY (string_to_array(:'list', ',')))
END
set_names
