# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""scenes.py PROGRAM: alerts about the built-in cluster, to HTTP and SMTP servers on loopback and through apprise."""
import email
import email.policy
import json
import os
import socket
import ssl
import subprocess
import sys
import tempfile
import termios
import threading
import time
import unittest
from collections import defaultdict
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from socketserver import TCPServer

from aiosmtpd.controller import Controller
from aiosmtpd.smtp import AuthResult

from support.patience import patient_cluster

PROGRAM = os.path.abspath(sys.argv.pop(1))
KEY = 'k3yOfTheHook9431'
KINDS = ('chat', 'webhook', 'email', 'apprise', 'pagerduty')


class Hook(BaseHTTPRequestHandler):
    def do_POST(self):
        body = self.rfile.read(int(self.headers.get('Content-Length', 0)))
        self.server.got[self.path.split('/')[1]].append(json.loads(body or '{}'))
        self.send_response(self.server.status)
        self.send_header('Location', '/elsewhere')
        self.end_headers()
        self.wfile.write(f'this is {self.path}'.encode())

    do_GET = do_POST

    def log_message(self, *_):
        pass


class HookServer(HTTPServer):
    server_bind = TCPServer.server_bind  # without a name look-up
    status = 200


class User:
    """A home with a cluster file that has every kind of channel, and their receivers."""

    def __init__(self, test, cluster, scheme='smtp'):
        self.test, self.scheme = test, scheme
        self.home = Path(test.enterContext(tempfile.TemporaryDirectory()))
        self.got = defaultdict(list)
        self.logins = []
        self.refusal = None
        self.http = test.enterContext(HookServer(('127.0.0.1', 0), Hook, bind_and_activate=False))
        self.http.server_bind()
        self.http.got = self.got
        self.reserved = test.enterContext(socket.socket())
        self.reserved.bind(('127.0.0.1', 0))
        self.port = self.reserved.getsockname()[1]
        subprocess.run('openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout key -out ca '
                       '-subj /CN=mail -addext subjectAltName=IP:127.0.0.1'.split(), cwd=self.home, check=True,
                       capture_output=True)
        self.mail = {'kind': 'email', 'url': f'{scheme}://127.0.0.1:{self.port}', 'from': 'rollcall@example.com',
                     'to': ['ops@example.com'], 'tls': {'caFile': 'ca'},
                     'login': {'user': 'ops', 'password': self.secret('password', KEY)}}
        self.cluster = cluster | {
            'notify': [self.mail if kind == 'email' else {'kind': kind, 'url': self.url(kind)} for kind in KINDS],
            'heartbeat': {'url': self.url('heartbeat'), 'interval': '1s'}}
        self.cluster['notify'][-1] |= {'key': self.secret('key', KEY),
                                       'url': f'http://127.0.0.1:{self.http.server_address[1]}/pagerduty'}

    def secret(self, name, value):
        (self.home / f'{name}.secret').touch(0o600)
        (self.home / f'{name}.secret').write_text(value + '\n')
        return {'file': f'{name}.secret'}

    def url(self, kind):
        scheme = 'json' if kind == 'apprise' else 'http'
        return self.secret(kind, f'{scheme}://127.0.0.1:{self.http.server_address[1]}/{kind}/{KEY}')

    def listen(self, has_tls=True):
        self.http.server_activate()
        threading.Thread(target=self.http.serve_forever, daemon=True).start()
        self.test.addCleanup(self.http.shutdown)
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(self.home / 'ca', self.home / 'key')
        tls = {'tls_context': context, 'require_starttls': True} if self.scheme == 'smtp' else {'ssl_context': context}
        smtp = Controller(self, '127.0.0.1', self.port, server_hostname='mail', ready_timeout=60,
                          authenticator=self.log_in, auth_require_tls=False, **(tls if has_tls else {}))
        self.reserved.close()
        smtp.start()
        self.test.addCleanup(smtp.stop)
        return self

    def log_in(self, server, session, envelope, mechanism, data):
        self.logins.append(data)
        return AuthResult(success=data.password == KEY.encode(), handled=False, message=self.refusal)

    async def handle_RCPT(self, server, session, envelope, address, options):
        if address.startswith('gone@'):
            return '550 5.1.1 no such user'
        envelope.rcpt_tos.append(address)
        return '250 OK'

    async def handle_DATA(self, server, session, envelope):
        self.got['email'].append(email.message_from_bytes(envelope.content, policy=email.policy.strict))
        return '250 queued'

    def start(self, command, *options, out=subprocess.DEVNULL, within=()):
        (self.home / 'new').write_text(json.dumps(self.cluster))
        file = (self.home / 'new').replace(self.home / 'cluster.json')
        with open(self.home / 'errors', 'a') as errors:
            return self.test.spawn([command, file, *options], self.home, within, stdout=out, stderr=errors)

    def queues(self):
        return [path.read_text() for path in self.home.glob('.local/share/rollcall/alerts/*/*.json')]

    def errors(self):
        return (self.home / 'errors').read_text()

    def send_test(self, status, *options):
        process = self.start('notify', '--test', '--json', *options, out=subprocess.PIPE)
        text = process.communicate(timeout=120)[0]
        self.test.assertEqual(process.returncode, status, text + self.errors())
        self.test.assertNotIn(KEY, text + self.errors())
        return {row['kind']: row['answer'] for row in json.loads(text)['channels']}

    def events(self, kind):
        """Openings and closings; updates may come between them."""
        if kind == 'pagerduty':
            return ['resolved' if each['event_action'] == 'resolve' else 'opened' for each in self.got[kind]
                    if '(update)' not in str(each)]
        key = {'chat': 'text', 'webhook': 'event', 'email': 'Subject', 'apprise': 'title'}[kind]
        titles = [each[key].lower() for each in self.got[kind]]
        return ['resolved' if title.startswith('resolved') else 'opened' for title in titles
                if title != 'changed' and '(update)' not in title]

    def has(self, event):
        return all(event in self.events(kind) for kind in KINDS)


