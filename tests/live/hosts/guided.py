# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The guide in a terminal, with real sshd, sudo, nginx, HAProxy, PostgreSQL, MariaDB and apt."""
import http.server
import json
import re
import shutil
import socket
import subprocess
import threading

from live.hosts.machines import NEW, OLD, TARBALL, Site, release, shell
from live.hosts.proxies import PORT, User, places, report_mysql, start_haproxy, start_nginx
from support.desktop import wait_for


# The one script that a piece of advice shows.
SCRIPT = r'  proxy\$ ((?s:.*?)\nROLLCALL)\n'


class Guide:
    def __init__(self, site, *words, stdin=subprocess.PIPE):
        self.process = site.desktop.start(site.desktop.program, 'guide', site.file, *words, '--follow',
                                          stdin=stdin, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        site.callback(self.process.kill)
        self.text, self.seen, self.answers = '', 0, 0
        threading.Thread(target=self.read, daemon=True).start()

    def read(self):
        for line in self.process.stdout:
            self.text += line

    def type(self, line):
        print(line, file=self.process.stdin, flush=True)

    def see(self, pattern, *seconds):
        try:
            match = wait_for(lambda: re.compile(pattern).search(self.text, self.seen), pattern, *seconds)
        except AssertionError as error:
            raise AssertionError(f'{error} in:\n{self.text[-4000:]}') from None
        self.seen = match.end()
        return match

    def run(self):
        self.type('run')
        self.type(self.see(r'Type (\S+) to run these')[1])

    def walk(self, until=r'\d +complete\n'):
        """Consents to every step, and answers what its commands do not prove."""
        while not re.match(until, line := self.see(f'{until}|Type run to|\\[yes.*\\]|Failed on .*')[0]):
            assert not line.startswith('Failed'), self.text[-3000:]
            if line.startswith('Type'):
                self.run()
            else:
                self.answers += 1
                self.type('yes')


def receive_alerts(site):
    """Returns the list to which they are added."""
    alerts = []

    class Receiver(http.server.BaseHTTPRequestHandler):
        def do_POST(self):
            alerts.append(json.loads(self.rfile.read(int(self.headers['Content-Length']))))
            self.send_response_only(204)
            self.end_headers()

    server = site.enter_context(http.server.HTTPServer(('127.0.0.1', 0), Receiver))
    threading.Thread(target=server.serve_forever, daemon=True).start()
    site.callback(server.shutdown)
    url = site.desktop.home / 'hook.url'
    url.touch(0o600)
    url.write_text(f'http://127.0.0.1:{server.server_port}/')
    site.configure(notify=[{'kind': 'webhook', 'url': {'file': str(url)}}])
    return alerts


class Scenes:
    desktop = None

    def open(self, proxy, count=3):
        for folder in ('.local', '.config'):
            shutil.rmtree(self.desktop.home / folder, ignore_errors=True)
        self.site = self.enterContext(Site())
        self.site.open(self.desktop, count)
        self.site.publish_release()
        self.site.start_database()
        if proxy:
            proxy(self.site)
            self.user = User(self.site)
        self.journal = self.site.shared / 'upgrade.journal'

    def upgrade(self, to=NEW):
        return Guide(self.site, 'upgrade', '--to', to, '--soak', '1s', '--journal', self.journal)

    def check(self):
        return json.loads(self.desktop.output(self.desktop.program, 'check', self.site.file, '--json'))

    def assert_unnoticed(self, guide, version, status=0):
        self.assertEqual(guide.process.wait(), status)
        self.assertEqual(self.user.failures(), [])
        guide.see(r' 0 of \S+ test requests through the proxy failed')
        self.assertEqual({node['version'] for node in self.check()['nodes']}, {version})
        print(f'{guide.answers} answers, {len(self.user.results)} requests', end=' ', flush=True)

    def test_a_held_node_is_drained_and_its_alert_is_ended(self):
        self.open(None)  # the built-in proxy, whose users upload
        alerts = receive_alerts(self.site)
        self.site.tell('fault new-version-breaks-uploads')
        guide = Guide(self.site, 'upgrade', '--to', NEW, '--soak', '10s', '--journal', self.journal)
        guide.walk('On hold. Uploads fail on node1')
        wait_for(lambda: alerts, 'the alert')
        guide.type('drain')
        guide.walk('Have you fixed the cause')
        guide.process.kill()
        guide = Guide(self.site, '--resume', self.journal)
        guide.see('Have you fixed the cause')
        guide.type('rollback')
        guide.see('aborted')
        guide.walk()
        self.assertEqual(guide.process.wait(), 2)
        self.assertNotRegex(guide.text, 'still open|Incident: .*(schemas|the other two)')
        self.assertEqual((alerts[0]['problem']['code'], alerts[-1]['event']), ('upgrade.held', 'resolved'))

    def test_behind_nginx(self):
        self.open(start_nginx)
        audit = json.loads(self.desktop.output(self.desktop.program, 'audit', self.site.file, '--json'))
        self.assertIn(('nginx.upstream', 'pass'), [(each['id'], each['result']) for each in audit['checks']])
        guide = self.upgrade()
        guide.walk()
        self.assertLessEqual(guide.answers, 5)
        self.assertIn("By the nodes' counters, requests go to the other nodes and not to node1", guide.text)
        self.assert_unnoticed(guide, NEW)

        steps = json.loads(self.journal.read_text().partition('\n')[0])['plan']['steps']
        begin, dump = (each['run'] for each in next(step for step in steps if step['id'] == 'backup')['commands']
                       if each['host'] == 'database' and 'SHA256SUMS' not in each['run'])
        cut = self.site.hosts['database'].run(f"""cd /var/backups/mattermost/*/; sha256sum -c --quiet SHA256SUMS
            rm -r "$PWD"; cd /usr/local/bin
            printf '#!/bin/sh\\n/usr/bin/pg_dump "$@" | head -c -20' >pg_dump; chmod a+rx pg_dump
            sudo() {{ PATH=/usr/local/bin:$PATH "$@"; }}
            ({begin}\n{dump}\n) 2>&1 || ls /var/backups/mattermost""")
        self.assertRegex(cut, '^pg_restore: error: .*end of file$')

    def test_the_proxy_is_inspected_with_sudo(self):
        self.site = self.enterContext(Site())
        self.site.open(self.desktop, 2)
        proxy = self.site.hosts['proxy']
        proxy.run("sed -i '1i error_log /var/log/nginx/error.log; worker_rlimit_nofile 16;' /etc/nginx/nginx.conf")
        start_nginx(self.site)
        for _ in range(16):
            self.enterContext(socket.create_connection(('127.0.0.1', PORT))).send(b'GET / HTTP/1.1\r\n')
        report = self.desktop.output(self.desktop.program, 'check', self.site.file, '--logs', '--no-retry',
                                     '--timeout', '5s')
        self.assertIn('has run out of file descriptors', report)

        proxy.run("sed -i 's/NOPASSWD://' /etc/sudoers; nginx -s stop")
        self.assertIn('on the proxy (it needs root', json.dumps(self.check()))

        proxy.run("echo 'deploy ALL=NOPASSWD: /usr/bin/socat' >>/etc/sudoers")
        start_haproxy(self.site)
        proxy.run("echo 'set server mattermost/node1 state maint' | socat stdio /run/haproxy/admin.sock")
        self.assertIn('node1 (MAINT)', json.dumps(self.check()))

    def set_upstream(self, node, state):
        place = dict(places(self.site))[node]
        self.site.hosts['proxy'].run(f"""sed -i 's/{place}.*;/{place}{state};/' /etc/nginx/sites-available/mattermost
            nginx -s reload""")

    def test_the_last_node_in_nginx_is_not_drained(self):
        self.open(start_nginx, 2)
        self.set_upstream('node2', ' down')
        guide = Guide(self.site, 'restart', '--confirm-manual', '--journal', self.journal)
        guide.see("not yet +By the nodes' counters, requests go to the other nodes and not to node2")
        guide.see('Do not run this step')
        self.assertNotIn('Type run to', guide.text)

        second = Guide(self.site, 'restart')
        second.see(f'is already running on this cluster.*\n.*--resume {self.journal}\n.* abort {self.journal}\n')
        self.assertEqual(second.process.wait(), 2)
        self.assertIn('Take node1 out', self.desktop.output(self.desktop.program, 'guide', self.site.file, 'restart'))

        self.set_upstream('node2', '')
        guide.see("users' requests reach node2")
        guide.see('Type run to')
        self.assertEqual(self.user.failures(), [])

    def test_one_node_is_drained_started_and_put_back(self):
        self.open(start_nginx, 2)
        Guide(self.site, 'drain', 'node2').walk()
        self.site.tell('stop node2')
        wait_for(lambda: self.check()['state'] == 'critical', 'the stop')
        Guide(self.site, 'start', 'node2').walk()
        Guide(self.site, 'undrain', 'node2').walk()
        self.assertNotIn(' down;', self.site.hosts['proxy'].run('cat /etc/nginx/sites-available/mattermost'))
        self.assertEqual(self.user.failures(), [])

    def test_a_draining_that_is_cut_short_is_undone_and_then_run_whole(self):
        self.open(start_nginx, 2)
        proxy, config = self.site.hosts['proxy'], '/etc/nginx/sites-available/mattermost'
        proxy.run("""touch /run/hold; cd /usr/local/bin; [ ! -e nginx ] || mv nginx nginx.real; echo '#!/bin/sh
            while [ "$1" = -t ] && [ -e /run/hold ]; do touch /run/held; sleep 0.1; done
            exec $(command -v nginx.real || echo /usr/sbin/nginx) "$@"' >nginx; chmod a+rx nginx""")
        guide = Guide(self.site, 'restart', '--confirm-manual', '--journal', self.journal)
        guide.see('Type run to')
        guide.run()
        wait_for(lambda: proxy.run('ls /run/held 2>/dev/null || true'), 'the change of the file')
        self.assertEqual(proxy.run(f'cat {config}').count(' down;'), 1)
        guide.type('cancel')
        wait_for(lambda: '"cancelled"' in self.journal.read_text(), 'the end of the command')
        self.assertNotIn(' down;', proxy.run(f'cat {config}'))

        proxy.run('rm /run/hold')
        guide.run()
        guide.walk(r'\] Stop Mattermost on node1')
        self.assertEqual(self.user.failures(), [])

    def test_a_wrong_yes_behind_ip_hash_is_undone_at_once(self):
        self.open(lambda site: start_nginx(site, 'ip_hash;\n', 'add_header X-Upstream $upstream_addr always;'), 2)
        self.user.failures()  # a silent site, where the counters cannot tell
        self.set_upstream('node2', ' down')
        guide = Guide(self.site, 'restart', '--confirm-manual', '--journal', self.journal)
        guide.see('reached node1, and none reached node2')
        guide.see(r'does not answer this.\n +Does the proxy send users to node2\? \[yes\]')
        self.assertNotIn('Type run to', guide.text)
        guide.type('yes')
        guide.see('Type run to')
        guide.run()
        script = guide.see(r'put it back into the proxy.*\n' + SCRIPT)[1]
        wait_for(lambda: 'own commands are withdrawn' in guide.text, 'the withdrawal')
        wait_for(lambda: self.check()['state'] == 'critical', 'the outage')
        self.site.hosts['proxy'].run(script.replace('sudo ', 'PATH=/srv/bin:$PATH '))
        wait_for(lambda: self.check()['state'] != 'critical', 'the end of the outage')

        guide.process.kill()
        guide.process.wait()
        again = Guide(self.site, 'restart')
        again.see('(?s)was interrupted.*It was left at step 1 of .*Type resume to go on')
        again.type('chat')
        self.assertEqual(again.process.wait(), 2)
        abort = Guide(self.site, 'abort', self.journal)
        abort.see('to undo: Put node1 back into the proxy')
        self.assertEqual(abort.process.wait(), 0)
        Guide(self.site, 'restart').see(r'\[1/')

    def test_behind_haproxy_with_a_reload_and_a_signature(self):
        self.open(start_haproxy)
        shell(f"""mkdir -m 700 keys; export GNUPGHOME=$PWD/keys
            gpg --batch --passphrase '' --quick-generate-key vendor ed25519
            gpg --armor --export >pubkey.gpg; gpg --detach-sign {TARBALL}
            gpg --with-colons --fingerprint | awk -F: '/^fpr/ {{ printf "%s", $10; exit }}' >fingerprint
            gpgconf --kill all""", cwd=self.site.shared)
        file = self.desktop.home / '.local/share/rollcall/upgrade/mattermost.json'
        data = json.loads(file.read_text())
        data['downloads']['fingerprint'] = (self.site.shared / 'fingerprint').read_text()
        for row in data['releases']:
            row.pop('sha256', None)
        file.write_text(json.dumps(data))
        guide = self.upgrade()
        guide.walk(r'\] Stop Mattermost on node1')
        self.assertIn('Good signature', guide.text)
        self.assertIn('its state there is MAINT', str(self.check()['findings']))
        self.site.hosts['proxy'].run('kill -USR2 $(cat /run/haproxy.pid)')
        commands = guide.see(r'The proxy leads to node1 again.*\n' + SCRIPT)[1].replace('sudo ', '')
        with self.assertRaises(AssertionError, msg='socat exits with 0 when HAProxy refuses'):
            self.site.hosts['proxy'].run(commands.replace('node1', 'node9'))
        self.site.hosts['proxy'].run(commands)
        guide.walk()
        self.assertLessEqual(guide.answers, 5)
        self.assert_unnoticed(guide, NEW)

    def test_the_other_nodes_die_half_way(self):
        self.open(start_nginx)
        guide = self.upgrade()
        guide.walk(r'\] Stop Mattermost on node2')
        guide.see('Type run to')
        guide.type('run')
        name = guide.see(r'Type (\S+) to run these')[1]
        self.site.tell('stop node1\nstop node3')
        guide.see('Do not stop node2; put it back into the proxy')
        guide.type(name)
        guide.see('not safe now')
        self.assertEqual(self.site.hosts['node2'].jobs(), [])
        wait_for(lambda: self.user.results.count(502) > 100, 'an outage')
        self.site.tell('start node1\nstart node3')
        guide.see('It is safe to go on')
        guide.walk()
        guide.see(r' [1-9]\d* of \S+ test requests through the proxy failed')
        guide.see('Longest gap')

    def test_aborted_and_guided_back(self):
        self.open(start_haproxy, 2)
        self.site.hosts['node1'].run('echo Defaults umask=077 >>/etc/sudoers')  # what root writes, only root can read
        guide = self.upgrade()
        guide.walk(r'\] Start Mattermost \S+ on node2')
        guide.type('abort')
        self.assertEqual(guide.process.wait(), 2)
        guide = Guide(self.site, 'rollback', self.journal)
        guide.see('The database schema has moved')
        guide.walk(r'\] Take node1 out')
        guide.process.kill()
        guide.process.wait()
        guide = Guide(self.site, 'rollback', self.journal)
        guide.walk()
        self.assert_unnoticed(guide, OLD)
        self.assertEqual(self.site.hosts['database'].run('cat /home/deploy/locked-out.txt'), 'new@example.com')

    def test_a_package_gets_the_planned_version_and_the_old_one_back(self):
        self.open(start_nginx, 2)
        self.site.configure(install={'kind': 'package'})
        for version in (OLD, OLD + '1', '10.11.23', NEW, '12.0.0'):
            shell(f"""mkdir -p apt p{version}/opt p{version}/DEBIAN; cd p{version}; (cd opt; {release(version)})
                printf 'Package: mattermost\\nVersion: {version}-0\\nArchitecture: all\\n' >DEBIAN/control
                printf 'Maintainer: vendor\\nDescription: server\\n' >>DEBIAN/control
                printf '#!/bin/sh\\n[ -z "$2" ] || /srv/bin/systemctl start --no-block mattermost\\n' >DEBIAN/postinst
                chmod +x DEBIAN/postinst; dpkg-deb -b . ../apt; cd ../apt; dpkg-scanpackages -m . >Packages""",
                  cwd=self.site.shared)
        for name in self.site.nodes:
            self.site.hosts[name].run(f"""rm -rf /etc/apt/sources.list.d /etc/apt/apt.conf.d/*
                mkdir -p /var/lib/dpkg /var/lib/apt/lists /var/cache/apt/archives /var/log/apt
                echo 'deb [trusted=yes] file:/srv/apt ./' >/etc/apt/sources.list
                dpkg -i /srv/apt/mattermost_{OLD}-0_all.deb""")
        guide = self.upgrade()
        guide.walk(r'\] Watch node1')
        self.assertEqual(self.site.hosts['node1'].run('dpkg-query -W mattermost').split()[1], f'{NEW}-0')
        guide.type('rollback')
        guide.see('The database schema has moved')
        guide.walk()
        self.assert_unnoticed(guide, OLD, status=2)

    def test_a_masked_unit_is_not_stopped_and_a_full_disk_does_not_prevent_an_abort(self):
        self.open(start_nginx, 2)
        node = self.site.hosts['node1']
        node.run(r"printf 'LoadState=masked\nActiveState=active\nUnitFileState=masked\n' >/etc/unit-properties")
        guide = Guide(self.site, 'restart')
        guide.see('(?s)Refused.*node1 is masked')
        self.assertEqual(guide.process.wait(), 2)
        runs = '/home/deploy/.rollcall-runs'
        node.run(f'rm /etc/unit-properties; mkdir {runs}')
        guide = Guide(self.site, 'restart')
        guide.walk(r'\] Stop Mattermost on node1')
        guide.see('Type run to')
        for room in ('nr_inodes=1', 'nr_inodes=3', 'size=4k'):
            node.run(f'mount -t tmpfs -o {room} tmpfs {runs}')
            guide.run()
            guide.see('did not run, because the disk of .* is full')
        guide.type('abort')
        guide.see('aborted')
        self.assertEqual(node.jobs(), [])

    def test_a_dump_of_mariadb_and_one_that_fails(self):
        self.open(start_nginx, 2)
        database = self.site.hosts['database']
        database.run("""install -d -o mysql /run/mysqld /var/lib/mysql; mariadb-install-db --user=mysql
            mariadbd --user=mysql >/dev/null 2>&1 &""")
        wait_for(lambda: database.run('mysql -Ne "SELECT 1" || true'), 'MariaDB')
        database.run('mysql -e "CREATE DATABASE mattermost"')
        report_mysql(self.site)
        guide = self.upgrade('10.11.24')
        guide.walk(r'\] Back up')
        guide.run()
        guide.see('The proof was rejected')
        guide.type('yes')
        guide.see('needs a new proof or an override')
        database.run('mysql -e "DROP DATABASE mattermost"')
        guide.run()
        guide.see('A command of this step failed')
        database.run('mysql -e "CREATE DATABASE mattermost; CREATE TABLE mattermost.Posts AS SELECT 1 AS Id"')
        guide.run()
        guide.see('The dump of the database mattermost .* is whole, and holds the posts')

    def test_a_dead_nodes_log_in_another_folder_names_the_cause(self):
        self.open(start_nginx, 2)
        self.site.hosts['node2'].run("""mkdir -m 700 /var/log/chat; cd /var/log/chat
            printf '"LogSettings": {\\n"FileLocation": "/var/log/chat"\\n' >/opt/mattermost/config/config.json
            echo "info [$(date -Is)] Before the rotation" | gzip >mattermost-2026.log.gz
            echo "error [$(date -Is)] cannot create store: an unheard-of reason" >mattermost.log""")
        self.site.tell('stop node2')
        wait_for(lambda: self.check()['state'] == 'critical', 'the outage')
        program, archive = self.desktop.program, self.site.shared / 'bundle.zip'
        self.assertRegex(self.desktop.output(program, 'check', self.site.file, '--logs', '--timeout', '30s'),
                         'CRITICAL: node2 cannot start.*unheard-of reason')
        self.desktop.output(program, 'bundle', self.site.file, '-o', archive)
        self.assertRegex(self.desktop.output(program, 'logs', archive), '(?s)Before the rotation.*unheard-of')

    def test_a_crash_is_read_back_to_its_first_line_and_local_times_get_the_hosts_zone(self) -> None:
        self.open(start_nginx, 2)
        self.site.hosts['node2'].run(r"""cd /usr/local/bin
            (echo 'panic: an unheard-of reason'; printf 'main.wait()\n\tmain.go:%d +0x1d\n' $(seq 1000)) |
                sed "s/^/$(date -u +%FT%TZ) node2 mattermost[7]: /" >journal
            rm -f journalctl date
            printf '#!/bin/sh\ntail -n "$4" /usr/local/bin/journal\n' >journalctl
            printf '#!/bin/sh\nTZ=EST5 exec /bin/date "$@"\n' >date
            chmod 755 journalctl date
            mkdir -p /opt/mattermost/logs
            echo 'info [2020-01-01 04:00:00] Local' >/opt/mattermost/logs/mattermost.log""")
        self.site.tell('stop node2')
        wait_for(lambda: self.check()['state'] == 'critical', 'the outage')
        program = self.desktop.program
        self.assertRegex(self.desktop.output(program, 'check', self.site.file, '--logs', '--timeout', '30s'),
                         'CRITICAL: node2 crashed.*unheard-of reason')
        self.assertRegex(self.desktop.output(program, 'logs', self.site.file, '--timeout', '30s'),
                         '2020-01-01T09:00:00.000Z node2 info +Local')
