# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares the manual's reference with the program's own lists, in both directions."""
import json
import re
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
ROW = re.compile(r'^\| `(-[\w-]+)', re.M)
OPTION = re.compile(r'^  (--?[a-z][a-z-]*)', re.M)


def page(name):
    return (ROOT / 'resources/help' / name).read_text()


def section(text, title):
    """Up to the next heading of any level."""
    return text.partition(f'# {title}\n')[2].partition('\n#')[0]


def in_sources(pattern, glob):
    return {name for path in ROOT.glob(glob) for name in re.findall(pattern, path.read_text())}


def data(glob):
    return [json.loads(path.read_text()) for path in ROOT.glob(f'resources/{glob}')]


def spans(text):
    return set(re.findall('`([^`]+)`', re.sub('```.*?```', '', text, flags=re.S)))


def column(text, index=0):
    return spans(' '.join(row.split('|')[index + 1] for row in re.findall(r'^\|.*', text, re.M)))


def compare(where, listed, own):
    if not own:
        yield f'{where}: the program\'s list was not found'
    yield from (f'{where}: does not describe {name}' for name in sorted(own - listed))
    yield from (f'{where}: the program has no {name}' for name in sorted(listed - own))


def option_faults(usages):
    text = page('commands.md')
    common, demo = (ROW.findall(section(text, title)) for title in ('Every command', 'The built-in cluster'))
    with_demo = spans(section(text, 'The built-in cluster').partition('|')[0])
    for command, usage in usages.items():
        if command and f'### {command}\n' not in text:
            yield f'commands.md: has no section on {command}'
        own = ROW.findall(section(text, command)) if command else []
        listed = {*common, *own, *(demo if command in with_demo else ())}
        yield from compare(f'commands.md, {command}', listed, set(OPTION.findall(usage.partition('Options:')[2])))
    procedures = re.findall(r'^  ([a-z-]+) ', usages['guide'].partition('Procedures:')[2].partition('\n\n')[0], re.M)
    yield from compare('commands.md, procedures', spans(section(text, 'guide').partition('|')[0]), set(procedures))


def cluster_key_faults(schema):
    """An object without a section of its own is described in the cluster's table."""
    text = page('cluster-file-reference.md')
    titles = {'node': 'Nodes', 'rules': 'Rules', 'install': 'Installation', 'kubernetes': 'Kubernetes',
              'database': 'Database', 'databaseServer': 'Database', 'proxy': 'Proxy', 'accessLog': 'Proxy',
              'canary': 'Canary', 'canarySearch': 'Canary', 'probe': 'Probes'}
    keys = {}
    for kind, definition in schema.items():
        for form in [definition, *definition.get('anyOf', [])] if kind != 'secretReference' else []:
            keys.setdefault(titles.get(kind, 'Cluster'), set()).update(form.get('properties', {}))
    for title, own in keys.items():
        described = section(text, title)
        yield from (f'cluster-file-reference.md, {title}: does not describe {key}' for key in own - spans(described))
        for key in column(described) - own if '\n| key' in described else []:
            yield f'cluster-file-reference.md, {title}: the program has no {key}'


def list_faults(usages, schema):
    """The codes of findings and their severities are compared in tests/unit/health."""
    yield from option_faults(usages)
    yield from cluster_key_faults(schema)
    yield from compare('plan-codes.md', column(page('plan-codes.md')),
                       in_sources(r'"(plan\.\w+)"', 'app/guide/plan/PlanReason.cpp') |
                       {'plan.' + rule['id'] for file in data('upgrade/*.json') for rule in file['rules']})
    yield from compare('audit-checks.md', column(page('audit-checks.md')),
                       in_sources(r'\.id = "([\w.]+)"', 'app/audit/checks/*.cpp') |
                       {rule.get('id') or rule['code'] for file in data('checks/*.json') for rule in file['rules']
                        if 'audit' in rule.get('in', 'audit')})
    products, profiles = page('products.md'), data('products/*.json')
    yield from compare('products.md, activities', column(section(products, 'Activities'), 1),
                       {row['id'] for profile in profiles for row in profile.get('activities', [])})
    yield from compare('products.md, roles', column(section(products, 'Roles'), 1),
                       {row['name'] for profile in profiles for row in profile.get('roles', [])})
    yield from compare('products.md, parts', column(section(products, 'Parts')),
                       {part['kind'] for part in data('parts/*.json') if 'kind' in part})
    yield from compare('products.md, cluster files', set(re.findall(r'"product": "([\w-]+)"', products)),
                       {path.stem for path in ROOT.glob('resources/products/*.json')})
    yield from compare('metrics.md', column(section(page('metrics.md'), 'Metrics')),
                       {'rollcall_' + name for name in
                        in_sources(r'out\.add\w*\(\s*"(\w+)"', 'app/history/prometheus/OpenMetrics.cpp')})
    variable = r'(?:qEnvironmentVariable\w*|getenv)\("(ROLLCALL_\w+)"'
    yield from compare('commands.md, variables',
                       {name for name in column(section(page('commands.md'), 'Environment variables'))
                        if name.startswith('ROLLCALL_')},
                       in_sources(variable, 'app/**/*.cpp') | in_sources(variable, 'ui/**/*.cpp'))
    yield from compare('report.md, facts of a site', spans(re.search('The facts of a site.*', page('report.md'))[0]),
                       in_sources(r'add\((?:node|\{\}), "(\w+)"', 'app/guide/plan/Site.cpp'))
