# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Installs the package, and restarts all services but Gitaly and Praefect. It can be run again.
# Effect: Replaces GitLab's package.
version='{to}'
set -eu
. ./gitlab-package.sh
touch /etc/gitlab/skip-auto-reconfigure
install_package
gitlab-ctl reconfigure
for service in /opt/gitlab/service/*; do
  case ${service##*/} in
    gitaly | praefect) ;;
    *) gitlab-ctl restart "${service##*/}" ;;
  esac
done
echo "Upgraded to $version."
