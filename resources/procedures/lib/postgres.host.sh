# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
place='{dbPort}'
connect() { as_postgres="runuser -u postgres -- env -C / PGPORT=$place"; }
pg() { $as_postgres "$@"; }
sql() { pg psql -XAtq -v ON_ERROR_STOP=1 -v VERBOSITY=terse "$@"; }
