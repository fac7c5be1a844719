# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Puts the server into maintenance, until HAProxy is reloaded. It can be run again.
set -eu
. ./haproxy.sh
set_server 'state drain'
set_server 'state maint'
show_server | grep -E ',MAINT'
