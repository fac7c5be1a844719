# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Pulls the image, and shows the free room. It can be run again.
image='{image}'
set -eu
# shellcheck source=inside.host.sh
. './inside.{runsIn}.sh'
docker pull "$image"
inside df -h /var/opt/gitlab
