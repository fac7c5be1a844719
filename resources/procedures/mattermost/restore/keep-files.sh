# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Keeps the files that lie beside the configuration now, such as certificates and variables.
# It can be run again.
config='{configFolder}'
config_file='{savedConfig}'
unit='{unit}'
stamp='{stamp}'
set -eu
config=$(realpath "$config")
staged=$config/.rollcall-restored-$stamp
[ -d "$staged" ] || exit 0
variables=$([ -z "$unit" ] || systemctl show "$unit" -p EnvironmentFiles --value)
echo "$variables" | while read -r file; do # one that this host lacks would change its connection
  file=$(realpath -m "${file% (*}/.")
  case $file in "$config"/*) rm -f "$staged/${file#"$config"/}" ;; esac
done
find "$config" -mindepth 1 -maxdepth 1 ! -name '.rollcall-*' ! -name "${config_file##*/}" \
  -exec cp -a --remove-destination -t "$staged" {} +
