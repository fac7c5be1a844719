# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The vendor's Compose site, with real sshd, sudo, PostgreSQL and nginx behind a stand-in for Docker."""
import json
import shlex
import shutil
import subprocess

from live.hosts.machines import HERE, Site
from support.desktop import wait_for

STOCK = '/usr/local/bin/stock'
FILES = ['/opt/chat/docker-compose.yml', '/opt/chat/docker-compose.nginx.yml']
DATABASE = {'servers': [{'name': 'db1', 'service': 'postgres'}]}
PSQL = 'psql -XAt -h /run/postgresql -U mmuser'
NGINX = '''error_log /var/log/nginx/mm.error.log; events {} http { server { listen 8080; client_max_body_size 1M;
    location / { proxy_pass http://127.0.0.1:8065; } } }'''


class Scenes:
    desktop = None

    def open_stock(self, **settings):
        shutil.rmtree(self.desktop.home / '.config', ignore_errors=True)  # with what earlier scenes agreed to
        self.site = site = self.enterContext(Site())
        site.open(self.desktop, 1)
        self.node = site.hosts['node1']
        shutil.copy(HERE / 'stock-docker', site.shared)
        # As in the official image, the only superuser is POSTGRES_USER. No port is open, and only root may use Docker.
        self.node.run(f'''install /srv/stock-docker /usr/local/bin/docker; mkdir {STOCK}; cd {STOCK}; touch calls
            echo running 7b01 >postgres; cp /usr/sbin/nginx .; mount --bind /dev/null /usr/sbin/nginx
            echo '{NGINX}' >/etc/nginx/nginx.conf; touch /var/log/nginx/mm.error.log
            bin=$(ls -d /usr/lib/postgresql/*/bin | tail -1); ln -s "$bin/pg_ctl" /usr/local/bin
            echo "POSTGRES_USER=mmuser PATH=$bin:{STOCK}:/usr/bin" >env
            install -d -o postgres /run/postgresql /var/lib/postgresql; cd /var/lib/postgresql
            runuser -u postgres -- "$bin/initdb" --no-sync -U mmuser -A trust data''')
        self.control('start')
        self.node.run(f'''{PSQL} postgres -c 'CREATE DATABASE mattermost'
            {PSQL} mattermost -c "CREATE TABLE db_migrations AS SELECT 141 AS version, 'last' AS name"''')
        site.configure(**{'install': {'composeFiles': FILES}, 'ssh': {}, 'database': DATABASE} | settings)

    def control(self, action):
        self.node.run('cd /var/lib/postgresql; runuser -u postgres -- /usr/local/bin/pg_ctl -D data -w -l log '
                      f'-o "-c listen_addresses=" {action}')

    def report(self, command='check'):
        return json.loads(self.desktop.output(self.desktop.program, command, self.site.file, '--json'))

    def assert_finding(self, code, words):
        findings = [each for each in self.report()['findings'] if 'db1' in each.get('databases', [])]
        self.assertEqual([each['code'] for each in findings], [code], findings)
        self.assertIn(words, findings[0]['message'])

    def test_the_database_is_read_in_its_container(self):
        self.open_stock()
        report = self.report()
        version = self.node.run(f'{PSQL} postgres -c "SHOW server_version"').split()[0]
        self.assertEqual(report['databases'][0]['version'], version)
        self.assertEqual((report['databases'][0]['role'], report['databases'][0]['state']), ('primary', 'ok'))

        self.control('stop')
        self.assert_finding('database.unreachable', 'db1 is down: nothing accepts connections in its container')
        self.node.run(f'echo exited 7b01 >{STOCK}/postgres')
        self.assert_finding('database.unreachable', 'db1 is down: its container is stopped')
        self.node.run(f'echo running 7b01 >{STOCK}/postgres')
        self.control('start')
        self.site.configure(database=DATABASE | {'name': 'other'})
        self.assert_finding('database.access', 'database "other" does not exist')
        self.site.configure(database={'servers': [{'name': 'db1', 'service': 'db'}]})
        self.assert_finding('self.path', 'no such service: db')
        self.node.run('sed -i s/NOPASSWD:// /etc/sudoers')
        self.assert_finding('self.path', 'it needs root')
        self.node.run('kill "$(cat /run/sshd.pid)"')
        self.assert_finding('self.path', 'Connection refused')

    def test_nothing_runs_in_the_container_without_consent(self):
        self.open_stock(database={})
        self.site.file.write_text(json.dumps(self.site.cluster | {'database': DATABASE}))
        self.assert_finding('self.path', 'nobody has agreed')
        self.assertNotIn('psql', self.node.run(f'cat {STOCK}/calls'))

    def test_a_watch_keeps_its_login_but_no_session_and_follows_a_new_container(self):
        self.open_stock(rules={'investigate': False, 'logInterval': '1d'})
        self.node.run('kill "$(cat /run/sshd.pid)"; while pgrep -x sshd; do sleep 0.1; done')
        self.node.run('/usr/sbin/sshd -E /run/logins')
        watch = self.desktop.start(self.desktop.program, 'watch', self.site.file, stdout=subprocess.DEVNULL)
        self.addCleanup(watch.kill)

        def logins_after_readings(container):
            wait_for(lambda: self.node.run(f'cat {STOCK}/calls').count(f'exec -i {container}') >= 10, 'five readings')
            return self.node.run('cat /run/logins').count('Accepted publickey')
        before = logins_after_readings('7b01')
        self.node.run(f'echo running e5d3 >{STOCK}/postgres')
        self.assertEqual(logins_after_readings('e5d3'), before)
        self.node.run(f"{PSQL} postgres -c 'ALTER DATABASE mattermost RENAME TO kept'")

    def test_advice_runs_in_the_container(self):
        self.open_stock()
        self.node.run(f'''for statement in 'SELECT pg_sleep(600)' 'SELECT 1'; do
                {PSQL} mattermost -c "BEGIN; SELECT pg_advisory_lock(1); $statement" >/dev/null 2>&1 &
                until {PSQL} postgres -c "SELECT wait_event FROM pg_stat_activity" | grep -q PgSleep; do sleep 0.1; done
            done''')
        blocked = wait_for(lambda: [each for each in self.report()['findings'] if each['code'] == 'database.blocked'],
                           'the lock')
        step = next(step for step in blocked[0]['advice'] if 'pg_terminate_backend' in step['command'])
        self.assertEqual(step['host'], 'node1')
        self.assertIn('(1 row)', self.node.run(shlex.join(['runuser', 'deploy', '-c', step['command']])))
        self.assertEqual(self.report()['databases'][0]['state'], 'ok')

    def test_nginx_is_read_in_its_container(self):
        self.open_stock()
        for proxy in {}, {'containerName': 'nginx_mattermost'}:
            self.site.configure(proxy=proxy)
            checks = {each['id']: each for each in self.report('audit')['checks']}
            self.assertEqual(checks['nginx.body_size']['result'], 'warn', checks['nginx.body_size'])
        self.node.run('''echo "$(date '+%Y/%m/%d %T') [alert] 7#7: 512 worker_connections are not enough" \\
            >/var/log/nginx/mm.error.log''')
        finding = next(each for each in self.report()['findings'] if each['code'] == 'proxy.misconfigured')
        nginx = 'sudo docker exec nginx_mattermost nginx'
        self.assertEqual(finding['advice'][0]['command'], f'{nginx} -t && {nginx} -s reload')
