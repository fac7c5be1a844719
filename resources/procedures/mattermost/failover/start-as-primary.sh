# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Removes the mark of a standby, and restarts the server. It can be run again.
set -eu
. ./old-primary.sh
as_postgres rm -f "$data/standby.signal"
pg_ctlcluster "$version" "$name" restart
