#!/usr/bin/python3 -B
# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""figures.py PROGRAM [DUMP RELEASE]: a trial against the same commands by hand, and its memory against a small dump's.

DUMP is in the custom format, and RELEASE a folder. Without them: a million posts, and the stand-in for the binary."""
import os
import re
import shutil
import statistics
import subprocess
import sys
import tempfile
import time
from pathlib import Path

from production import BIN, Postgres, configuration, enter_namespaces, run, write_release


def by_hand(folder, dump, release):
    began = time.monotonic()
    with Postgres(folder / 'hand') as server:
        source = server.source('postgres', server.folder)
        (folder / 'hand.json').write_text(configuration(source))
        run(BIN / 'pg_restore', '-d', source, '--no-owner', '--no-privileges', '--exit-on-error', dump)
        server.sql('postgres', 'ANALYZE')
        first = server.sql('postgres', 'SELECT max(version) FROM db_migrations')
        how = {'cwd': folder, 'env': {}, 'stderr': subprocess.DEVNULL}
        run(release / 'bin/mattermost', 'db', 'migrate', '-c', folder / 'hand.json', **how)
        numbers = server.sql('postgres', f'SELECT version FROM db_migrations WHERE version > {first} ORDER BY 1 DESC')
        run(release / 'bin/mattermost', 'db', 'downgrade', ','.join(numbers.split()), '-c', folder / 'hand.json', **how)
    shutil.rmtree(server.folder)
    return time.monotonic() - began


def trial(folder, dump, release):
    """Its seconds, and the peak of Rollcall's own megabytes."""
    began = time.monotonic()
    peak = 0
    with subprocess.Popen([sys.argv[1], 'trial', dump, release, '--folder', folder, '--quiet']) as process:
        while process.poll() is None:
            status = Path(f'/proc/{process.pid}/status').read_text()
            peak = max([peak, *map(int, re.findall(r'VmHWM:\s*(\d+)', status))])
            time.sleep(0.05)
    assert process.returncode == 0
    return time.monotonic() - began, peak / 1000


def main():
    if len(sys.argv) not in (2, 4):
        return __doc__
    enter_namespaces()
    with tempfile.TemporaryDirectory() as top:
        folder = Path(top)
        stand_in = write_release(folder / 'mattermost')
        given = [Path(each).resolve() for each in sys.argv[2:]]
        with Postgres(folder / 'production') as server:
            for name, posts in [('small', 500)] + ([] if given else [('large', 1_000_000)]):
                server.create(name, posts)
                server.dump(name, '-Fc', '-f', folder / name)
        os.sync()
        large = given or [folder / 'large', stand_in]
        runs = [(by_hand(folder, *large), *trial(folder, *large)) for _ in range(3)]
        hand, seconds, memory = map(statistics.median, zip(*runs))
        _, least = trial(folder, folder / 'small', stand_in)
        figures = [('seconds, against the commands by hand', seconds, hand, 1.2),
                   ('megabytes, against a dump of 500 posts', memory, least, 1.1)]
    for name, own, other, bound in figures:
        verdict = 'ok' if own <= bound * other else 'MISSED'
        print(f'trial: {name}: {own:.1f} / {other:.1f} = {own / other:.2f}, at most {bound}: {verdict}')
    return int(any(own > bound * other for _, own, other, bound in figures))


sys.exit(main())
