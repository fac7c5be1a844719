# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Turns one plugin on or off in the file, and leaves all other settings as they are.
# It can be run again.
config_file='{configFile}'
plugin='{plugin}'
enable='{pluginEnabled}'
set -eu
config_file=$(readlink -f "$config_file")
trap 'rm -f "$config_file.part"' EXIT
cp -p "$config_file" "$config_file.part" # for its owner and mode
python3 -I - "$config_file" "$plugin" "$enable" >"$config_file.part" <<'END'
import json, sys
config = part = json.load(open(sys.argv[1], 'rb'))
def spelled(name):  # Mattermost reads a name in any case
    return next((each for each in part if each.lower() == name.lower()), name)
for name in 'PluginSettings', 'PluginStates', sys.argv[2]:
    name = spelled(name)
    part[name] = part.get(name) or {}
    part = part[name]
part[spelled('Enable')] = sys.argv[3] == 'true'
print(json.dumps(config, indent=4))
END
mv -T "$config_file.part" "$config_file"
