# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The Debian package, unpacked but not installed."""
import os
import re
import shlex
import shutil
import signal
import tempfile
import unittest
from pathlib import Path

from support import DEB, SOURCE, help_commands, run, running


class Contents(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.home = Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        run('dpkg-deb', '-x', DEB, cls.home)
        cls.share = cls.home / 'usr/share'
        cls.unit = cls.home / 'usr/lib/systemd/user/rollcall-record@.service'
        os.chdir(cls.home)
        os.environ.clear()
        os.environ.update(HOME=str(cls.home), XDG_RUNTIME_DIR=str(cls.home), LANG='C.UTF-8',
                          PATH=f'{cls.home}/usr/bin:/usr/bin:/bin', XDG_DATA_DIRS=str(cls.share))
        # As dpkg's trigger does it: one database for the system's types and these.
        shutil.copy('/usr/share/mime/packages/freedesktop.org.xml', cls.share / 'mime/packages')
        run('env', 'PKGSYSTEM_ENABLE_FSYNC=0', 'update-mime-database', cls.share / 'mime')
        demo = cls.enterClassContext(running('rollcall', 'demo', '--quiet', '--fault', 'node-crash:node2'))
        cls.cluster = ''
        for line in demo.stdout:
            cls.cluster += line
            if line == '}\n':
                break
        cls.options = {name: re.findall(r'^ +(--?[a-z][a-z-]*)', run('rollcall', name, '--help'), re.M)
                       for name in re.findall(r'rollcall ([a-z]+)', run('rollcall', '--help'))}
        assert '--record' in cls.options['watch']

    def type_of(self, name, content):
        Path(name).write_bytes(content)
        return run('gio', 'info', '-a', 'standard::content-type', name).split()[-1]

    def complete(self, line):
        return run('bash', '-c', '''. /usr/share/bash-completion/bash_completion; __load_completion rollcall
            COMP_LINE="$*" COMP_WORDS=("$@") COMP_CWORD=$(($# - 1)); COMP_POINT=${#COMP_LINE}
            $(complete -p rollcall | cut -d' ' -f3); echo "${COMPREPLY[@]}"''', '-', *line.split(' ')).split()

    def test_size(self):
        installed = int(run('dpkg-deb', '-f', DEB, 'Installed-Size')) * 1024
        print(f'{DEB.stat().st_size / 1e6:.1f} MB, {installed / 1e6:.1f} MB installed', end=' ', flush=True)
        self.assertLess(DEB.stat().st_size, 15e6)

    def test_no_library_is_loaded_from_the_working_folder(self):
        for program in self.home / 'usr/bin/rollcall', SOURCE / 'build/release/rollcall':
            lists = re.findall(r'R(?:UN)?PATH.*\[(.*)\]', run('readelf', '--dynamic', program))
            self.assertEqual([path for each in lists for path in each.split(':') if not path.startswith('/')], [])

    def test_the_help_has_its_pictures(self):
        folder = self.share / 'doc/rollcall/help'
        links = [link for page in folder.glob('*.md') for link in re.findall(r'!\[.*\]\((.+)\)', page.read_text('utf-8'))]
        self.assertTrue(links)
        self.assertEqual([link for link in links if not (folder / link).is_file()], [])

    def test_alerts_and_dashboard_are_where_the_help_says(self):
        paths = re.findall(r'/usr/share/([\w/.]+)', (self.share / 'doc/rollcall/help/metrics.md').read_text())
        self.assertEqual([(self.share / path).is_file() for path in paths], [True, True])

    def test_lintian(self):
        self.assertNotIn('unused-override', run('lintian', '--display-info', '--fail-on', 'error,warning', DEB))

    def test_appstream(self):
        metainfo, = self.share.glob('metainfo/*')
        run('appstreamcli', 'validate', '--no-net', '--strict', metainfo)
        run('appstreamcli', 'validate-tree', '--no-net', self.home)  # together with the desktop entry

    def test_desktop_entry(self):
        name, = re.findall(r'setDesktopFileName\(u"(.*?)"', run('grep', '-rh', 'setDesktopFileName', SOURCE / 'app'))
        path = self.share / f'applications/{name}.desktop'
        self.assertEqual(run('desktop-file-validate', path), '')
        entry = dict(re.findall(r'^(\S+?)=(.*)', path.read_text('utf-8'), re.M))
        languages = {file.stem.split('_', 1)[1] for file in SOURCE.glob('translations/*.ts')} | {'de', 'es', 'fr', 'ja'}
        for language in languages - {'en'}:
            for key in 'GenericName', 'Comment', 'Keywords':
                self.assertIn(f'{key}[{language}]', entry)
        self.assertIn('48 x 48', run('file', self.share / f'icons/hicolor/48x48/apps/{entry["Icon"]}.png'))
        self.assertCountEqual(entry['MimeType'].split(';')[:-1],
                              re.findall('.*rollcall.*', (self.share / 'mime/types').read_text()))

    def test_cluster_files_are_told_from_other_json(self):
        for name, content in ('a.json', self.cluster), ('a.rollcall.json', '{}'):
            self.assertEqual(self.type_of(name, content.encode()), 'application/x-rollcall-cluster+json', name)
        for other in (b'{"name": "a", "nodes": []}', (SOURCE / 'resources/upgrade/gitlab.json').read_bytes(),
                      run('rollcall', 'check', '--demo', '--json').encode()):
            self.assertEqual(self.type_of('other.json', other), 'application/json', other[:400])

    def test_manual_has_every_option(self):
        manual = run('man', '--warnings', '-l', self.share / 'man/man1/rollcall.1.gz')
        self.assertNotIn('troff:', manual)
        parts = re.split(r'^(?:   )?(\w+)$', manual, flags=re.M)
        sections = dict(zip(parts[1::2], parts[2::2]))
        for command, options in self.options.items():
            for option in options:
                self.assertRegex(sections[command] + sections['OPTIONS'], rf'\n +{option}\s')

    def test_completion_has_every_option(self):
        for command, options in self.options.items():
            self.assertIn(command, self.complete(f'rollcall {command[:2]}'))
            self.assertCountEqual(self.complete(f'rollcall {command} -'), options)
        self.assertEqual(self.complete('rollcall --dem'), ['--demo'])
        Path('night').touch()
        self.assertEqual(self.complete('rollcall watch --record ni'), ['night'])
        self.assertEqual(self.complete('rollcall replay ni'), ['night'])
        self.assertEqual(self.complete('rollcall watch --timeout ni'), [])

    def test_unit_is_valid(self):
        copy = self.home / self.unit.name
        copy.write_text(self.unit.read_text().replace('ExecStart=', f'ExecStart={self.home}/usr/bin/'))
        self.assertEqual(run('systemd-analyze', '--user', 'verify', copy), '')

    def test_command_line_of_the_unit_records(self):
        signal.signal(signal.SIGALRM, lambda *_: self.fail('the recorder hangs'))
        signal.alarm(120)
        self.addCleanup(signal.alarm, 0)
        text = self.unit.read_text().replace('%E', '%h/.config').replace('%h', str(self.home)).replace('%i', 'production')
        unit = {key: shlex.split(value) for key, value in re.findall(r'^(\w+)=(.*)', text, re.M)}
        os.makedirs('.config/rollcall/clusters', 0o700)
        Path('.config/rollcall/clusters/production.json').write_text(self.cluster)
        run('bash', '-ec', help_commands()['Set it up by hand'].strip().splitlines()[0])  # the rest needs systemd
        run(*unit['ExecStartPre'])
        with running(*unit['ExecStart']) as recorder:
            self.assertTrue(any('node2 is down' in line for line in recorder.stdout))
        self.assertIn(str(recorder.returncode), unit['SuccessExitStatus'])
        recording = Path(unit['ExecStart'][-1])
        self.assertIn('node2 is down', run('rollcall', 'replay', recording, statuses=(1, 2)))
        for name in 'a.recording', 'renamed':
            self.assertEqual(self.type_of(name, recording.read_bytes()), 'application/x-rollcall-recording')


unittest.main()
