# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
names='{undoneSettings}'
was_finished='{wasFinished}'
values='{valuesThatWereSet}'
# undone OLD NOW [REPAIRED]: prints NOW with the named settings of OLD, or without names,
# with those that the repair changed. If NOW is damaged, it prints OLD.
# It fails if one of them was changed again after this change had ended.
undone() {
  python3 -I - "$1" "$2" "$names" "${3:-}" "$was_finished" "$values" <<'END'
import json, sys
def settings(path):
    sections = json.load(open(path, 'rb'))
    return {(s, k): v for s, d in sections.items() for k, v in (d or {}).items()}
def copy(path):
    sys.stdout.buffer.write(open(path, 'rb').read())
    sys.exit()
try:
    now = settings(sys.argv[2])
    repaired = {} if sys.argv[3] else settings(sys.argv[4])
except (OSError, ValueError, AttributeError):
    copy(sys.argv[1])
old, names = settings(sys.argv[1]), set(sys.argv[3].lower().split())
changed = [p for p in {**old, **now} if old.get(p) != now.get(p)]
named = [p for p in changed if names & {p[0].lower(), '.'.join(p).lower()}
         or not names and old.get(p) != repaired.get(p)]
left = repaired or {(s, k): v for s, d in json.loads(sys.argv[6] or '{}').items()
                    for k, v in d.items()}
left = {'.'.join(p).lower(): v for p, v in left.items() if sys.argv[5] == 'yes'}
def bare(value):  # Mattermost adds a last slash to some values, and takes it from others
    return value.rstrip('/') if isinstance(value, str) else value
again = ['.'.join(p) for p in named
         if bare(left.get('.'.join(p).lower(), now.get(p))) != bare(now.get(p))]
if again:
    sys.exit('Changed again since: %s. Roll that back first, or abort and set the old value with '
             'config-change.' % ', '.join(again))
if named == changed:
    copy(sys.argv[1])
if not named:
    copy(sys.argv[2])
print('Other changes stay:', *('.'.join(p) for p in changed if p not in named), file=sys.stderr)
new = {p: (old if p in named else now)[p] for p in {**now, **old}
       if p in (old if p in named else now)}
print(json.dumps({s: {k: v for (t, k), v in new.items() if t == s} for s, _ in new}, indent=4))
END
}
