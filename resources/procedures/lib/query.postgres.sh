# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
database='{dbName}'
# shellcheck source=postgres.host.sh
. './postgres.{databaseIn}.sh'
connect
query() { sql -d "$database" ${1:+-c "$1"}; }
text_of() { printf "convert_from(decode('%s', 'hex'), 'UTF8')" "$1"; }
