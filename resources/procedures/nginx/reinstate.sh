# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Turns the comment into the server's line again, and reloads nginx. It can be run again.
# Effect: Changes a node's line in the configuration of nginx.
set -eu
. ./nginx.sh
change "s/^#($line)/\1/"
