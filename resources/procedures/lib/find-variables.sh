# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
pattern='{variables}'
search() { # prints the file, the line and the name, but never the value
  for file; do
    [ -f "$file" ] || continue
    sed 's/^\s*[#;].*//' "$file" | grep -anoiE "(^|[^[:alnum:]_/:])$pattern\s*[=:]" |
      sed -E 's/^([0-9]+):\W?(\w+).*/\1:\2/' |
      while read -r found; do printf '%s: %s:%s\n' "$(uname -n)" "$file" "$found"; done
  done
}
