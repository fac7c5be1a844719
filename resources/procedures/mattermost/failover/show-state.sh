# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Shows the stopped server's state and its last checkpoint. It changes nothing.
set -eu
. ./old-primary.sh
as_postgres env LC_ALL=C "/usr/lib/postgresql/$version/bin/pg_controldata" "$data" |
  grep -E 'identifier|cluster state|checkpoint location'
