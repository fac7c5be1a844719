# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Copies the new primary's data beside the old data. Each run makes a replication slot.
new_host='{newHost}'
new_port='{newPort}'
user='{replicationUser}'
slot='{oldSlot}'
set -eu
. ./old-primary.sh
as_postgres pg_basebackup -w -h "$new_host" -p "$new_port" -U "$user" \
  -d "application_name=$slot" -c fast -R -C -S "${slot}_$(date +%s)" -D "$data.new"
