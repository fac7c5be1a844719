# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Turns one plugin on or off in the file, and leaves all other settings as they are.
# It can be run again.
# Effect: Changes the plugin's state in the configuration file.
config_file='{configFile}'
plugin='{plugin}'
enable='{pluginEnabled}'
set -eu
python3 -I - "$(readlink -f "$config_file")" "$plugin" "$enable" <<'END'
import json, os, sys, tempfile
path, plugin, enable = sys.argv[1:]
try:
    config = part = json.load(open(path, 'rb'))
except (OSError, ValueError) as error:
    sys.exit('%s cannot be read: %s' % (path, error))
def spelled(name):  # Mattermost reads a name in any case
    return next((each for each in part if each.lower() == name.lower()), name)
for name in 'PluginSettings', 'PluginStates', plugin:
    name = spelled(name)
    part[name] = part.get(name) or {}
    part = part[name]
part[spelled('Enable')] = enable == 'true'
old = os.stat(path)
handle, new = tempfile.mkstemp(dir=os.path.dirname(path))
try:
    with open(handle, 'w', encoding='utf-8') as file:
        os.fchown(handle, old.st_uid, old.st_gid)
        os.fchmod(handle, old.st_mode & 0o777)
        print(json.dumps(config, indent=4, ensure_ascii=False), file=file)
    os.replace(new, path)
except BaseException:
    os.remove(new)
    raise
END