class Alerts(unittest.TestCase):
    UNASKED = {'schema': 1, 'name': 'Zürich 本番', 'nodes': [{'name': 'app1', 'url': 'http://127.0.0.2:8065'}]}

    def spawn(self, arguments, home, within=(), **streams):
        environment = {key: value for key, value in os.environ.items() if not key.startswith('XDG_')}
        process = self.enterContext(subprocess.Popen([*within, PROGRAM, *arguments], stdin=subprocess.PIPE, text=True,
                                                     env=environment | {'HOME': str(home)}, **streams))
        self.addCleanup(process.terminate)
        return process

    def until(self, condition):
        deadline = time.monotonic() + 180
        while not condition():
            self.assertLess(time.monotonic(), deadline)
            time.sleep(0.1)

    def test_a_test_needs_the_agreement(self):
        user = User(self, self.UNASKED, 'smtps').listen()
        del user.mail['login']
        for answer in user.send_test(2).values():
            self.assertIn('rollcall trust', answer)
        self.assertFalse(user.got)
        self.assertEqual(user.start('trust', '--json').wait(), 0)
        self.assertEqual(user.send_test(0)['email'], '250 queued')
        self.assertEqual([len(user.got[kind]) for kind in KINDS], [1, 1, 1, 1, 2])
        self.assertEqual(user.events('pagerduty'), ['opened', 'resolved'])
        self.assertEqual(user.got['email'][0]['Subject'], 'TEST Zürich 本番: a test message from Rollcall')
        user.mail['to'].append('other@example.com')
        self.assertIn('rollcall trust', user.send_test(2)['email'])

    def test_no_redirect_and_no_login_without_tls(self):
        user = User(self, self.UNASKED).listen(has_tls=False)
        del user.mail['tls']
        user.cluster['notify'].pop(KINDS.index('apprise'))
        user.http.status = 302
        answers = user.send_test(2, '--trust')
        self.assertIn('redirect', answers['chat'])
        self.assertIn('no TLS', answers['email'])
        self.assertFalse(user.logins + user.got['elsewhere'] + user.got['email'])

    def test_refusals_are_explained(self):
        user = User(self, self.UNASKED).listen()
        user.mail['to'] = ['ops@example.com', 'gone@example.com', 'dev@example.com']
        self.assertIn('refused the recipient gone@example.com: 550 5.1.1', user.send_test(2, '--trust')['email'])
        self.assertEqual(len(user.got['email']), 1)
        user.http.status = 404
        user.secret('password', 'not-the-password')
        answers = user.send_test(2, '--trust')
        self.assertIn('HTTP 404: this is', answers['chat'])
        self.assertIn('refused the login', answers['email'])
        self.assertIn('exited with 1', answers['apprise'])
        user.refusal = '535 5.7.139 Authentication unsuccessful'
        self.assertIn('relay', user.send_test(2, '--trust')['email'])
        del user.mail['tls']
        user.logins.clear()
        self.assertRegex(user.send_test(2, '--trust')['email'], 'certificate.*caFile.*sha256//')
        self.assertFalse(user.logins)

    def test_alerts_outlast_a_full_disk_and_replaced_secrets(self):
        user = User(self, self.UNASKED | {'interval': '1s', 'retryAfter': '1s'}).listen()
        user.secret('password', 'not-the-password')
        user.secret('chat', 'http://127.0.0.1:1/gone')
        disk = user.home / '.local'
        disk.mkdir()
        full = ['bwrap', '--die-with-parent', '--dev-bind', '/', '/', '--size', '4096', '--tmpfs', disk,
                'sh', '-c', 'echo >"$0/filler"; exec "$@" >"$0/log"', disk]
        user.start('watch', '--trust', '--record', disk / 'recording', within=full)
        self.until(lambda: user.got['webhook'] and 'refused the login' in user.errors())
        self.assertRegex(user.errors(), '(?s)cannot record.*nothing more is printed')
        user.url('chat')
        self.until(lambda: user.got['chat'])
        self.assertEqual(len(user.logins), 1)
        user.secret('password', KEY)
        self.until(lambda: user.has('opened'))
        (user.home / 'cluster.json').write_text(json.dumps(self.UNASKED))
        self.until(lambda: 'Restart Rollcall' in user.errors())

    def test_a_stopped_terminal_stops_no_alert_page_or_history(self):
        user = User(self, self.UNASKED | {'interval': '1s', 'retryAfter': '1s'}).listen()
        file, page = user.home / 'cluster.json', user.home / 'status.html'
        file.write_text(json.dumps(user.cluster))
        screen, terminal = (self.enterContext(open(each, 'rb', buffering=0)) for each in os.openpty())
        termios.tcflow(terminal, termios.TCOOFF)  # as Ctrl+S does
        watch = self.spawn(['watch', file, '--trust', '--page', page, '--metrics', '0', '--log-level', 'debug'],
                           user.home, stdout=terminal, stderr=terminal)
        self.until(lambda: user.has('opened') and page.exists() and 'not available' in page.read_text())

        def listed():
            return self.spawn(['report', file, '--list'], user.home, stdout=subprocess.PIPE).communicate()[0]
        self.until(lambda: 'app1' in listed())
        termios.tcflow(terminal, termios.TCOON)
        os.set_blocking(screen.fileno(), False)
        shown = bytearray()
        self.until(lambda: shown.extend(screen.read(65536) or b'') or b'critical' in shown and b'serving' in shown)
        termios.tcflow(terminal, termios.TCOOFF)
        watch.terminate()
        self.assertEqual(watch.wait(60), 2)

    def test_maintenance_does_not_silence_another_cluster_at_the_same_path(self):
        user = User(self, self.UNASKED | {'interval': '1s', 'retryAfter': '1s'}).listen()
        page = user.home / 'status.html'
        self.assertEqual(user.start('maintenance', '--for', '1h', '--notice', 'Back soon').wait(), 0)
        watch = user.start('watch', '--trust', '--keep', '--page', page)
        self.until(lambda: page.exists() and 'Back soon' in page.read_text())
        watch.terminate()
        watch.wait()
        self.assertFalse(user.got['webhook'])
        user.cluster |= {'name': 'other', 'nodes': [{'name': 'web1', 'url': 'http://127.0.0.3:8065'}]}
        self.assertIn('No maintenance', user.start('maintenance', out=subprocess.PIPE).communicate()[0])
        user.start('watch', '--trust', '--keep')
        self.until(lambda: user.has('opened'))

    def test_one_fault_opens_and_closes_once(self):
        demo = self.spawn(['demo'], self.enterContext(tempfile.TemporaryDirectory()), stdout=subprocess.PIPE,
                          stderr=subprocess.DEVNULL)
        cluster = patient_cluster(demo.stdout, interval='1s', retryAfter='1s')
        doubled, unlucky = User(self, cluster).listen(), User(self, cluster)
        watches = [user.start('watch', '--trust') for user in (doubled, doubled, unlucky)]
        self.until(lambda: len(doubled.got['heartbeat']) > 3 and 'channel heartbeat' in unlucky.errors())

        print('fault node-crash:node2', file=demo.stdin, flush=True)
        self.until(lambda: doubled.has('opened') and all(f'channel {kind}' in unlucky.errors() for kind in KINDS))
        if os.environ.get('ROLLCALL_LONG'):
            time.sleep(60)
        watches.pop().kill()
        print('mend', file=demo.stdin, flush=True)
        watches.append(unlucky.listen().start('watch', '--trust'))
        self.until(lambda: doubled.has('resolved') and unlucky.has('resolved'))
        # Otherwise the second watch could repeat what the first was still sending when it ended.
        self.until(lambda: not any(json.loads(queue)['queue'] for queue in doubled.queues()))
        for watch in watches:
            watch.terminate()
            self.assertEqual(watch.wait(), 0, doubled.errors() + unlucky.errors())

        for user in doubled, unlucky:
            print(*(each['text'] for each in user.got['chat']), user.errors(), sep='\n\n')
            for kind in KINDS:
                self.assertEqual(user.events(kind), ['opened', 'resolved'], kind)
            self.assertEqual(len({each['problem']['id'] for each in user.got['webhook']}), 1)
            self.assertEqual({each['dedup_key'] for each in user.got['pagerduty']},
                             {user.got['webhook'][0]['problem']['id']})
            self.assertRegex(user.got['email'][0].get_content(), '(?s)node2.*Impact: .*First step')
            self.assertEqual(len(user.queues()), len(KINDS))
            self.assertNotIn(KEY, user.errors() + ''.join(user.queues()))


unittest.main()
