# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Applies gitlab.rb, and restarts GitLab. It can be run again.
set -eu
# shellcheck source=inside.host.sh
. './inside.{runsIn}.sh'
inside gitlab-ctl reconfigure
inside gitlab-ctl restart
