# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
database='{dbName}'
query() { mysql -N --raw --default-character-set=utf8mb4 "$database" ${1:+-e "$1"}; }
text_of() { printf "CONVERT(UNHEX('%s') USING utf8mb4)" "$1"; }
