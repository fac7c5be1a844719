# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Removes the mark "down" from the server, and reloads nginx. It can be run again.
# Effect: Changes a node's line in the configuration of nginx.
set -eu
. ./nginx.sh
change "/^$line/ s/ down;/;/"
show_server | grep -v ' down;'
