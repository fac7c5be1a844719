# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Checks that the new version can use the files that the settings include. It changes nothing.
to='{pgTo}'
programs='{pgPrograms}'
set -eu
. ./fail.sh
. ./postgres.host.sh
connect
included="FROM pg_file_settings WHERE sourcefile <> current_setting('config_file')"
fixed=$(sql -d postgres -c "SELECT name || ' is set in ' || sourcefile $included
  AND name IN ('port', 'data_directory', 'hba_file', 'ident_file', 'external_pid_file')")
[ -z "$fixed" ] || fail "$fixed. The copy needs its own, so move it to postgresql.conf."
files=$(sql -d postgres -c "SELECT DISTINCT sourcefile $included AND sourcefile !~ 'auto.conf$'")
printf '%s\n' "$files" | while IFS= read -r file; do
  [ -n "$file" ] || continue
  pg "$programs/$to/bin/postgres" -D / --config-file="$file" -C port >/dev/null ||
    fail "PostgreSQL $to does not accept $file."
done
