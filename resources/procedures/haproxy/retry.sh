# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Waits for the server's port, then tells HAProxy that it is up. It can be run again.
set -eu
. ./haproxy.sh
. ./await-port.sh
set_server 'health up'
