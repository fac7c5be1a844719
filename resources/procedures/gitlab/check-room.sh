# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Checks that a copy of the bundled PostgreSQL's data fits beside it. It changes nothing.
set -eu
# shellcheck source=inside.host.sh
. './inside.{runsIn}.sh'
used=$(inside du -sk /var/opt/gitlab/postgresql/data/)
used=$(echo "$used" | cut -f1)
free=$(inside df -k --output=avail /var/opt/gitlab/postgresql/data/ | tail -n 1)
if [ $((used * 10)) -lt $((free * 9)) ]; then
  echo 'A copy fits.'
else
  echo "Too full: $used kB of data, $free kB free"
fi
