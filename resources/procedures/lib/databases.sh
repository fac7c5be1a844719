# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
in_each_database() { # through pg or copy, runs the given statements
  names=$("$1" psql -XAt -d postgres -c 'SELECT datname FROM pg_database WHERE datallowconn')
  printf '%s\n' "$names" | while IFS= read -r name; do
    printf '%s\n' "$2" | "$1" env PGDATABASE="$name" psql -XAtq -v ON_ERROR_STOP=1 || exit
  done
}
