# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Saves the target with its port, and takes it out of the group. Untried on AWS.
# It changes nothing unless exactly one target has this name.
waits='{waits}'
set -eu
. ./aws.sh
all=$(elb describe-target-health --output text \
  --query 'TargetHealthDescriptions[].Target.[Id,Port,AvailabilityZone]')
target=$(printf '%s\n' "$all" | awk -v name="$name" '$1 == name || ($1 ",Port=" $2) == name {
  print "Id=" $1 ",Port=" $2 ($3 == "all" ? ",AvailabilityZone=all" : "") }')
echo "$target"
[ "$(echo "$target" | wc -w)" = 1 ]
echo "$target" >"$saved.new"
mv "$saved.new" "$saved"
elb deregister-targets --targets "$target"
[ "$waits" = no ] || elb wait target-deregistered --targets "$target"
