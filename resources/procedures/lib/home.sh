# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
home=$1 # of the login
hand_over() { chown --reference="$home" "$@"; }
