# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Waits for the server's port, then has nginx forget its failures. It can be run again.
set -eu
. ./await-port.sh
nginx -t
systemctl reload nginx
