# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Installs the package, which migrates the database, and restarts GitLab. It can be run again.
# Effect: Replaces GitLab's package.
version='{to}'
set -eu
. ./gitlab-package.sh
rm -f /etc/gitlab/skip-auto-reconfigure
install_package
gitlab-ctl restart
echo "Upgraded to $version."
