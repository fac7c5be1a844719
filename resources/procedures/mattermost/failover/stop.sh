# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Marks the server as a standby, and stops it. It can be run again.
# Effect: Stops the old primary, and marks it as a standby.
set -eu
. ./old-primary.sh
as_postgres touch "$data/standby.signal"
stop_server
