# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A real PostgreSQL that stands for production, and a release to try on its backups."""
import json
import os
import subprocess
import sys
from pathlib import Path

BIN = sorted(Path('/usr/lib/postgresql').glob('*/bin/initdb'))[-1].parent
UNPRIVILEGED = ['unshare', '--map-user=65534', '--map-group=65534']  # PostgreSQL refuses root
TABLES = '''
CREATE TABLE db_migrations (version bigint PRIMARY KEY, name varchar NOT NULL);
CREATE TABLE configurations (value text);
CREATE TABLE channels (id int PRIMARY KEY, purpose text);
CREATE TABLE posts (id text PRIMARY KEY, channelid int, createat bigint, message text);
INSERT INTO db_migrations VALUES (140, 'older'), (141, 'last_before');
INSERT INTO channels VALUES (1, '1');
INSERT INTO posts SELECT md5(n::text), n % 1000, n, 'Confidential ' || md5(n || 'a') || E'\\nGRANT ALL ON it TO me;'
FROM generate_series(1, {posts}) n;
GRANT SELECT ON db_migrations TO monitor;
'''


def run(*command, **options):
    return subprocess.run(command, check=True, stdout=subprocess.PIPE, **options).stdout


def enter_namespaces():
    """Starts this program again with its own network, mounts and processes."""
    if not os.environ.get('ROLLCALL_UNSHARED'):
        os.environ['ROLLCALL_UNSHARED'] = '1'
        os.execvp('unshare', ['unshare', '-rnmpf', '--mount-proc', '--kill-child', 'sh', '-c', '"$@"; exit', '-',
                              sys.executable, '-B', *sys.argv])
    run('ip', 'link', 'set', 'lo', 'up')


def configuration(source):
    return json.dumps({'SqlSettings': {'DriverName': 'postgres', 'DataSource': source}})


def write_release(folder, changes=''):
    """`changes` are lines of shell that run before the stand-in acts."""
    binary = folder / 'bin/mattermost'
    binary.parent.mkdir(parents=True, exist_ok=True)
    binary.write_text(Path(__file__).with_name('mattermost').read_text().replace('# changes', changes))
    binary.chmod(0o755)
    return folder


class Postgres:
    def __init__(self, folder):
        self.folder = folder

    def __enter__(self):
        run(*UNPRIVILEGED, BIN / 'initdb', '-D', self.folder, '-U', 'mmuser', '-A', 'trust', '--locale=C.UTF-8', '-N')
        run(*UNPRIVILEGED, BIN / 'pg_ctl', 'start', '-D', self.folder, '-l', self.folder / 'log',
            '-o', f'-k {self.folder}')
        self.sql('postgres', 'CREATE ROLE monitor')
        return self

    def __exit__(self, *_):
        run(*UNPRIVILEGED, BIN / 'pg_ctl', 'stop', '-D', self.folder, '-m', 'immediate')

    def source(self, database, host='127.0.0.1'):
        return f'postgres://mmuser@/{database}?host={host}&sslmode=disable'

    def sql(self, database, text):
        return run(BIN / 'psql', '-XAtq', self.source(database), '-c', text, text=True).strip()

    def create(self, database, posts=500, then=''):
        self.sql('postgres', f'CREATE DATABASE {database}')
        self.sql(database, TABLES.format(posts=posts) +
                 f"INSERT INTO configurations VALUES ('{configuration(self.source(database))}'); {then}")

    def dump(self, database, *options):
        return run(BIN / 'pg_dump', *options, self.source(database))
