# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Checks that the old program is still there. It changes nothing.
stage='{stage}'
version='{from}'
set -eu
. ./fail.sh
[ -e "$stage/old/bin/mattermost" ] ||
  fail "The old program is not in $stage. Abort, and install $version by hand."
