# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Configuration changes behind real proxies at their defaults, with steady requests and reconnecting WebSockets."""
import json
import re
import shutil
import socket
import threading

from live.hosts.guided import Guide
from live.hosts.machines import Site, shell
from live.hosts.proxies import PORT, User, places, start_haproxy, start_nginx
from support.desktop import wait_for

CONFIG = '/opt/mattermost/config/config.json'
POOL = 'SqlSettings.MaxOpenConns'


def nginx_with_websockets(site):
    start_nginx(site, location='proxy_http_version 1.1; proxy_set_header Upgrade $http_upgrade; '
                               'proxy_set_header Connection upgrade;')


def configuration(name, pool, password='shared-secret'):
    return {'SqlSettings': {'MaxOpenConns': pool}, 'EmailSettings': {'SMTPPassword': password},
            'ClusterSettings': {'OverrideHostname': name}}


class App(threading.Thread):
    """Holds a WebSocket, and opens another as soon as it closes."""

    def __init__(self, site):
        super().__init__(daemon=True)
        self.token, self.results, self.stopped = site.token, [], threading.Event()
        site.callback(self.stopped.set)
        self.start()

    def run(self):
        while not self.stopped.wait(0.02):
            try:
                with socket.create_connection(('127.0.0.1', PORT)) as connection, connection.makefile('rb') as answer:
                    connection.sendall(
                        'GET /api/v4/websocket HTTP/1.1\r\nHost: chat\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n'
                        f'Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: {"A" * 22}==\r\n'
                        f'Authorization: Bearer {self.token}\r\n\r\n'.encode())
                    self.results.append(status := answer.readline()[9:12])
                    if status == b'101':
                        answer.read()
            except OSError as error:
                self.results.append(error)


