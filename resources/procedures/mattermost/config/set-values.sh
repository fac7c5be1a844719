# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Sets the named values in the file, and leaves all others as they are.
# It can be run again.
# Effect: Replaces the configuration file. A copy of the old one stays.
config_file='{configFile}'
values='{valuesToSet}'
set -eu
config_file=$(readlink -f "$config_file")
trap 'rm -f "$config_file.part"' EXIT
cp -p "$config_file" "$config_file.part" # for its owner and mode
python3 -I - "$config_file" "$values" >"$config_file.part" <<'END'
import json, sys
config = json.load(open(sys.argv[1], 'rb'))
def spelled(names, name):  # Mattermost reads a name in any case
    return next((each for each in names if each.lower() == name.lower()), name)
for section, values in json.loads(sys.argv[2]).items():
    section = spelled(config, section)
    own = config[section] = config.get(section) or {}
    own.update({spelled(own, key): value for key, value in values.items()})
print(json.dumps(config, indent=4))
END
mv -T "$config_file.part" "$config_file"
