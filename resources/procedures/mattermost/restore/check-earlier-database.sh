# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Checks that the replaced database is still there. It changes nothing.
replaced='{replacedDb}'
set -eu
# shellcheck source=postgres.host.sh
. './postgres.{databaseIn}.sh'
connect
sql -d "$replaced" -c SELECT >/dev/null
