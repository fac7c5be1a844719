# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Faults of a unit under the real systemd and journald. The advised commands are run, and have to mend them."""
import json
import shlex

from live.hosts.machines import Host, Site, allow_systemd
from support.desktop import wait_for

SERVER = """#!/usr/bin/python3 -S
import http.server, json, os, signal, socket, socketserver, sys, time
def log(message):
    now = time.strftime('%F %T.000 Z', time.gmtime())
    print(json.dumps({'timestamp': now, 'level': 'info', 'msg': message}), flush=True)
class Ping(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response_only(200 if '/ping' in self.path else 404)
        self.send_header('Content-Type', 'application/json')
        self.end_headers()
        self.wfile.write(b'{"status":"OK"}')
def wait_while(name):
    while os.path.exists('/run/fault-' + name):
        time.sleep(0.1)
def stop(*_):
    server.server_close()
    log('Stopping Server...')
    wait_while('stop')
    os._exit(0)
def use_all_files(*_):
    try:
        while True:
            os.dup(0)
    except OSError:
        signal.pause()
log('Server is initializing...')
if os.path.exists('/run/fault-setting'):
    sys.exit('Error: failed to load configuration: invalid config')
log('Pinging SQL')
wait_while('start')
socketserver.TCPServer.allow_reuse_address = True
socketserver.TCPServer.request_queue_size = 50
try:
    server = socketserver.TCPServer(('', 8065), Ping)
except OSError:
    sys.exit('Error: Error starting server, err:listen tcp :8065: bind: address already in use')
signal.signal(signal.SIGTERM, stop)
signal.signal(signal.SIGUSR1, use_all_files)
log('Server is listening on [::]:8065')
socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM).sendto(b'READY=1', os.environ['NOTIFY_SOCKET'])
server.serve_forever()
"""
UNIT = """[Unit]
StartLimitIntervalSec=600
StartLimitBurst=3
[Service]
Type=notify
User=mattermost
ExecStart=/opt/mattermost/bin/mattermost
Restart=always
LimitNOFILE=256
TimeoutSec=600
[Install]
WantedBy=multi-user.target
"""


