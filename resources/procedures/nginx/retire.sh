# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Turns the server's line into a comment, and reloads nginx. It can be run again.
# Effect: Changes a node's line in the configuration of nginx.
set -eu
. ./nginx.sh
change "/^$line/ s/^/#/"
