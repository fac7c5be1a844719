# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Makes sure that this version can be installed now, and keeps apt's other users waiting.
# It can be run again.
version='{version}'
set -eu
. ./packages.sh
. ./wiped.sh
. ./apt-lock.sh
need_nothing_wiped
get_package "$version"
lock_apt
