# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
group='{targetGroup}'
name='{proxyName}'
saved='{savedTarget}'
saved=$HOME/$saved
elb() { aws elbv2 "$@" --target-group-arn "$group"; }
