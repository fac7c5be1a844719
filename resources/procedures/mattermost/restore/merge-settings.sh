# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Takes the backup's settings, except where this server, its files and its database are.
# It can be run again.
backup='{backup}'
config='{configFolder}'
config_file='{savedConfig}'
stamp='{stamp}'
set -eu
. ./work.sh
. ./own-settings.sh
tar -xf "$backup/config.tar" -C "$work" ./config.json
if python3 -Im json.tool "$config_file" >/dev/null; then
  python3 -I - "$work/config.json" "$config_file" "$own_settings" >"$work/merged" <<'END'
import json, sys
saved, current = (json.load(open(name, "rb")) for name in sys.argv[1:3])
for section, key in (name.split(".") for name in sys.argv[3].split()):
    saved.setdefault(section, {}).pop(key, None)
    if key in current.get(section, {}):
        saved[section][key] = current[section][key]
json.dump(saved, sys.stdout, indent=4)
END
else
  take_all_from_backup
  mv "$work/config.json" "$work/merged"
fi
cd "$config/.rollcall-restored-$stamp"
[ -e "$config/config.json" ] || [ "${config_file##*/}" = config.json ] || rm -f config.json
[ ! -e "$config_file" ] || cp -p --remove-destination "$config_file" .
cat "$work/merged" >"${config_file##*/}"
