# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Counts what users have written to the new server. It changes nothing.
set -eu
# shellcheck source=copy.host.sh
. './copy.{databaseIn}.sh'
. ./since-switch.sh
count_since_switch is_switched
