# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Gives the replica the primary's list of synchronous standbys. It can be run again.
set -eu
. ./synchronous.sh
set_names
