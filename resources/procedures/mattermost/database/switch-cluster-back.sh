# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Gives the old server its port back, and starts it. It can be run again.
# The copy is deleted only if it was never switched to.
# Effect: Goes back to the old database, and deletes the copy if it was never used.
set -eu
. ./copy.host.sh
. ./keep.sh
! is_switched || keep cluster "$from/$cluster"
if was_kept cluster "$from/$cluster"; then
  stop_cluster "$to" "$new_cluster"
  echo manual >"$settings/$to/$new_cluster/start.conf"
else
  discard_copy
fi
rm -rf "$state/counted"
if is_switched; then
  pg_conftool "$to" "$new_cluster" set port "$old_port"
  pg_conftool "$from" "$cluster" set port "$place"
fi
echo auto >"$settings/$from/$cluster/start.conf"
systemctl daemon-reload
start_old
