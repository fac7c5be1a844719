# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Writes a new file from this node's settings and those that its peer has sent. It takes "only"
# the named ones from the peer, or all "except" them. Run it after the sending.
config_file='{configFile}'
takes='{takes}'
names='{names}'
record='{record}'
set -eu
. ./home.sh
umask 077
peer=$home/mattermost-peer.json
new=$home/mattermost-config.json
python3 -I - "$config_file" "$peer" "$takes" "$names" >"$new" <<'END'
import json, sys
def settings(path):
    sections = json.load(open(path, 'rb'))
    return {(s, k): v for s, d in sections.items() for k, v in (d or {}).items()}
own, peer, names = settings(sys.argv[1]), settings(sys.argv[2]), set(sys.argv[4].lower().split())
def is_taken(path):
    is_named = bool(names & {path[0].lower(), '.'.join(path).lower()})
    return own.get(path) != peer.get(path) and is_named == (sys.argv[3] == 'only')
taken = [path for path in {**own, **peer} if is_taken(path)]
own.update((path, peer.get(path)) for path in taken)
print('Changes:', *map('.'.join, taken), file=sys.stderr)
print(json.dumps({s: {k: own[t, k] for t, k in own if t == s} for s, _ in own}, indent=4))
END
[ -z "$record" ] || cp "$new" "$record" # by this, a rollback knows what has changed
rm "$peer"
