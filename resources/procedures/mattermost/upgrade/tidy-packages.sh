# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Empties the cache of downloaded packages. It can be run again.
# Effect: Deletes all packages in the cache of apt.
set -eu
apt-get clean
