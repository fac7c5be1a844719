# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Installs this version of the package, and holds it. It can be run again.
# Effect: Replaces any program on the new node. Its data stays.
version='{from}'
set -eu
. ./fail.sh
case $(dpkg-query -W -f '${db:Status-Status} ${Version}' mattermost 2>/dev/null) in
  "installed $version-"*) ;;
  installed*) fail 'Another version is installed, and replacing it would delete other files.' \
    'Remove it first: sudo apt-get remove mattermost' ;;
esac
apt-get update
apt-get install "mattermost=$version-*" -y -o DPkg::Lock::Timeout=600
apt-mark hold mattermost
