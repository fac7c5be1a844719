# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Archives /etc/gitlab, and checks that the secrets are in the archive. It can be run again.
set -eu
# shellcheck source=inside.host.sh
. './inside.{runsIn}.sh'
inside gitlab-ctl backup-etc
# shellcheck disable=SC2016
inside sh -c 'cd /etc/gitlab/config_backup && tar -tf "$(ls -t | head -n 1)"' |
  grep gitlab-secrets.json
echo 'The secrets are saved.'
