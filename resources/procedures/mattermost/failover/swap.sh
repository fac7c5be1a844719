# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Moves the old data aside and the copy in, and starts the server. Run it after the copy.
# Effect: Replaces the old primary's data, and keeps what it replaces.
set -eu
. ./old-primary.sh
stop_server
[ -e "$data.new/standby.signal" ]
mv -T "$data" "$data.before-$(date +%s)"
mv -T "$data.new" "$data"
pg_ctlcluster "$version" "$name" start
