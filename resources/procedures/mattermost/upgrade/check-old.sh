# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Checks that the old program is still there, and that nothing in use would be moved.
# It changes nothing.
version='{from}'
set -eu
. ./moved.sh
[ -e "$stage/old/bin/mattermost" ] ||
  fail "The old program is not in $stage. Abort, and install $version by hand."
stray_uploads | need_clear_way
