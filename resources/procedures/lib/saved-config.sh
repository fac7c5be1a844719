# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
config_file='{configFile}'
before='{configBefore}'
. ./own-copy.sh
. ./undo-settings.sh
config_file=$(readlink -f "$config_file")
before=$(own_copy "$before")
[ -f "$before/config.json" ] ||
  fail "The copy $before is gone. Abort, and set the old values with config-change."
undone_file() { undone "$before/config.json" "$config_file" "$before/repaired.json"; }
