# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Downloads the package without installing it, and shows the free room. It can be run again.
set -eu
. ./gitlab-package.sh
if has_apt; then
  apt-get update
  install_package --download-only
else
  dnf install -y --downloadonly "$rpm"
fi
df -h /opt/gitlab /var/opt/gitlab
