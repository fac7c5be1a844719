# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Removes the package, which leaves the data, and installs the earlier one. It can be run again.
# Effect: Replaces GitLab's package.
package='{package}'
set -eu
. ./gitlab-package.sh
if has_apt; then dpkg -r "$package"; else rpm -e "$package"; fi
install_package
gitlab-ctl reconfigure
