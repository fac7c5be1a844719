# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Lists the background migrations that are not finished. It changes nothing.
is_external='{hasExternalDatabase}'
set -eu
# shellcheck source=inside.host.sh
. './inside.{runsIn}.sh'
query="SELECT coalesce('Unfinished: ' || string_agg(job_class_name ||
    CASE status WHEN 0 THEN ' (paused)' WHEN 4 THEN ' (failed)' ELSE '' END, ', '),
  'All finished.') FROM batched_background_migrations WHERE status NOT IN (3, 6)"
if [ "$is_external" = yes ]; then
  inside gitlab-rails runner 'puts ApplicationRecord.connection.select_value(ARGV[0])' "$query"
else
  inside gitlab-psql -At -c "$query"
fi
