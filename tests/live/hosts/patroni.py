# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Debian's Patroni with its default timing on two hosts, and etcd on a third."""
import json

from live.hosts.databases import SCHEMA, Stage
from live.hosts.guided import Guide
from support.desktop import wait_for

CONFIG = '/etc/patroni/config.yml'


class Scenes(Stage):
    def start_store(self):
        self.store.run(f'etcd --data-dir /var/etcd --listen-client-urls http://{self.store.network}.2:2379 '
                       f'--advertise-client-urls http://{self.store.network}.2:2379 >/var/log/etcd 2>&1 & '
                       'echo $! >/run/etcd.pid')

    def start_member(self, server):
        server.run(f'cd /; setpriv --reuid postgres --regid postgres --init-groups --reset-env patroni {CONFIG} '
                   '>>/var/log/patroni 2>&1 & echo $! >/run/patroni.pid')

    def wait_for_role(self, server, role):
        ask = f"curl -so /dev/null -w '%{{http_code}}' http://{server.network}.2:8008/{role} || true"
        wait_for(lambda: server.run(ask) == '200', f'{server.name} as {role}', 180)

    def start_servers(self):
        self.store = self.site.hosts['database']
        self.store.run(f'ip route add 10.10.0.0/16 via {self.store.network}.1')
        self.start_store()
        for server, role in ((self.db1, 'primary'), (self.db2, 'replica')):
            config = {
                'scope': 'main', 'name': server.name, 'watchdog': {'mode': 'off'},
                'restapi': dict.fromkeys(('listen', 'connect_address'), f'{server.network}.2:8008'),
                'etcd3': {'hosts': f'{self.store.network}.2:2379'},
                'bootstrap': {'dcs': {'postgresql': {'use_pg_rewind': True}}, 'initdb': ['data-checksums', 'no-sync']},
                'postgresql': dict.fromkeys(('listen', 'connect_address'), f'{server.network}.2:5432') | {
                    'data_dir': '/var/lib/postgresql/main',
                    'bin_dir': server.run('ls -d /usr/lib/postgresql/*/bin | tail -1'),
                    'pg_hba': ['local all all peer', 'host all,replication all 10.10.0.0/16 scram-sha-256'],
                    'authentication': {'superuser': {'username': 'postgres', 'password': 'made-up-1'},
                                       'replication': {'username': 'standby', 'password': 'made-up-2'}}}}
            server.run('install -d -o postgres /run/postgresql /var/lib/postgresql')
            server.run(f"echo '{json.dumps(config)}' >{CONFIG}")
            self.start_member(server)
            self.wait_for_role(server, role)
        self.db1.run('cd /; runuser -u postgres createdb mattermost')
        self.db1.sql(SCHEMA)

    def test_a_switchover_a_failover_and_the_loss_of_the_store(self):
        _, output = self.watch()

        def lines():
            return [json.loads(line) for line in output.read_text().split('\n')[:-1]]

        def see(words):
            return wait_for(lambda: [each for each in lines()[-1:] if words in each['verdict']], words, 180)[0]

        def failovers():
            return [each['text'] for line in lines() for each in line.get('failovers', [])]
        see('healthy')
        Guide(self.site, 'database-failover', 'db2').see('managed by Patroni.* patronictl switchover')
        wait_for(lambda: self.db1.run(f'patronictl -c {CONFIG} list').count('running') == 2, 'both members', 60)
        self.db1.run(f'patronictl -c {CONFIG} switchover --candidate db2 --force')
        self.assertEqual(wait_for(failovers, 'the switchover', 60), ['Failover: db2 became the primary'])
        self.wait_for_role(self.db1, 'replica')
        self.expect()

        self.db2.run('kill -KILL $(head -qn 1 /run/patroni.pid /var/lib/postgresql/main/postmaster.pid)')
        problem = see('db1 is the primary now')['problems'][0]
        self.assertRegex(self.follow(problem), r'(?s)db1 .* Leader .*no response')
        self.assertEqual(failovers()[1:], ['Failover: db1 became the primary'])
        self.start_member(self.db2)
        self.wait_for_role(self.db2, 'replica')
        self.expect()

        self.store.run('kill -KILL $(cat /run/etcd.pid)')
        problem, = see('no primary: db1 was the primary')['problems']
        self.assertEqual(problem['severity'], 'critical')
        printed = self.follow(problem)
        self.assertIn('Connection refused', printed)
        self.assertNotIn('| Member', printed)
        self.assertIn('Patroni and its store', self.expect('replica_disconnected warning')['advice'][0]['text'])
        self.assertNotIn('add it to', str(self.report))
        self.start_store()
        wait_for(lambda: lines()[-1]['state'] == 'ok', 'a primary', 180)
        self.db1.run(f'patronictl -c {CONFIG} pause')
        self.assertIn('Maintenance mode', self.follow(problem))
