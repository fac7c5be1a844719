# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Sets back the variables of these settings, and those that were edited in this step, and reads
# them back. All other lines stay. It can be run again.
# Effect: Changes the variables of Compose back. A copy of the file stays.
env_file='{envFile}'
before='{variablesBefore}'
edited='{variablesEdited}'
pattern='{variables}'
was_finished='{wasFinished}'
set -eu
. ./own-copy.sh
before=$(own_copy "$before")
if [ ! -e "$before" ]; then # there was no file then, or somebody has deleted the copy
  ! grep -qsiE "^ *(export +)?($pattern) *[=:]" "$env_file" ||
    fail "The copy $before is gone. Abort, and edit $env_file by hand."
  exit 0
fi
env_file=$(readlink -f "$env_file")
undone() {
  python3 -I - "$before" "$edited" "$env_file" "$pattern" "$was_finished" <<'END'
import os, re, sys
def entries(path):  # each with its name, if it has one; a quoted value may span lines
    text = open(path, 'rb').read().decode('latin-1')
    form = r"""((?:\xef\xbb\xbf)?[ \t]*(?:export\s+)?([\w.]+)[ \t]*[=:][ \t]*"""
    return re.findall(form + r"""(?:"(?:\\[\s\S]|[^"\\])*"|'[^']*')?.*\n?|.+\n?|\n)""", text)
def named(path):
    return {name: line.rstrip('\n') for line, name in entries(path) if name}
old, now = named(sys.argv[1]), named(sys.argv[3])
left = named(sys.argv[2]) if os.path.exists(sys.argv[2]) else None
own = [name for name in {**old, **now} if old.get(name) != now.get(name) and (
    re.fullmatch(sys.argv[4], name, re.I) or left is not None and left.get(name) != old.get(name))]
again = [name for name in own if left and sys.argv[5] == 'yes' and left.get(name) != now.get(name)]
if again:
    sys.exit('Changed again since: %s. Abort, and edit the file by hand.' % ', '.join(again))
text = ''.join(line if name not in own else old[name] + '\n' if name in old else ''
               for line, name in entries(sys.argv[3]))
for name in (name for name in own if name not in now):
    text += '\n' * (text[-1:] not in '\n') + old[name] + '\n'
sys.stdout.buffer.write(text.encode('latin-1'))
END
}
trap 'rm -f "$env_file.part"' EXIT
cp -p "$env_file" "$env_file.part" # for its owner and mode
undone >"$env_file.part"
cmp -s "$env_file.part" "$env_file" || mv -T --backup=numbered "$env_file.part" "$env_file"
undone | cmp -s - "$env_file" || fail "$env_file does not have the old values."
