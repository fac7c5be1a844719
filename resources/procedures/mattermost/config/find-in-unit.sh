# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Names the variables in the unit, its files and the running server. It changes nothing.
service='{service}'
set -eu
. ./find-variables.sh
files=$(systemctl show "$service" -p FragmentPath,DropInPaths,EnvironmentFiles --value)
# shellcheck disable=SC2086
search $files
pid=$(systemctl show "$service" -p MainPID --value)
grep -sHzoiE "^$pattern\b" "/proc/$pid/environ" | tr '\0' '\n' | sed "s/^/$(uname -n): /"
