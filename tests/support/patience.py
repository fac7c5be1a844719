# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The cluster file for a scene that is not about time: on a busy machine, healthy nodes take seconds to answer."""
import itertools
import json
from pathlib import Path

PATIENCE = json.loads((Path(__file__).resolve().parents[1] / 'data/cluster/patience.json').read_text())


def changed(cluster, **settings):
    """The cluster file with these settings. It keeps the rules that they do not name."""
    return cluster | settings | {'rules': cluster.get('rules', {}) | settings.get('rules', {})}


def patient_cluster(lines, **settings):
    """Reads the cluster file from the output of `rollcall demo`, which stays open."""
    printed = json.loads(''.join(itertools.takewhile('}\n'.__ne__, lines)) + '}')
    return changed(changed(printed, **PATIENCE), **settings)