class Scenes:
    desktop = None

    def open(self, proxy, count):
        shutil.rmtree(self.desktop.home / '.local', ignore_errors=True)
        self.site = site = self.enterContext(Site())
        site.open(self.desktop, count)
        shell('echo 1 >/proc/sys/net/ipv4/ip_forward')
        peers = ''.join(f'Host {place.split(":")[0]}\nHostName {site.hosts[name].network}.2\n'
                        for name, place in places(site))
        for name in site.nodes:
            site.hosts[name].run(f"""ip route add 10.10.0.0/16 via {site.hosts[name].network}.1
                install -D -o deploy -m 600 /srv/person /home/deploy/.ssh/id_ed25519
                cp /srv/known /etc/ssh/ssh_known_hosts; echo '{peers}' >/etc/ssh/ssh_config
                echo 'EnvironmentFiles=/etc/chat.env (ignore_errors=no)' >/etc/unit-properties; chmod 600 {CONFIG}""")
            self.write(name, 300)
        # Commands on the proxy must reach the nodes, as the proxy does.
        shell('/usr/sbin/sshd -o ListenAddress=127.0.0.1:2222',
              'nsenter', '--target', site.hosts['proxy'].pid, '--mount', '--pid')
        site.configure(ssh={'proxy': 'deploy@127.0.0.1:2222'})
        proxy(site)
        self.user = User(site)
        self.apps = [App(site) for _ in range(9)]

    def write(self, name, *settings):
        self.site.hosts[name].run(f"echo '{json.dumps(configuration(name, *settings))}' >{CONFIG}")

    def check(self):
        return json.loads(self.desktop.output(self.desktop.program, 'check', self.site.file, '--json'))

    def change_pool(self, *options):
        guide = Guide(self.site, 'config-change', POOL, '--soak', '1s', *options)
        guide.see(r'\[1/')
        guide.walk(r'\] Change the file on')
        self.write(guide.see(r'(\w+)\$ sudoedit')[1], 200)
        return guide

    def assert_pools(self, pool):
        for name in self.site.nodes:
            host = self.site.hosts[name]
            self.assertEqual(json.loads(host.run(f'cat {CONFIG}')), configuration(name, pool))
            self.assertEqual(host.run(f'stat -c %U:%a {CONFIG}; ls /home/deploy'), 'mattermost:600')
        self.assertNotIn('config.mismatch', str(self.check()['findings']))

    def assert_nothing_lost(self):
        self.assertEqual(self.user.failures(), [])
        sockets = [result for app in self.apps for result in app.results]
        self.assertEqual(set(sockets), {b'101'})
        self.assertGreater(len(sockets), len(self.apps))
        print(f'{len(self.user.results)} requests, {len(sockets)} WebSockets', end=' ', flush=True)

    def test_a_rolling_change_and_a_repair_lose_no_request(self):
        self.open(nginx_with_websockets, 3)
        guide = self.change_pool()
        guide.walk(r'\] Prepare the new file for node2')
        self.assertIn(('config.mismatch', 'info'), [(one['code'], one['severity']) for one in self.check()['findings']])
        guide.walk()
        self.assertEqual(guide.process.wait(), 0)
        guide.see('No incident began')
        self.assert_pools(200)

        self.write('node2', 50, 'old-secret')
        self.site.hosts['node2'].run(
            r"printf '#MM_SQLSETTINGS_MAXOPENCONNS=1\nMM_SQLSETTINGS_MAXOPENCONNS=50\n' >/etc/chat.env")
        self.site.tell(f'set node2 {POOL} 50\nreload node2')
        wait_for(lambda: 'config.mismatch' in str(self.check()['findings']), 'the mismatch')
        guide = Guide(self.site, 'config-repair', 'node2', '--soak', '1s')
        guide.see(f'They differ in {POOL}.\n')
        guide.walk()
        self.assertEqual(guide.process.wait(), 0)
        self.assertEqual(re.findall(r'\| (node.*MM_.*)', guide.text),
                         ['node2: /etc/chat.env:2:MM_SQLSETTINGS_MAXOPENCONNS'])
        self.assertNotIn('-secret', guide.text)
        # A copied file is followed by a second stop, in case the server has started meanwhile.
        self.assertEqual([len(self.site.hosts[name].jobs()) for name in self.site.nodes], [2, 6, 3])
        self.assert_pools(200)
        self.assert_nothing_lost()

    def test_a_rolling_change_is_rolled_back_without_a_lost_request(self):
        self.open(nginx_with_websockets, 2)
        guide = self.change_pool()
        guide.walk(r'\] Start Mattermost on node2')
        guide.type('rollback')
        guide.see('Roll back')
        guide.walk()
        guide.see('No incident began')
        self.assert_pools(300)
        self.assert_nothing_lost()

    def test_a_named_value_is_set_without_an_editor_and_rolled_back(self):
        self.open(nginx_with_websockets, 2)
        guide = Guide(self.site, 'config-change', f'{POOL.lower()}=200', '--soak', '1s')
        guide.walk(r'\] Stop Mattermost on node2')
        self.assertNotIn('sudoedit', guide.text)
        self.assertEqual(json.loads(self.site.hosts['node1'].run(f'cat {CONFIG}')), configuration('node1', 200))
        guide.type('rollback')
        guide.see('Roll back')
        guide.walk()
        self.assert_pools(300)
        Guide(self.site, 'config-change', f'{POOL}=200', '--soak', '1s').walk()
        self.assert_pools(200)
        self.assert_nothing_lost()

    def change_all_but_one(self, proxy):
        self.open(proxy, 2)
        guide = self.change_pool('--strategy', 'all-but-one')
        self.assertRegex(guide.text, r'startup\nThere will be downtime')
        guide.walk(r'\] Copy the file')
        back = len(self.user.results)
        guide.walk()
        self.assertEqual(set(self.user.results[back + 1:]), {200})
        self.assert_pools(200)
        print(f'{len(self.user.failures())} of {len(self.user.results)} requests failed', end=' ', flush=True)

    def test_the_vendors_order_announces_its_downtime_and_nginx_uses_the_node_at_once(self):
        self.change_all_but_one(nginx_with_websockets)

    def test_the_vendors_order_behind_haproxy(self):
        self.change_all_but_one(start_haproxy)
