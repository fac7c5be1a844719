# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Puts the target back into the group, with its saved port. Untried on AWS. It can be run again.
waits='{waits}'
set -eu
. ./aws.sh
target=$(cat "$saved" 2>/dev/null || echo "Id=$name")
elb register-targets --targets "$target"
[ "$waits" = no ] || elb wait target-in-service --targets "$target"
