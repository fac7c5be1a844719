# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Copies the data with pg_upgrade, and the files that the settings include. The old server stops.
# Run it after the count. It does nothing after the switch.
old_folder='{dbFolder}'
programs='{pgPrograms}'
set -eu
. ./copy.host.sh
. ./hold.sh
. ./keep.sh
! is_switched || exit 0
on_release database <<END
[ "\$(pg_conftool -s $from $cluster show port)" = $place ] || exit 0
echo auto >'$settings/$from/$cluster/start.conf'
if [ -d '$settings/$to/$new_cluster' ]; then # the copy is stale from now on
  echo manual >'$settings/$to/$new_cluster/start.conf'
  pg_ctlcluster $to $new_cluster stop || true
fi
systemctl daemon-reload
pg_ctlcluster $from $cluster status >/dev/null || pg_ctlcluster $from $cluster start
END
keep cluster "$to/$new_cluster"
pg_upgradecluster -m upgrade --keep-port --start -v "$to" --rename="$new_cluster" \
  "$from" "$cluster" "$new_folder"
"$programs/$from/bin/pg_controldata" "$old_folder" >"$state/counted/control"
stop_cluster "$to" "$new_cluster"
cp -an "$settings/$from/$cluster/." "$settings/$to/$new_cluster"
pg_ctlcluster "$to" "$new_cluster" start
