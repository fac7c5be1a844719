# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Installs this version of the package, and holds it. It can be run again.
# Effect: Replaces any program on the new node. Its data stays.
version='{from}'
set -eu
apt-get update
apt-get install "mattermost=$version-*" -y
apt-mark hold mattermost
