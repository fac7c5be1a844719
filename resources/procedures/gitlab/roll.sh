# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Installs the package, leaves out the post-deployment migrations, and restarts GitLab.
# It can be run again.
# Effect: Replaces GitLab's package.
version='{to}'
set -eu
. ./gitlab-package.sh
touch /etc/gitlab/skip-auto-reconfigure
install_package
SKIP_POST_DEPLOYMENT_MIGRATIONS=true gitlab-ctl reconfigure
gitlab-ctl restart
echo "Upgraded to $version."