class Scenes:
    desktop = None

    def setUp(self):
        self.site = site = self.enterContext(Site())
        site.open(self.desktop, 1)
        allow_systemd(site)
        (site.shared / 'server').write_text(SERVER)
        (site.shared / 'unit').write_text(UNIT)
        self.host = Host(site.shared, 'app1', 9, '/srv/boot-systemd')
        self.addCleanup(self.host.power_off)
        self.reach('running', 'ssh')
        self.host.run("""install -D /srv/server /opt/mattermost/bin/mattermost; mkdir /opt/mattermost/logs
            cp /srv/unit /lib/systemd/system/mattermost.service; systemctl enable --now mattermost""")
        site.cluster = {'schema': 1, 'name': 'chat', 'retryAfter': '100ms', 'timeout': '10s', 'metrics': False,
                        'rules': {'severity': {'node.websocket_refused': 'info'}},  # the stand-in has none
                        'nodes': [{'name': 'app1', 'url': f'http://{self.host.network}.2:8065',
                                   'ssh': self.host.login}]}
        site.configure()

    def reach(self, state, unit='mattermost'):
        wait_for(lambda: self.host.run(f'systemctl show {unit} -p SubState --value || true') == state, state)

    def problems(self):
        """Without the warning that these tests earn by starting the server again and again."""
        report = json.loads(self.desktop.output(self.desktop.program, 'check', self.site.file, '--json'))
        return [each for each in report['problems'] if each['findings'] != ['log.restart_loop']]

    def diagnose(self, headline, evidence=''):
        """Returns the advised commands."""
        problem, = self.problems()
        self.assertIn(headline, problem['headline'], problem)
        self.assertRegex(json.dumps(problem['checks']), evidence or '.')
        return [step['command'] for step in problem['advice'] if step.get('command')]

    def follow(self, *commands):
        return ''.join(self.host.run(f'cd ~deploy; runuser -u deploy -- bash -c {shlex.quote(each)}')
                       for each in commands)

    def assert_mended_by(self, *commands):
        self.follow(*commands)
        self.reach('running')
        self.assertEqual(self.problems(), [])
        self.host.run('systemctl reset-failed mattermost')

    def change_unit(self, lines):
        self.host.run(f"(cat /srv/unit; printf '{lines}') >/lib/systemd/system/mattermost.service")
        self.host.run('systemctl daemon-reload')

    def test_stopped_masked_and_disabled(self):
        for fault, headline in (('stop', 'was stopped'), ('mask --now', 'is masked'),
                                ('mask --runtime --now', 'is masked'), ('disable --now', 'not enabled at boot')):
            self.host.run(f'systemctl {fault} mattermost')
            self.assert_mended_by(*self.diagnose(headline))

    def test_the_start_limit_with_and_without_the_journal(self):
        self.host.run("""touch /run/fault-setting; systemctl restart --no-block mattermost
            echo "info [$(date -u +%FT%TZ)] Server stopped" >/opt/mattermost/logs/mattermost.log""")
        self.reach('failed')
        self.host.run('rm /run/fault-setting; sed -i s/NOPASSWD:/PASSWD:/ /etc/sudoers')
        save, grant, _ = self.diagnose('connection refused', 'journal of app1 was not read')
        self.assertIn('systemd-journal',
                      self.desktop.output('sh', '-c', '"$0" logs "$1" 2>&1', self.desktop.program, self.site.file))
        self.host.run('sed -i s/PASSWD:/NOPASSWD:/ /etc/sudoers')
        self.assertIn('invalid config', self.follow(save, grant, 'cat app1.log'))
        self.host.run('sed -i s/NOPASSWD:/PASSWD:/ /etc/sudoers')
        commands = self.diagnose('systemd gave up', 'invalid config')
        self.host.run('sed -i s/PASSWD:/NOPASSWD:/ /etc/sudoers')
        self.assert_mended_by(*commands)

    def test_faults_of_the_unit(self):
        self.host.run(r"printf '[Service]\nType=oneshot\nExecStart=/bin/false\n' >/lib/systemd/system/db.service")
        for lines, state, headline, shown in (
                (r'[Unit]\nBindsTo=db.service\nAfter=db.service\n', 'dead', 'needs has failed', 'db.service'),
                (r'[Service]\nUser=gone\n', 'failed', 'does not exist', 'User=gone'),
                (r'[Service]\nExecStart=/bin/true\n', 'dead', 'file is invalid', 'more than one ExecStart')):
            self.host.run('systemctl stop mattermost')
            self.change_unit(lines)
            self.host.run('! systemctl start mattermost')
            self.reach(state)
            look, start = self.diagnose(headline)
            self.assertIn(shown, self.follow(look, 'cat app1.log || true'))
            self.change_unit('')
            self.assert_mended_by(start)
        self.host.run('systemctl stop mattermost')
        self.site.configure(install={'service': 'chat'})
        self.assertIn('mattermost.service', self.follow(*self.diagnose('refused', 'no unit named chat')))

    def plan_backup(self, *options, paste=''):
        command = shlex.join([str(self.desktop.program), 'guide', str(self.site.file), 'backup', *options])
        return self.desktop.output('sh', '-c', f'printf %s "$0" | {command} 2>&1', paste)

    def seen(self):
        facts = json.JSONDecoder().raw_decode(self.plan_backup('--json'))[0]['site']
        return {each['fact']: each['value'] for each in facts}

    def test_the_installation_is_read_as_systemd_resolves_it(self):
        source = 'MM_SQLSETTINGS_DATASOURCE=postgres://mmuser:Fern5050Eel@localhost/mattermost'
        self.host.run('''mkdir -p /opt/state/data /opt/mattermost/config /etc/mattermost; ln -s state /opt/link
            echo {} | tee /opt/mattermost/config/config.json >/etc/mattermost/config.json''')
        for unit, variables, fact, value in (
                ('WorkingDirectory=/opt/link', '', 'dataFolder', '/opt/state/data'),
                ('', f'{source}_test\n{source}', 'databaseName', 'mattermost'),
                ('Environment=MM_FILESETTINGS_DIRECTORY=/opt/unit',
                 'MM_FILESETTINGS_DIRECTORY=/opt/old\nMM_FILESETTINGS_DIRECTORY=/opt/new', 'dataFolder', '/opt/new'),
                ('', 'MM_FILESETTINGS_DIRECTORY = "/opt/up loads"', 'dataFolder', '/opt/up loads'),
                ('Environment=MM_CONFIG=/etc/mattermost/config.json', '', 'configFile', '/etc/mattermost/config.json')):
            self.host.run(f'umask 077; echo {shlex.quote(variables)} >/etc/chat.env')
            self.change_unit(rf'[Service]\nEnvironmentFile=/etc/chat.env\nEnvironmentFile=-/etc/none\n{unit}\n')
            for action in 'restart', 'stop':
                self.host.run(f'systemctl reset-failed mattermost; systemctl {action} mattermost')
                self.assertEqual(self.seen().get(fact), value, (action, unit, variables))
        self.assertNotIn('Fern5050Eel', self.host.run('journalctl'))

    def test_sudo_with_a_password_and_a_paste_instead(self):
        self.host.run('''mkdir /opt/mattermost/config; sed -i s/NOPASSWD:/PASSWD:/ /etc/sudoers
            echo '{"FileSettings": {"Directory": "/opt/storage/uploads"}}' >/opt/mattermost/config/config.json''')
        self.assertIn('does not work without a password', self.plan_backup())
        self.desktop.output(self.desktop.program, 'audit', self.site.file, '--host-script', self.site.shared / 'look')
        paste = self.host.run('sh /srv/look app1')
        self.assertIn('/opt/storage/uploads', self.plan_backup('--json', '--host-output', '-', paste=paste))
        for damaged in paste[:paste.index('/uploads')], paste.replace('/uploads', '\n/uploads'):
            self.assertRegex(self.plan_backup('--host-output', '-', paste=damaged), r'^[^\n]* is incomplete[^\n]*\n?$')

    def test_a_held_stop_survives_a_reboot_and_names_its_release(self):
        self.host.run('systemctl stop mattermost')
        plan = json.loads(self.desktop.output(self.desktop.program, 'guide', self.site.file, 'restore', '/b', '--json'))
        self.assertTrue(plan['steps'], plan['reasons'])
        self.host.run('systemctl start mattermost')  # as a colleague might, after the stop
        self.follow(*next(step for step in plan['steps'] if step['id'].endswith('switch-to-backup'))['commands'][:2])
        self.reach('dead')
        self.host.power_off()
        self.host.boot()
        self.reach('running', 'ssh')
        self.host.run('cp /srv/unit /lib/systemd/system/mattermost.service; systemctl daemon-reload')
        refusal = self.host.run('! systemctl start mattermost; systemctl status mattermost || true')
        self.assertIn('first run: sudo sh /var/lib/rollcall/release', refusal)
        self.assertEqual(self.diagnose('a Rollcall procedure keeps it from starting', 'by hand'),
                         ['sudo sh /var/lib/rollcall/release'])
        self.host.run(r'printf "owner=ann\nprocedure=restore\nstep=Switch\ntime=noon\n" >/var/lib/rollcall/lock')
        self.diagnose('a Rollcall procedure keeps it from starting', 'held by ann for the procedure restore')
        self.assertIn('Held by ann, for restore, at the step: Switch, since noon',
                      self.host.run('! systemctl start mattermost; systemctl status -l mattermost || true'))
        self.assert_mended_by('sudo sh /var/lib/rollcall/release', 'sudo systemctl start mattermost')

    def test_a_stop_and_a_start_that_hang(self):
        self.host.run('touch /run/fault-start; systemctl restart --no-block mattermost')
        wait_for(lambda: 'Pinging' in self.host.run('journalctl -u mattermost -n 1'), 'the last step')
        self.assertEqual(self.diagnose('still starting', 'Pinging SQL'), [])
        self.assert_mended_by('sudo mv /run/fault-start /run/fault-stop')
        self.host.run('systemctl restart --no-block mattermost')
        wait_for(lambda: 'Stopping Server' in self.host.run('journalctl -u mattermost -n 2'), 'the closed port')
        self.assert_mended_by(*self.diagnose('still stopping'))

    def test_a_process_that_does_not_answer(self):
        for signal, headline in (('STOP', 'the process hangs'), ('USR1', 'limit of open files')):
            self.host.run(f'systemctl kill -s {signal} mattermost')
            self.assert_mended_by(*self.diagnose(headline))

    def test_a_taken_port_is_critical(self):
        self.host.run("""systemctl stop mattermost; systemd-run /usr/bin/python3 -c 'import http.server as h
h.socketserver.TCPServer.allow_reuse_address = True
h.socketserver.TCPServer(("", 8065), h.SimpleHTTPRequestHandler).serve_forever()'""")
        wait_for(lambda: self.host.run('ss -Hltn sport = 8065'), 'the other program')
        self.host.run('systemctl start --no-block mattermost')
        self.reach('failed')
        self.assertEqual([each['severity'] for each in self.problems()], ['critical'])
        self.assert_mended_by(*self.diagnose('python3 has its port'))

    def test_a_java_server_without_a_unit(self):
        self.host.run('systemctl stop mattermost; mkdir -p /opt/mi/bin; ln -s mi /opt/wso2mi; cp /bin/sh /opt/java')
        self.site.configure(product='wso2-mi')
        self.diagnose('is not running')
        self.host.run("systemd-run --service-type=exec /opt/java -c 'sleep 600; :' -Dcarbon.home=/opt/mi Bootstrap")
        self.diagnose('still starting')
