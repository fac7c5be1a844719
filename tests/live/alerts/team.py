# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""team.py PROGRAM: two windows and a recorder, joined by a real sshd, alert one webhook about the built-in cluster."""
import json
import os
import subprocess
import sys
import tempfile
import threading
import time
import unittest
from http.server import BaseHTTPRequestHandler
from pathlib import Path
from socketserver import TCPServer

from support.patience import patient_cluster

PROGRAM = os.path.abspath(sys.argv.pop(1))


class Hook(BaseHTTPRequestHandler):
    def do_POST(self):
        self.server.got.append(json.loads(self.rfile.read(int(self.headers['Content-Length']))))
        self.send_response(200)
        self.end_headers()

    def log_message(self, *_):
        pass


class Site(unittest.TestCase):
    """The homes `first` and `second` have the recorder `there`."""

    def setUp(self):
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.hook = self.enterContext(TCPServer(('127.0.0.1', 0), Hook))
        self.hook.got = []
        threading.Thread(target=self.hook.serve_forever, daemon=True).start()
        self.addCleanup(self.hook.shutdown)
        self.offer_ssh()
        self.demo = self.start('demo', 'demo', '--nodes', '4', stdout=subprocess.PIPE)
        url = self.write('hook', f'http://127.0.0.1:{self.hook.server_address[1]}/hooks/k3yOfTheHook9431')
        url.chmod(0o600)
        # On a busy machine, latency may raise a warning at any time.
        cluster = patient_cluster(self.demo.stdout, notify=[
            {'kind': 'webhook', 'url': {'file': str(url)}, 'minSeverity': 'critical'}])
        for home in 'there', 'first', 'second':
            self.write(f'{home}/.config/rollcall/clusters/chat.json', json.dumps(cluster))
            self.ask(home, 'trust', 'chat')
            cluster['recorder'] = {'ssh': 'monitor', 'cluster': 'chat'}

    def offer_ssh(self):
        root = self.root
        Path('/run/sshd').mkdir(exist_ok=True)
        subprocess.run(['ssh-keygen', '-q', '-t', 'ed25519', '-N', '', '-f', root / 'key'], check=True)
        self.write('known', 'monitor ' + (root / 'key.pub').read_text())
        self.write('sshd.conf', f'HostKey {root}/key\nAuthorizedKeysFile {root}/key.pub\nStrictModes no\n'
                   f'ForceCommand echo Welcome; HOME={root}/there PATH=/nonexistent /bin/sh\n')
        self.write('bin/ssh', f'#!/bin/sh\nexec /usr/bin/ssh -F none -i {root}/key -o UserKnownHostsFile={root}/known '
                   f'-o "ProxyCommand=/usr/sbin/sshd -i -f {root}/sshd.conf" "$@"\n')
        self.install(f'exec {PROGRAM} "$@"')

    def install(self, script):
        self.write('there/.local/bin/rollcall', f'#!/bin/sh\n{script}\n')

    def write(self, name, text):
        path = self.root / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.touch(0o700)
        path.write_text(text)
        return path

    def start(self, home, *arguments, stdout=None):
        variables = {'HOME': str(self.root / home), 'USER': home, 'QT_QPA_PLATFORM': 'offscreen',
                     'PATH': f'{self.root}/bin:{os.environ["PATH"]}'}
        log = self.enterContext(tempfile.NamedTemporaryFile())
        process = self.enterContext(subprocess.Popen([PROGRAM, *arguments], env=os.environ | variables, text=True,
                                                     stdin=subprocess.PIPE, stdout=stdout or log, stderr=log))
        self.addCleanup(process.terminate)
        process.text = Path(log.name).read_text
        return process

    def ask(self, home, *arguments, status=0):
        process = self.start(home, *arguments)
        self.assertEqual(process.wait(180), status, process.text())
        return process.text()

    def record(self):
        service = self.start('there', 'watch', 'chat', '--keep', '--page', self.root / 'page.html')
        self.until(lambda: list(self.root.glob('there/.local/share/rollcall/alerts/*/*.lock')), service)
        return service

    def open_windows(self):
        """Returns once both have heard from the recorder."""
        self.ask('there', 'maintenance', 'chat', '--for', '1h', '--node', 'db2', '--reason', 'a new disk')
        windows = []
        for home in 'first', 'second':
            windows.append(self.start(home, self.root / home / '.config/rollcall/clusters/chat.json'))
            self.until(lambda home=home: self.has_stored(home, 'alerts/*/silences.json', 'a new disk'), windows[-1])
        return windows

    def has_stored(self, home, pattern, text):
        return any(text in path.read_text() for path in self.root.glob(f'{home}/.local/share/rollcall/{pattern}'))

    def say(self, line):
        print(line, file=self.demo.stdin, flush=True)

    def events(self):
        return [' '.join([each['event'], *each['problem']['nodes']]) for each in self.hook.got
                if each['event'] != 'changed']

    def until(self, condition, process=None):
        deadline = time.monotonic() + 240
        while not condition():
            if time.monotonic() > deadline:
                self.fail(f'{self.events()} {process.text()[-3000:] if process else ""}')
            time.sleep(0.2)


