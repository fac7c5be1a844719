# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Installs the new version and its extensions beside the old one. It can be run again.
from='{pgFrom}'
to='{pgTo}'
cluster='{pgCluster}'
programs='{pgPrograms}'
shared='{pgShared}'
set -eu
. ./postgres.host.sh
. ./extensions.sh
connect
pg_lsclusters -h | grep -E "^$from +$cluster +$place +online " ||
  fail "The cluster $from/$cluster is not running at port $place."
installed() { dpkg-query -W -f '${db:Status-Abbrev}${Package}\n' "$1" 2>/dev/null | grep '^.i'; }
[ -x "$programs/$to/bin/pg_upgrade" ] || set -- "postgresql-$to"
for package in $(installed "postgresql-$from-*" | sed "s/.*postgresql-$from-/postgresql-$to-/"); do
  installed "$package" >/dev/null || set -- "$@" "$package"
done
if [ $# -gt 0 ]; then
  apt-get update
  DEBIAN_FRONTEND=noninteractive NEEDRESTART_SUSPEND=1 apt-get install -y --no-remove "$@" ||
    fail 'If apt does not know this version, add the repository apt.postgresql.org.'
fi
need_extensions "$(ls "$shared/$to/extension")"
