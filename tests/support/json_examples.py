# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares what the program prints with the manual's page on JSON, and writes that page's examples."""
import json
import re
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
PAGE = ROOT / 'resources/help/report.md'
LEFT_OUT = '…'
WIDTH = 88
# The keys of these objects are data, such as the names of nodes.
OPEN = re.compile(r'(^|\.)(evidence|fields|values|holds|meta|share\.\w+\.nodes|history\.\w+)$')
# The files that the last release printed have rarer keys than one run does. By the start of their names, longest first:
SECTIONS = {'guide-follow': 'Following a procedure', 'bundle-verify': 'Verifying a bundle',
            'bundle-open': 'Opening a bundle', 'logs-patterns': 'Log patterns', 'report-period': 'Summary of a period',
            'report': 'Incident report', 'webhook': 'Alerts',
            'watch': 'Watch and replay', 'replay': 'Watch and replay'}


def values_in(text):
    """One JSON document, or one on each line."""
    decoder, at = json.JSONDecoder(), 0
    while text[at:].strip():
        value, at = decoder.raw_decode(text, len(text) - len(text[at:].lstrip()))
        yield value


def keys_of(value, path=''):
    """Each key as a path, with the type of its value."""
    if isinstance(value, list):
        for entry in value:
            yield from keys_of(entry, path)
    elif isinstance(value, dict) and not OPEN.search(path):
        for key, inner in value.items():
            below = f'{path}.{key}' if path else key
            yield below, None if inner in (None, LEFT_OUT) else float if type(inner) is int else type(inner)
            yield from keys_of(inner, below)


def sections():
    return {text.partition('\n')[0]: text for text in PAGE.read_text().split('\n## ')[1:]}


def names_in(text):
    return set(re.findall('`([^`]+)`', re.sub('```.*?```', '', text, flags=re.S)))


def undescribed(title, values):
    """A section describes the keys that it names outside its example, and those of the sections that it links to.
    The keys of a list that has a subsection of its own must be in that."""
    every = sections()
    linked = [text for other, text in every.items()
              if f'(#{re.sub("[^a-z -]", "", other.lower()).replace(" ", "-")})' in every[title]]
    whole, *inner = every[title].split('\n### ')
    named = {text.partition('\n')[0].lower(): names_in(text) for text in inner}
    top = names_in(whole if inner else '\n'.join([whole, *linked]))
    anywhere = names_in('\n'.join([every[title], *linked]))
    return sorted({path for path, _ in keys_of(values) for parent, _, key in [path.rpartition('.')]
                   if key not in (named.get(parent, anywhere) if parent else top)})


def released(title):
    """What the last release printed of the output that this section describes."""
    return [value for path in ROOT.glob('tests/data/released/*/printed/*.json*')
            if title == next((own for start, own in SECTIONS.items() if path.name.startswith(start)),
                             re.match('[a-z]+', path.name)[0].capitalize())
            for value in values_in(path.read_text())]


def example_of(line):
    return re.compile(rf'(?<=^\$ {re.escape(line)}\n).*?(?=\n```$)', re.M | re.S)


def output_faults(line, values):
    """The section with this command describes all that it printed, and its example has nothing else."""
    title, text = next((title, text) for title, text in sections().items() if example_of(line).search(text))
    for path in undescribed(title, values):
        yield f'report.md, {title}: does not describe {path}'
    types = {}
    for path, kind in keys_of([values, released(title)]):  # a list may be empty in this run
        types.setdefault(path, set()).add(kind)
    example = json.loads(example_of(line).search(text)[0])
    for path in sorted(values[0].keys() - example.keys()):
        yield f'report.md, {title}: the example lacks {path}'
    for path, kind in keys_of(example):
        if path not in types or (kind and types[path] != {None} and kind not in types[path]):
            yield f'report.md, {title}: the example has {path}, which was not printed like that'


def key_faults():
    """What needs no run: all that the last release printed is described, and no table has a key that the code lacks."""
    if not released('Check'):
        yield 'report.md: the output of the last release was not found'
    literals = {word for path in ROOT.glob('app/**/*.cpp') for word in re.findall(r'"(\w+)"', path.read_text())}
    for title, text in sections().items():
        yield from (f'report.md, {title}: does not describe {key}' for key in undescribed(title, released(title)))
        keys = names_in(' '.join(re.findall(r'^\|[^|]*', text, re.M)))
        yield from (f'report.md, {title}: the program has no {key}' for key in sorted(keys - literals))


def abridged(value, leave_out):
    if isinstance(value, dict):
        return {key: LEFT_OUT if key in leave_out and inner else abridged(inner, leave_out)
                for key, inner in value.items()}
    if isinstance(value, list):
        is_flat = not any(isinstance(entry, (dict, list)) for entry in value)
        shown = [abridged(entry, leave_out) for entry in value[:3 if is_flat else 1]]
        return shown + [LEFT_OUT] * (is_flat and len(value) > 3)
    return value[:63] + LEFT_OUT if isinstance(value, str) and len(value) > 64 else value


def laid_out(value, indent='', used=0):
    """Short values share a line, so that an example fits the help window and one screen."""
    flat = json.dumps(value, ensure_ascii=False)
    if used + len(flat) <= WIDTH or not isinstance(value, (dict, list)):
        return flat
    inner = indent + '  '
    if isinstance(value, list):
        if len(value) == 1:
            return f'[{laid_out(value[0], indent, used + 1)}]'
        return '[\n' + ',\n'.join(inner + laid_out(entry, inner, len(inner)) for entry in value) + f'\n{indent}]'
    lines = []
    for key, entry in value.items():
        text = f'"{key}": ' + laid_out(entry, inner, len(inner) + len(key) + 4)
        if lines and '\n' not in lines[-1] + text and len(lines[-1]) + len(text) + 2 <= WIDTH:
            lines[-1] += ', ' + text
        else:
            lines.append(inner + text)
    return '{\n' + ',\n'.join(lines) + f'\n{indent}}}'


def write_example(line, value, leave_out):
    home = Path.home()  # a temporary one, which also gives the user's name
    text = laid_out(abridged(value, leave_out)).replace(str(home), '/home/admin').replace(home.name, 'admin')
    PAGE.write_text(example_of(line).sub(lambda _: text, PAGE.read_text()))
