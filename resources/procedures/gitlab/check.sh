# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Runs GitLab's own checks, and lists pending schema migrations. It changes nothing.
set -eu
# shellcheck source=inside.host.sh
. './inside.{runsIn}.sh'
inside gitlab-rake gitlab:check SANITIZE=true || true # you judge what these two print
inside gitlab-rake gitlab:doctor:secrets || true
{ inside gitlab-rake db:migrate:status || echo 'down (the list is incomplete)'; } | awk '
  $1 == "up" { up++ }
  $1 == "down" { down++; print "Pending:", $0 }
  END { if (up && !down) print "No schema migration is pending." }'
