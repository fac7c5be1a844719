# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Installs the earlier package over the new one. It can be run again.
# Effect: Replaces GitLab's package.
set -eu
. ./gitlab-package.sh
install_package --allow-downgrades
gitlab-ctl reconfigure
