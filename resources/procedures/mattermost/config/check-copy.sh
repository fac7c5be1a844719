# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Checks that this change of settings can still be undone. It changes nothing.
set -eu
. ./saved-config.sh
undone_file >/dev/null
