# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""`maintain` on a plain HTTP service, behind real nginx and HAProxy, on hosts with the real sshd and systemd."""
import json
import re
import shlex
import shutil
import signal

from live.hosts.guided import Guide
from live.hosts.machines import Host, Site, allow_systemd
from live.hosts.proxies import User, start_haproxy, start_nginx
from support.desktop import wait_for

SERVER = """#!/usr/bin/python3 -S
import http.server, socketserver
version = open('/opt/version').read().strip()
class Shop(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(500 if version == '6.6.6' and 'users' in self.path else 200)
        self.end_headers()
        self.wfile.write(b'{"version": "%s"}' % version.encode())
    def log_message(self, *_):
        pass
socketserver.TCPServer.allow_reuse_address = True
socketserver.ThreadingTCPServer(('', 8080), Shop).serve_forever()
"""
# A namespace has no firmware, so its reboot.target only asks the test to switch the host off and on.
INSTALL = r"""install /srv/server /opt/shop; echo 1.0.0 >/opt/version
    mkdir -p /usr/local/lib/systemd/system/multi-user.target.wants; cd /usr/local/lib/systemd/system
    printf '[Service]\nExecStart=/opt/shop\n' >shop.service; ln -s ../shop.service multi-user.target.wants
    printf '[Unit]\nWants=power.service\n' >reboot.target
    printf '[Service]\nExecStart=/bin/touch /run/rebooting\n' >power.service
    systemctl daemon-reload; systemctl start shop"""


