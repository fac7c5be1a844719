# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
port='{serverPort}'
names='{standbyNames}'
sql() { runuser -u postgres -- env -C / psql -XAt -p "$port" -v ON_ERROR_STOP=1 "$@"; }
set_names() {
  echo "ALTER SYSTEM SET synchronous_standby_names = :'names'; SELECT pg_reload_conf()" |
    sql -v names="$names"
}
