# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Goes back to the earlier PostgreSQL, but only if this upgrade has converted it.
# Effect: Replaces the database with its copy from before the upgrade.
version='{to}'
set -eu
# shellcheck source=inside.host.sh
. './inside.{runsIn}.sh'
manifest=/opt/gitlab/version-manifest.txt
installed=$(inside head -n 1 "$manifest")
converted=$(inside find /var/opt/gitlab/ -maxdepth 1 -name postgresql-version.old \
  -newermc "$manifest")
if echo "$installed" | grep -qwF "$version" && [ -n "$converted" ]; then
  inside gitlab-ctl revert-pg-upgrade
  inside gitlab-ctl stop sidekiq
fi
