# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Ends the server's maintenance. It can be run again.
set -eu
. ./haproxy.sh
set_server 'state ready'
show_server | grep -E ',(UP|no check)'
