# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Verifies every file of the backup. It changes nothing.
backup='{backup}'
set -eu
. ./fail.sh
cd "$backup"
[ -f SHA256SUMS ] || fail 'This is not a complete Rollcall backup.'
grep -qx format=1 manifest || fail 'This is not a complete Rollcall backup.'
sha256sum -c SHA256SUMS
grep -E '^(version|began|host)=' manifest
