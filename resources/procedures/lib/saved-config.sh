# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
config_file='{configFile}'
before='{configBefore}'
. ./own-copy.sh
. ./undo-settings.sh
config_file=$(readlink -f "$config_file")
are_alike() ( # in the named settings, so that any of the copies will do
  was_finished=no last=$before/config.json
  [ -n "$copied" ] && [ -n "$names" ] || exit
  for each in "$before".~*~; do
    undone "$each/config.json" "$last" 2>/dev/null | cmp -s - "$last" || exit
  done
)
are_alike || before=$(own_copy "$before")
[ -f "$before/config.json" ] ||
  fail "The copy $before is gone. Abort, and set the old values with config-change."
undone_file() { undone "$before/config.json" "$config_file" "$before/repaired.json"; }