class Scenes:
    desktop = None

    def open(self, proxy):
        shutil.rmtree(self.desktop.home / '.local', ignore_errors=True)
        self.site = site = self.enterContext(Site())
        site.open(self.desktop, 1)
        (site.shared / 'server').write_text(SERVER)
        self.hosts = []
        for number in (1, 2):
            allow_systemd(site)
            host = Host(site.shared, f'web{number}', 10 + number, '/srv/boot-systemd')
            self.addCleanup(host.power_off)
            wait_for(lambda: host.run('systemctl is-active ssh || true') == 'active', 'sshd')
            host.run(INSTALL)
            wait_for(lambda: host.run('ss -Hltn sport = :8080'), 'the service')
            self.hosts.append(host)
        site.cluster = {'schema': 1, 'name': 'shop', 'product': 'generic', 'interval': '1s', 'retryAfter': '500ms',
                        'ssh': {'proxy': site.hosts['proxy'].login},
                        'nodes': [{'name': host.name, 'url': f'http://{host.network}.2:8080', 'ssh': host.login,
                                   'role': 'web'} for host in self.hosts]}
        proxy(site)
        names = {'kind': 'nginx', 'site': '/etc/nginx/sites-available/mattermost'}
        site.configure(proxy={**site.cluster['proxy'], 'backend': 'mattermost'} if 'proxy' in site.cluster else names)
        self.user = User(site)

    def maintain(self, version, *words, soak='1s'):
        command = f'echo {version} | sudo tee /opt/version && sudo systemctl restart shop'
        return Guide(self.site, 'maintain', '--command', command, '--soak', soak, *words)

    def versions(self):
        return [host.run('cat /opt/version') for host in self.hosts]

    def assert_unnoticed(self, guide, version, status=0):
        self.assertEqual((guide.process.wait(), self.user.failures(), self.versions()), (status, [], [version] * 2))
        print(f'{guide.answers} answers, {len(self.user.results)} requests', end=' ', flush=True)

    def go_back(self, guide):
        guide.type('rollback')
        guide.see('aborted')
        guide.walk(r'\] Undo your changes on web1')
        self.hosts[0].run('echo 1.0.0 >/opt/version; systemctl restart shop')
        guide.walk()

    def test_an_upgrade_behind_nginx(self):
        self.open(start_nginx)
        guide = self.maintain('1.1.0', '--to', '1.1.0')
        guide.walk()
        self.assertIn('web2 runs 1.1.0.', guide.text)
        self.assert_unnoticed(guide, '1.1.0')

    def test_the_proxys_header_and_an_unplanned_version_need_one_answer(self):
        self.open(lambda site: start_nginx(site, location='add_header X-Upstream $upstream_addr always;'))
        guide = self.maintain('1.1.0')
        guide.walk()
        self.assertEqual((guide.answers, guide.text.count('confirmed: Did you mean to install 1.1.0?')), (1, 1))
        self.assertNotIn('X-Upstream', guide.text)
        self.assertEqual(set(re.findall(r'Type (\S+) to run these', guide.text)), {'shop'})
        self.assert_unnoticed(guide, '1.1.0')

    def test_one_server_that_is_known_only_by_its_proxys_address_is_restarted(self):
        self.open(start_nginx)
        self.hosts[1].run('systemctl stop shop')
        self.site.cluster['nodes'] = [{**self.site.cluster['nodes'][0], 'url': self.site.cluster.pop('publicUrl')}]
        self.site.configure(install={'service': 'shop'})
        guide = Guide(self.site, 'restart', '--soak', '1s')
        guide.walk()
        self.assertIn('web1 does not answer the proxy.', guide.text)
        self.assertEqual((guide.process.wait(), guide.answers), (0, 0))

    def test_the_command_that_an_interruption_prints_goes_on(self):
        self.open(start_nginx)
        gate = 'until [ -e /tmp/go ]; do sleep 0.2; done'
        guide = Guide(self.site, 'maintain', 'web1', '--command', f'echo waiting; {gate}', '--soak', '1s')
        guide.walk(r'\] Run your command on web1')
        guide.see('Type run to')
        guide.run()
        guide.see(r'\| waiting')
        guide.process.send_signal(signal.SIGINT)
        guide.see('web1 is drained.*\n.*a command may still be running')
        words = shlex.split(guide.see('to go on: rollcall guide (.*)')[1])
        self.assertEqual((guide.process.wait(), words[0]), (3, str(self.site.file)))
        self.hosts[0].run('touch /tmp/go')
        guide = Guide(self.site, *words[1:])
        guide.see('Finished on')
        guide.walk()
        self.assert_unnoticed(guide, '1.0.0')

    def test_an_upgrade_with_reboots_behind_haproxy(self):
        self.open(start_haproxy)
        guide = self.maintain('1.1.0', '--to', '1.1.0', '--reboot')
        for host in self.hosts:
            guide.walk(rf'\] Reboot {host.name}')
            guide.see('Type run to')
            guide.run()
            wait_for(lambda: host.run('ls /run/rebooting || true'), 'reboot.target')
            host.run('systemctl stop shop')
            guide.see(f'{host.name} does not answer')
            wait_for(lambda: self.down() == [host.name], 'the gap')
            host.run('systemctl start shop')
            guide.see('Type run to')
            guide.run()
            guide.see(r'No reboot seen\n(.*\n)*?.*Failed on .*')
            host.power_off()
            allow_systemd(self.site)
            host.boot()
            wait_for(lambda: host.run('systemctl is-active ssh || true') == 'active', 'sshd')
            guide.run()
            guide.see(rf'\] Check {host.name}')
        guide.walk()
        self.assert_unnoticed(guide, '1.1.0')

    def down(self):
        report = json.loads(self.desktop.output(self.desktop.program, 'check', self.site.file, '--json'))
        return [node for each in report['findings'] if each['code'] == 'node.unreachable' for node in each['nodes']]

    def test_a_version_that_nobody_asked_for_gets_no_users(self):
        self.open(start_haproxy)
        guide = self.maintain('6.6.6')
        guide.walk(r'web1 runs 6\.6\.6, but should run 1\.0\.0')
        self.go_back(guide)
        self.assert_unnoticed(guide, '1.0.0', status=2)

    def test_a_version_that_fails_only_for_users_is_held_at_the_first_node(self):
        self.open(start_nginx)
        guide = self.maintain('6.6.6', '--to', '6.6.6', soak='30s')
        guide.walk('On hold.*')
        self.assertEqual(self.versions(), ['6.6.6', '1.0.0'])
        self.assertEqual(set(self.user.failures()), {500})
        self.assertIn('Requests fail since the change on web1', guide.text)
        self.go_back(guide)
        self.assertEqual(guide.process.wait(), 2)
        before, together = map(int, re.findall(r'Failed requests of users, in all: (\d+)', guide.text))
        self.assertGreaterEqual(together, before)
