# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Deletes the server's line, and reloads nginx. It can be run again.
# Effect: Changes a node's line in the configuration of nginx.
set -eu
. ./nginx.sh
change "/^$line/ d"
