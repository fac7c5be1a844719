# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
port='{oldPort}'
. ./fail.sh
cd /
read -r version name _ _ _ data _ <<END
$(pg_lsclusters -h | awk -v port="$port" '$3 == port')
END
[ -n "$data" ] || fail "No PostgreSQL of Debian's packages has the port $port."
as_postgres() { runuser -u postgres -- "$@"; }
stop_server() { pg_ctlcluster "$version" "$name" stop -m fast || [ $? = 2 ]; } # 2: not running
