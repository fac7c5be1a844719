# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Prints a digest of the secrets that all Rails hosts must share. It changes nothing.
set -eu
# shellcheck source=inside.host.sh
. './inside.{runsIn}.sh'
inside /opt/gitlab/embedded/bin/ruby -rjson -rdigest -e '
  secrets = JSON.parse(File.read("/etc/gitlab/gitlab-secrets.json")).fetch("gitlab_rails")
  puts Digest::SHA256.hexdigest(secrets.sort.to_json)'
