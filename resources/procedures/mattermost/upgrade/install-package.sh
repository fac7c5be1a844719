# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Installs this version of the package, which starts the server, and holds it. It can be run again.
# Effect: Replaces Mattermost's package.
version='{version}'
install='{installPath}'
user='{user}'
set -eu
install_package() {
  apt-get install -y --allow-downgrades --allow-change-held-packages \
    -o Dpkg::Options::=--force-confold "$@" "mattermost=$version-*"
}
dpkg --triggers-only --pending
install_package
dpkg -s mattermost | grep -q '^Status:.* ok installed' || install_package --reinstall
apt-mark hold mattermost
cd "$install"
runuser -u "$user" -- bin/mattermost version
