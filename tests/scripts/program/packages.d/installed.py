# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Follows the help pages in a clean Debian, as an ordinary user with sudo."""
import contextlib
import json
import re
import sys
import tempfile
import unittest
from pathlib import Path

from machine import Machine, bootstrap, fetch
from support import DEB, PACKAGES, SOURCE, help_commands, run, running, wait_for

CLUSTERS = '.config/rollcall/clusters'
SETTINGS = '.config/rollcall/rollcall.conf'
UNIT = 'rollcall-record@production'
not_followed = set(help_commands())


class Installed(unittest.TestCase):
    maxDiff = None

    @classmethod
    def setUpClass(cls):
        cls.folder = Path(cls.enterClassContext(tempfile.TemporaryDirectory(prefix='rollcall-', dir='/var/tmp')))
        bootstrap(cls.folder / 'base')
        cls.display = cls.enterClassContext(running('Xvfb', '-displayfd', '1', '-noreset', '-extension', 'MIT-SHM')
                                            ).stdout.readline().strip()

    def setUp(self):
        root = self.folder / self.id().split('_')[-1]
        self.machine = self.enterContext(Machine(self.folder / 'base', root, self.display))
        self.machine.boot()
        self.machine.run('sudo systemctl start user@1000')  # as logging in does
        self.assertNotIn('libqt', self.machine.run('dpkg-query -W'))

    def follow(self, heading, **options):
        not_followed.discard(heading)
        return self.machine.run(help_commands()[heading], **options)

    @contextlib.contextmanager
    def window(self, command, title):
        """Yields the files that the window's process has mapped."""
        def xdotool(*arguments):
            return run('env', f'DISPLAY=:{self.display}', 'xdotool', 'search', '--onlyvisible', '--classname',
                       '^rollcall$', *arguments, statuses=(0, 1))
        self.machine.start(f'{command} >window.log 2>&1')
        wait_for(title, lambda: xdotool('getwindowname', '%@') + '\n' + self.machine.run('cat window.log'))
        pid = xdotool('getwindowpid')
        yield set(re.findall(r'/\S+', self.machine.run(f'sudo cat /proc/{pid}/maps')))
        self.machine.run(f'kill {pid}; timeout 60 tail --pid={pid} -f /dev/null; rm window.log')

    def serve_cluster(self, program='rollcall'):
        """A cluster with a crashed node, whose token needs an agreement."""
        machine = self.machine
        machine.start(f'{program} demo --fault node-crash:node2 >/tmp/demo.json')
        cluster = json.loads(machine.wait_for(r'\n}$', 'cat /tmp/demo.json'))
        self.token = machine.run(f'cat {cluster["token"]["file"]}')
        machine.write(f'{CLUSTERS}/production.env', f'TOKEN={self.token}\n')
        machine.write(f'{CLUSTERS}/production.json', json.dumps(cluster | {'token': {'env': 'TOKEN'}}))
        del cluster['token']
        machine.write(f'{CLUSTERS}/open.json', json.dumps(cluster))
        return cluster

    def verdict_of_service(self, pattern='(?i)critical|warning'):
        invocation = self.machine.wait_for('^[0-9a-f]{32}$', f'systemctl --user show {UNIT} -P InvocationID')
        return self.machine.wait_for(pattern, f'journalctl -o cat _SYSTEMD_INVOCATION_ID={invocation}')

    def check_service(self):
        machine = self.machine
        machine.run(f'systemctl --user start {UNIT}')
        self.assertIn('rollcall trust', self.verdict_of_service())
        self.follow('Set it up by hand')
        self.assertNotRegex(self.verdict_of_service(), 'rollcall trust|TOKEN')
        machine.run(f'systemctl --user kill -s KILL {UNIT}')
        machine.wait_for('^1$', f'systemctl --user show {UNIT} -P NRestarts')
        self.assertIn('node2', self.verdict_of_service())
        machine.close()
        machine.boot()  # nobody logs in, and the cluster is gone
        self.verdict_of_service('node1, node2 and node3 are down')
        story = self.follow('See what happened', statuses=(1, 2))
        self.assertRegex(story, r'rollcall\[\d+\]: .*node2 is down')
        self.assertRegex(re.sub(r'.*\[\d+\]: .*', '', story), 'node2 is down(?!.*asked again)')
        self.assertNotIn(self.token, story)
        self.follow('Stop')
        self.assertEqual(machine.run(f'systemctl --user show {UNIT} -P ActiveState'), 'inactive')
        self.assertEqual(machine.run('stat -L -c %a .local/share/rollcall/recordings/*'), '600')

    def check_file_types(self):
        for kind in 'cluster+json', 'recording':
            self.assertIn('rollcall.desktop', self.machine.run(f'gio mime application/x-rollcall-{kind}'))

    def check_no_trace(self):
        self.machine.run(f'test -s {SETTINGS}; rm rollcall[-_]*')
        self.follow('Delete your data')
        self.assertEqual(self.machine.run('sudo find / -xdev -iname "*rollcall*"'), '')
        self.assertEqual(self.machine.run('sudo grep -rli rollcall /etc /usr/share /home /var/lib/dpkg/status',
                                          statuses=(0, 1)), '')

    def test_package(self):
        machine = self.machine
        packages = machine.run('dpkg-query -W').splitlines()
        # No version has been released yet, so the older package holds the same program.
        run('cpack', '--config', SOURCE / 'build/release/CPackConfig.cmake', '-R', '0.0.1', '-B', self.folder / 'older')
        older, = self.folder.glob('older/*.deb')
        machine.give(older)
        fetch(machine.root, 'install', '--download-only', f'/home/ann/{older.name}')
        self.follow('Install or upgrade the package')
        self.assertEqual(machine.run('dpkg-query -W rollcall').split()[1], '0.0.1')
        self.check_file_types()
        self.serve_cluster()
        machine.write(SETTINGS, '[look]\nlanguage=de\n')
        menu = 'gio launch /usr/share/applications/rollcall.desktop'
        with self.window(f'{menu} {CLUSTERS}/open.json', '1 kritisch') as mapped:
            self.assertLessEqual({'libqsqlite.so', 'qtbase_de.qm'}, {Path(file).name for file in mapped})

        sums = 'find .config/rollcall .local/share/rollcall -type f -exec sha256sum {} +'
        data = machine.run(sums)
        self.assertIn('/history/', data)
        machine.run(f'rm {older.name}')
        machine.give(DEB)
        self.follow('Install or upgrade the package')
        self.assertEqual(machine.run('dpkg-query -W rollcall').split(), machine.run('rollcall --version').split())
        self.assertEqual(machine.run(sums), data)
        with self.window(menu, '1 kritisch'):
            pass  # the same language and the same cluster

        self.check_service()
        self.follow('Remove the package')
        self.check_no_trace()
        self.assertCountEqual(machine.run('dpkg-query -W').splitlines(), packages)

    def test_archive(self):
        machine = self.machine
        archive, = PACKAGES.glob('*.tar.gz')
        machine.give(archive)
        for _ in 'install', 'upgrade':
            self.follow('Install or upgrade the archive')
        self.check_file_types()
        self.check_licences(machine.home / '.local/opt/rollcall')
        machine.run(f'mkdir "/tmp/another place"; tar -xf {archive.name} -C "/tmp/another place"')
        cluster = self.serve_cluster('"/tmp/another place/rollcall/bin/rollcall"')
        machine.write(SETTINGS, '[look]\nlanguage=de\n')
        with self.window(f'gio launch .local/share/applications/rollcall.desktop {CLUSTERS}/open.json', '1 kritisch') as mapped:
            self.assertLessEqual({'libqsqlite.so', 'qtbase_de.qm'}, {Path(file).name for file in mapped})
            self.assertEqual([file for file in mapped if file.startswith('/usr/') and '.so' in file and
                              not re.search(r'/(ld-linux.*|lib(c|m|resolv|gcc_s|stdc\+\+))\.so', file)], [])
        self.check_children(cluster)
        self.check_roots()
        self.check_service()
        self.follow('Remove the archive')
        self.machine.run('rm jump.json')
        self.check_no_trace()

    def check_licences(self, prefix):
        licences = dict(re.findall(r'^(\S+)\t(\S+)\t', (prefix / 'licences/README').read_text(), re.M))
        for file in prefix / 'lib/libQt6Core.so.6', *prefix.rglob('*.so*'):
            name = licences[str(file.resolve().relative_to(prefix))]
            self.assertIn(b'copyright', (prefix / 'licences' / name).read_bytes().lower())

    def check_children(self, cluster):
        """The real ssh, behind a script that notes its environment and has the loader name its libraries."""
        machine = self.machine
        fetch(machine.root, 'install', 'openssh-client')
        machine.write('.local/bin/ssh', '#!/bin/sh\nenv >/tmp/ssh.env\n'
                      'LD_DEBUG=libs LD_DEBUG_OUTPUT=/tmp/ssh.libs exec /usr/bin/ssh "$@"\n', '700')
        machine.write('jump.json', json.dumps(cluster | {'jumpHost': '127.0.0.1'}))
        machine.run('rollcall check jump.json --trust --no-retry', statuses=(2, 3))
        seen = machine.run('cat /tmp/ssh.*')
        self.assertRegex(seen, r'calling init: (/usr)?/lib/\S+/libcrypto')
        self.assertNotIn('opt/rollcall', seen)

    def check_roots(self):
        """Replaces Debian's places for CA certificates with those of other distributions."""
        machine = self.machine
        machine.run('openssl req -x509 -days 365 -newkey rsa:2048 -nodes -subj /CN=test -addext subjectAltName=IP:127.0.0.1 '
                    '-keyout key.pem -out root.pem; sudo rm -r /usr/lib/ssl /etc/ssl/certs')
        machine.start('openssl s_server -www -accept 127.0.0.1:8443 -key key.pem -cert root.pem')
        machine.wait_for('^up$', ': </dev/tcp/127.0.0.1/8443; echo up')
        machine.write('tls.json', json.dumps({'schema': 1, 'name': 'tls', 'product': 'generic',
                                              'nodes': [{'name': 'a', 'url': 'https://127.0.0.1:8443'}]}))
        check = 'rollcall check tls.json --no-retry'
        self.assertIn('certificate', machine.run(check, statuses=(2, 3)))
        for place in ('/etc/ssl/certs/ca-certificates.crt', '/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem',
                      '/etc/ssl/ca-bundle.pem'):
            machine.run(f'sudo install -D root.pem {place}; {check}')
            for variable in 'SSL_CERT_FILE', 'SSL_CERT_DIR':
                self.assertIn('certificate', machine.run(f'{variable}=/nowhere {check}', statuses=(2, 3)))
            machine.run(f'sudo rm {place}')


if not unittest.main(exit=False).result.wasSuccessful():
    sys.exit(1)
if not_followed:
    sys.exit(f'No test ran the commands under: {", ".join(sorted(not_followed))}')
