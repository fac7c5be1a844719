# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Adds the server to each upstream of the file, and reloads nginx. It can be run again.
# Effect: Changes a node's line in the configuration of nginx.
address='{upstream}'
set -eu
. ./nginx.sh
if grep -qE "^$line" "$site"; then
  change ''
else
  change "/^\s*upstream\s.*\{\s*$/ a \    server $address;"
fi
