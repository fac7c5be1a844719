# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""scenes.py PROGRAM [TEST...]: `rollcall trial` with real PostgreSQL and bubblewrap."""
import gzip
import json
import lzma
import os
import re
import signal
import subprocess
import sys
import tempfile
import time
import unittest
from pathlib import Path

from images import LAYOUTS, archive, image, program_layer
from production import Postgres, configuration, enter_namespaces, run, write_release

ENDLESS = "up[143]='SELECT pg_sleep(3600)'"


class Scene(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.release = write_release(self.folder / 'mattermost')
        self.environment = {**os.environ, 'XDG_CACHE_HOME': str(self.folder / 'cache')}

    def start(self, dump=None, *options, changes=None, **how):
        if changes:
            write_release(self.release, changes)
        if not isinstance(dump, Path):
            (self.folder / 'backup').write_bytes(server.dump('site', '-Fc') if dump is None else dump)
            dump = self.folder / 'backup'
        return subprocess.Popen([program, 'trial', dump, self.release, *options], env=self.environment, text=True,
                                stdout=subprocess.PIPE, stderr=subprocess.PIPE, **how)

    def copies(self):
        return list(self.folder.glob('cache/rollcall/.*'))

    def ended(self, process, status):
        out, errors = process.communicate(timeout=300)
        self.assertEqual(process.returncode, status, out + errors)
        self.assertNotIn('Confidential', out + errors)
        self.assertEqual(self.copies(), [])
        return errors if status == 3 else out

    def trial(self, status, dump=None, **how):
        return json.loads(self.ended(self.start(dump, '--json', **how), status))

    def refusal(self, *arguments, **how):
        return self.ended(self.start(*arguments, **how), 3)


class Results(Scene):
    def test_a_good_trial_from_a_tarball(self):
        write_release(self.release, "up[142]+='; SELECT pg_sleep(0.5)'")
        self.release = self.folder / 'release.tar.gz'
        run('tar', '-czf', self.release, '-C', self.folder, 'mattermost')
        text = self.ended(self.start(None, '-o', self.folder / 'result.json'), 0)
        self.assertRegex(text,
                         r'142 add_flags .* Reading and writing channels; writing posts\n143 index_posts .* No table')
        result = json.loads((self.folder / 'result.json').read_text())
        self.assertEqual([result[key] for key in ('release', 'restored', 'posts', 'from', 'reversible')],
                         ['11.7.13', True, 500, {'version': 141, 'name': 'last_before', 'count': 2}, True])
        self.assertEqual([(each['name'], each['sampled'], each['locks']) for each in result['migrations']], [
            ('add_flags', False, [{'table': 'channels', 'blocks': 'reads'}, {'table': 'posts', 'blocks': 'writes'}]),
            ('index_posts', True, []), ('unique_names', False, [])])
        self.assertGreaterEqual(result['migrations'][0]['seconds'], 0.5)

    def test_a_lock_outside_the_last_transaction_is_sampled(self):
        result = self.trial(0, changes="""down[143]='SELECT 1'; up[143]='BEGIN; LOCK posts; DO $$ BEGIN
            WHILE (SELECT count(DISTINCT name) FROM rollcall.held WHERE reads) < 2
            LOOP PERFORM pg_sleep(0.05); END LOOP;
            END $$; COMMIT'""")
        self.assertEqual([each['locks'] for each in result['migrations'][1:]],
                         [[{'table': 'posts', 'blocks': 'reads'}], []])

    def test_a_failure_names_the_migration_but_not_the_row(self):
        server.create('planted', then="""INSERT INTO channels VALUES (2, E'a" Confidential\\nConfidential')""")
        result = self.trial(2, server.dump('planted', '-Fc'))
        self.assertEqual([(each['version'], each['name'], each['ok']) for each in result['migrations'][1:]],
                         [(143, 'index_posts', True), (144, 'unique_names', False)])
        self.assertEqual(result['failure'], 'invalid input syntax for type integer: «hidden»')
        self.assertIsNone(result['reversible'])

    def test_an_error_that_a_function_raises_is_hidden_whole(self):
        result = self.trial(2, changes="""up[143]="DO \\$\\$ BEGIN
            RAISE EXCEPTION 'cannot convert %', 'Confi' || 'dential'; END \\$\\$" """)
        self.assertRegex(result['failure'], '«hidden», raised by PL/pgSQL function inline_code_block line 2')

    def test_a_way_back_that_does_not_work(self):
        result = self.trial(1, changes='down[143]=')
        self.assertEqual((result['reversible'], result['differences']),
                         (False, ['migration index_posts', 'index by_time']))
        result = self.trial(1, changes="down[143]='DROP INDEX other'")
        self.assertEqual((result['reversible'], result['undoFailure']), (False, 'index "other" does not exist'))
        self.assertIsNone(self.trial(1, changes='version=7.8.0')['reversible'])

    def test_each_format(self):
        server.create('elsewhere', then='ALTER SCHEMA public RENAME TO chat')
        server.dump('site', '-Fd', '-f', self.folder / 'directory')
        for name, dump in {'directory': self.folder / 'directory',
                           'tar, xz': lzma.compress(server.dump('site', '-Ft', '-n', 'public')),
                           'plain, gzip, own schema': gzip.compress(server.dump('elsewhere', '--clean')),
                           'inserts': server.dump('site', '--create', '--clean', '--rows-per-insert=100'),
                           'PowerShell': server.dump('site').decode().replace('\n', '\r\n').encode('utf-16')}.items():
            with self.subTest(name):
                self.assertEqual(self.trial(0, dump)['posts'], 500)

    def test_half_a_dump(self):
        custom, plain = server.dump('site', '-Fc'), server.dump('site')
        for dump, words in [(custom[:len(custom) // 2], 'end of file'), (gzip.compress(plain)[:-4], 'end of file'),
                            (plain[:plain.index(b'\n', len(plain) // 2) + 1], 'the file ends before')]:
            result = self.trial(2, dump)
            self.assertEqual((result['restored'], result['migrations']), (False, []))
            self.assertIn(words, result['failure'])

    def test_a_copy_that_differs_from_the_server_warns(self):
        dump = re.sub(rb'database version \d+\.\d+', b'database version 13.4',
                      server.dump('site', '--create', '--exclude-table-data=posts'))
        self.assertRegex(self.ended(self.start(dump.replace(b'C.UTF-8', b'xx_XX.UTF-8')), 1),
                         r'holds no posts.*\n.*comes from 13\.4\.\nThe locale xx_XX')


class Images(Scene):
    def setUp(self):
        super().setUp()
        self.base = archive({'etc/passwd': b'', 'opt/mattermost/bin/mattermost': b'another'})
        self.old, self.new = program_layer('version=10.11.0'), program_layer()
        self.release = self.folder / 'image.tar'

    def test_the_topmost_program_of_each_layout(self):
        for layout in LAYOUTS:
            with self.subTest(layout):
                self.release.write_bytes(image(layout, [self.base, self.old, self.new, self.base, archive({})]))
                self.assertEqual(self.trial(0)['release'], '11.7.13')

    def test_a_compressed_file_whose_top_layer_is_a_link(self):
        new = program_layer(folder='./')
        self.release.write_bytes(gzip.compress(image('classic', [new, self.old, new])))
        self.assertEqual(self.trial(0)['release'], '11.7.13')

    def test_a_backup_folder(self):
        self.release.write_bytes(image('docker 25', [self.new]))
        (self.folder / 'saved').mkdir()
        server.dump('site', '-Fc', '-f', self.folder / 'saved/database.dump')
        self.assertEqual(self.trial(0, self.folder / 'saved')['posts'], 500)

    def test_refusals(self):
        whole = image('containerd', [self.base, self.new])
        foreign = bytearray(Path('/bin/true').read_bytes())
        foreign[18] = 22  # s390
        for name, content, words in [
                ('cut', whole[:whole.index(b'\x1f\x8b') + 20], 'incomplete'),
                ('cut between files', whole[:whole.index(b'index.json')], 'incomplete'),
                ('cut gzip', gzip.compress(image('classic', [self.base, self.new]))[:-30], 'incomplete'),
                ('cut layer', image('docker 25', [self.old, self.new[:1500]]), 'damaged'),
                ('cut gzip layer', image('docker 25', [self.old, gzip.compress(self.base)[:-4]]), 'damaged'),
                ('missing layer', image('containerd', [self.old, self.new], omit=1), 'incomplete'),
                ('no program', image('podman', [self.base]), 'no /mattermost/bin/mattermost'),
                ('a link', image('podman', [self.old, archive({'mattermost/bin/mattermost': 'x'})]), 'has no /matter'),
                ('several', image('classic', [self.old], [self.new]), 'several images'),
                ('several, OCI', image('oci archive', [self.old], [self.new]), 'several images'),
                ('s390', image('docker 25', [archive({'mattermost/bin/mattermost': foreign})]), 'another kind')]:
            with self.subTest(name):
                self.release.write_bytes(content)
                self.assertIn(words, self.refusal())

    def test_zstd_is_not_installed(self):
        self.release.write_bytes(image('containerd, zstd', [self.new]))
        run('mount', '--bind', '/dev/null', '/usr/bin/zstd')  # in this test's own namespace
        self.addCleanup(run, 'umount', '/usr/bin/zstd')
        self.assertIn('install the package zstd', self.refusal())


class Refusals(Scene):
    def test_other_backups(self):
        plain = server.dump('site')
        for dump, words in [(gzip.compress(b'-- MySQL dump 10.13  Distrib 8.0.36\n'), 'This is a MySQL dump'),
                            (b'--\n-- PostgreSQL database cluster dump\n', 'a whole server'),
                            (b'', 'not a file or folder that pg_dump wrote'),
                            (re.sub(rb'pg_dump version \d+', b'pg_dump version 99', plain), 'package postgresql-99'),
                            (plain + b'CREATE EXTENSION pg_absent;\n', 'extension pg_absent'),
                            (server.dump('site', '--schema-only'), 'no data of Mattermost')]:
            self.assertIn(words, self.refusal(dump))

    def test_other_releases(self):
        self.assertIn('needs PostgreSQL 99', self.refusal(changes='''[ $1 = version ] || {
            echo 'Error: minimum Postgres version requirements not met. Found: 15.1, Wanted: 99.0' >&2; exit 1; }'''))
        self.assertIn('was killed', self.refusal(changes='[ $1 = version ] || kill -KILL $$'))
        binary = bytearray(Path('/bin/true').read_bytes())
        binary[18] = 22  # s390
        (self.release / 'bin/mattermost').write_bytes(binary)
        self.assertIn('another kind of computer', self.refusal())
        self.release = self.folder / 'backup'
        self.assertIn('no readable bin/mattermost', self.refusal())

    def test_missing_parts(self):
        self.assertIn('no initdb in', self.refusal(None, '--postgres', self.folder))
        limit = Path('/proc/sys/user/max_user_namespaces')  # of this test's own namespace
        self.addCleanup(limit.write_text, limit.read_text())
        limit.write_text('0')
        self.assertIn('none could be made', self.refusal())
        self.environment['PATH'] = str(self.folder)
        self.assertIn('Install the package bubblewrap', self.refusal())

    def test_the_result_does_not_replace_the_backup(self):
        self.assertIn('not the result of a trial', self.refusal(None, '-o', self.folder / 'backup'))

    def test_it_stops_before_the_disk_is_full(self):
        disk = self.folder / 'disk'
        disk.mkdir()
        run('mount', '-t', 'tmpfs', '-o', 'size=1100000000', 'none', disk)
        self.addCleanup(run, 'umount', disk)
        errors = self.refusal(None, '--folder', disk, changes=f'[ $1 = version ] || fallocate -l 100M large; {ENDLESS}')
        self.assertRegex(errors, f'(?s)Running the migrations.*less than 1 GB free in {disk}')
        self.assertEqual(list(disk.iterdir()), [])


class Isolation(Scene):
    def test_four_ways_to_migrate_production_by_mistake(self):
        binary = self.release / 'bin/mattermost'
        settings = self.release / 'config/config.json'
        settings.parent.mkdir()
        harmless = self.release / 'bin/config.json'
        harmless.write_text(configuration(server.source('nowhere')))
        for name in 'variable', 'stored', 'neighbour', 'version':
            with self.subTest(name):
                server.create(name)
                source = server.source(name)
                settings.write_text(configuration(source))
                variables = {'mm_sqlsettings_datasource': source} if name == 'variable' else {}
                self.environment.update(variables, MM_CONFIG=str(settings), PGHOST='127.0.0.1', PGDATABASE=name)
                before = server.dump(name, '--restrict-key=same')
                self.assertEqual(len(self.trial(0, before, cwd=binary.parent)['migrations']), 3)
                self.assertEqual(server.dump(name, '--restrict-key=same'), before)

                # By hand, the same set-up does the damage.
                server.sql('postgres', f'CREATE DATABASE {name}_copy TEMPLATE {name}')
                given = {'variable': harmless, 'stored': server.source(f'{name}_copy'), 'neighbour': 'config.json'}
                run(binary, 'db', 'migrate' if name in given else 'version', '-c', given.get(name, settings),
                    cwd=binary.parent, env=variables, stderr=subprocess.DEVNULL)
                self.assertEqual(server.sql(name, 'SELECT max(version) FROM db_migrations'), '144')

    def test_a_release_that_knows_the_address_cannot_connect(self):
        for host, words in ('127.0.0.1', 'connection to server at'), (server.folder, 'connection to server on socket'):
            result = self.trial(2, changes=f"MM_SQLSETTINGS_DATASOURCE='{server.source('site', host)}'")
            self.assertIn(words, result['failure'])
        self.assertEqual(server.sql('site', 'SELECT max(version) FROM db_migrations'), '141')

    def test_nothing_is_inherited(self):
        self.environment['PLANTED'] = 'yes'
        with open(self.folder / 'planted', 'w') as file:
            self.trial(0, pass_fds=[file.fileno()], changes=f'''
                if grep -qs PLANTED /proc/*/environ || ls -l /proc/*/fd | grep -q planted; then exit 1; fi
                for path in {self.folder} {Path.home()} /run /var /usr/local; do [ ! -e $path ] || exit 1; done
                [[ ! -w /dump && ! -w /release && ! -w /usr/bin ]] || exit 1''')

    def migrating(self):
        process = self.start(changes=ENDLESS)
        self.addCleanup(process.kill)
        self.assertIn('Running the migrations\n', process.stderr)
        self.assertEqual([each.stat().st_mode & 0o777 for each in self.copies()], [0o700])
        return process

    def test_ctrl_c_removes_the_copy(self):
        process = self.migrating()
        process.send_signal(signal.SIGINT)
        self.assertIn('its copy was removed', self.ended(process, 3))

    def test_a_kill_leaves_no_copy(self):
        with self.migrating() as process:
            process.kill()
        copy, = self.copies()
        deadline = time.monotonic() + 120
        while any(copy.iterdir()):
            self.assertLess(time.monotonic(), deadline)
            time.sleep(0.05)
        (copy / 'data').write_text('what a power failure leaves')
        self.refusal(b'')


enter_namespaces()
program = os.path.abspath(sys.argv.pop(1))
with tempfile.TemporaryDirectory() as top, Postgres(Path(top) / 'data') as server:
    server.create('site')
    unittest.main()
