# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
from='{pgFrom}'
to='{pgTo}'
cluster='{pgCluster}'
new_cluster='{newCluster}'
new_folder='{newDbFolder}'
settings='{pgSettings}'
. ./postgres.host.sh
port_of() { pg_conftool -s "$1" "$2" show port; }
is_switched() {
  old_port=$(port_of "$from" "$cluster") || exit
  [ "$old_port" != "$place" ]
}
stop_cluster() { ! pg_ctlcluster "$@" status >/dev/null 2>&1 || pg_ctlcluster "$@" stop; }
start_old() { stop_cluster "$from" "$cluster" && pg_ctlcluster "$from" "$cluster" start; }
copy() { runuser -u postgres -- env -C / PGPORT="$(port_of "$to" "$new_cluster")" "$@"; }
discard_copy() {
  [ ! -d "$settings/$to/$new_cluster" ] || pg_dropcluster --stop "$to" "$new_cluster" || true
  rm -rf "$new_folder" "${settings:?}/$to/$new_cluster"
}