class Team(Site):
    def test_a_guided_restart_is_silent_and_a_crash_during_it_is_told_once(self):
        service = self.record()
        self.open_windows()
        guide = self.start('first', 'guide', 'chat', 'restart', 'node1', '--follow', '--confirm-manual', '--soak', '1s')
        for step, deed in ('[1/', 'drain node1'), ('[2/', 'stop node1'):
            self.until(lambda step=step: step in guide.text(), guide)
            self.say(deed)
        self.until(lambda: self.has_stored('second', 'work/*.lease', 'Start'), guide)
        self.say('fault node-crash:node3')
        self.until(self.events, service)
        self.say('mend')
        self.say('start node1')
        self.until(lambda: '[4/' in guide.text(), guide)
        self.say('undrain node1')
        self.until(lambda: 'resolved node3' in self.events() and '[5/' in guide.text(), guide)
        self.assertEqual(self.events(), ['opened node3', 'resolved node3'])

    def test_the_windows_send_without_the_recorder(self):
        service = self.record()
        first, _ = self.open_windows()
        first.kill()
        service.kill()
        self.say('fault node-crash:node2')
        self.until(self.events)
        self.assertEqual(self.events(), ['opened node2'])

    def test_maintenance_from_a_script_holds_alerts_until_a_colleague_ends_it(self):
        service = self.record()
        self.ask('first', 'maintenance', 'chat', '--for', '30m', '--reason', 'new kernel', '--notice', 'Back at six')
        page = self.root / 'page.html'
        self.until(lambda: page.exists() and 'Back at six' in page.read_text(), service)
        self.assertNotIn('new kernel', page.read_text())
        self.say('fault node-crash:node2')
        self.until(lambda: 'node2 is down' in service.text(), service)
        self.assertRegex(self.ask('second', 'maintenance', 'chat'), r'RUNNING .* new kernel \(first@')
        ended, = json.loads(self.ask('second', 'maintenance', 'chat', '--end', '--json'))['maintenance']
        self.until(self.events, service)
        self.assertGreaterEqual(self.hook.got[0]['at'][:19], ended['to'][:19])
        self.assertIn('No maintenance', self.ask('first', 'maintenance', 'chat'))

    def test_a_script_ends_only_its_own_maintenance_of_that_node(self):
        self.ask('first', 'maintenance', 'chat', '--for', '1h', '--node', 'node1', '--node', 'node2')
        self.ask('second', 'maintenance', 'chat', '--for', '1h', '--node', 'node1')
        self.ask('first', 'maintenance', 'chat', '--end', '--node', 'node1')
        left = json.loads(self.ask('there', 'maintenance', 'chat', '--json'))['maintenance']
        self.assertEqual([(each['by'].split('@')[0], each['targets']) for each in left],
                         [('second', ['node1']), ('first', ['node2'])])

    def test_a_second_procedure_and_an_untold_recorder_are_warned_of_first(self):
        def opening_of(home):
            guide = self.start(home, 'guide', 'chat', 'restart', 'node1', '--follow')
            self.until(lambda: '[1/' in guide.text(), guide)
            return guide, guide.text().split('[1/')[0]

        first, _ = opening_of('first')
        self.until(lambda: self.has_stored('there', 'work/*.lease', 'Take'))
        self.assertRegex(opening_of('second')[1], 'first@.* has begun .* is at “Take node1 out of the proxy”')
        first.communicate('abort\n', 180)
        self.assertFalse(self.has_stored('there', 'work/*.lease', 'first@'))

        self.install('echo "rollcall: unknown command, and no such file" >&2; exit 3')
        self.assertRegex(opening_of('first')[1], 'do not reach the recorder monitor.*too old')
        self.assertIn('too old', self.ask('first', 'maintenance', 'chat', '--for', '5m', status=1))
        self.install(f'exec {PROGRAM} "$@"')
        self.ask('first', 'maintenance', 'chat')
        self.assertIn('RUNNING', self.ask('there', 'maintenance', 'chat'))


if __name__ == '__main__':
    unittest.main()
