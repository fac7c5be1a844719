# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Deletes the service's unit. It can be run again.
# Effect: Deletes the service's unit on the new node.
service='{service}'
set -eu
rm -f /etc/systemd/system/"$service.service"
systemctl daemon-reload
