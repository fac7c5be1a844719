# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Debian's PostgreSQL as a primary and a streaming replica, each on its own host."""
import json
import shlex
import subprocess
import time
import zipfile

from live.hosts.guided import Guide
from live.hosts.machines import NEW, Host, Site, shell
from support.desktop import wait_for

PASSWORD = "it's a \\ Tr0ub4dor"
CONTROL = 'pg_ctlcluster "$(ls /usr/lib/postgresql | tail -1)" main '
SCHEMA = f"""CREATE ROLE rollcall LOGIN PASSWORD $${PASSWORD}$$ IN ROLE pg_monitor;
    CREATE ROLE replicator LOGIN REPLICATION PASSWORD 'replication-secret';
    CREATE TABLE posts AS SELECT generate_series(1, 1000) AS id; ANALYZE posts;
    CREATE TABLE threadmemberships AS SELECT generate_series(1, 4321); ANALYZE threadmemberships;
    CREATE TABLE db_lock (id text, expireat bigint);
    CREATE TABLE db_migrations AS SELECT 141 AS version, 'add_remoteid' AS name;
    CREATE TABLE clusterdiscovery AS SELECT 'retired' AS hostname, 1::bigint AS lastpingat;
    GRANT SELECT ON db_lock, db_migrations, clusterdiscovery TO rollcall"""


class Server(Host):
    def sql(self, *statements):
        return self.run('cd /; runuser -u postgres -- psql -qAt -v ON_ERROR_STOP=1 mattermost' +
                        ''.join(' -c ' + shlex.quote(each) for each in statements))

    def leave_open(self, name, statement, state, database='mattermost'):
        """Returns the session's pid once its row in pg_stat_activity is in that state."""
        self.run(f'cd /; (echo {shlex.quote(statement + ";")}; sleep 600) 2>&- | '
                 f'PGAPPNAME={shlex.quote(name)} runuser -u postgres psql {database} >/dev/null 2>&1 &')
        query = f"SELECT pid FROM pg_stat_activity WHERE application_name = '{name}' AND {state}"
        return wait_for(lambda: self.sql(query), name)

    def set(self, setting):
        self.sql('ALTER SYSTEM SET ' + setting, 'SELECT pg_reload_conf()')

    def as_admin(self, command):
        return self.run('runuser -u deploy -- bash -c ' + shlex.quote(command))

    def log(self):
        return self.run('cat /var/log/postgresql/*.log')


class Stage:
    desktop = None

    def setUp(self):
        self.site = site = self.enterContext(Site())
        site.open(self.desktop, 2)
        shell('echo 1 >/proc/sys/net/ipv4/ip_forward')
        self.db1, self.db2 = servers = [Server(site.shared, f'db{number}', 20 + number) for number in (1, 2)]
        for server in servers:
            site.callback(server.power_off)
            server.run(f'ip route add 10.10.0.0/16 via {server.network}.1')
        self.start_servers()
        self.password = site.shared / 'password'
        self.password.touch(0o600)
        self.password.write_text(PASSWORD)
        self.database = {'login': {'user': 'rollcall', 'password': {'file': str(self.password)}},
                         'servers': [{'name': each.name, 'host': f'{each.network}.2', 'ssh': each.login}
                                     for each in servers]}
        site.configure(database=self.database, rules={'replicaLag': '2s'})
        self.expect()

    def rollcall(self, command, *words, **environment):
        return subprocess.run([self.desktop.program, command, self.site.file, *words], text=True, check=False,
                              env=self.desktop.environment | environment, stdout=subprocess.PIPE).stdout

    def expect(self, *wanted, **environment):
        """Waits for exactly these findings of the database, as `code severity`, and returns the first."""
        found = {}

        def is_so():
            self.report = json.loads(self.rollcall('check', '--json', **environment))
            found.clear()
            found.update({f'{each["code"][9:]} {each["severity"]}': each
                          for each in self.report['findings'] if each['code'].startswith('database.')})
            return set(found) == set(wanted)
        try:
            wait_for(is_so, wanted, 60)
        except AssertionError:
            self.fail(f'{wanted} != {[(key, each["message"]) for key, each in found.items()]}')
        return found[wanted[0]] if wanted else None

    def follow(self, finding):
        """Runs every command of the advice."""
        hosts = {'db1': self.db1.as_admin, 'db2': self.db2.as_admin, None: shell}
        return '\n'.join(hosts[step['host']](f'cd /; {{ {step["command"]}; }} 2>&1 || true')
                         for step in finding['advice'] if step['command'])

    def roles(self):
        return [(each['role'], each['lagBytes']) for each in self.report['databases']]

    def watch(self):
        """Returns the process and the file of its output."""
        path = self.site.shared / 'watch.jsonl'
        with path.open('w') as output:
            process = self.desktop.start(self.desktop.program, 'watch', self.site.file, '--json', stdout=output)
        self.site.callback(process.kill)
        return process, path


class Scenes(Stage):
    def start_servers(self):
        for server in (self.db1, self.db2):
            server.run("""
                rm -rf /etc/postgresql /var/log/postgresql; install -d -o postgres /run/postgresql /var/lib/postgresql
                pg_createcluster "$(ls /usr/lib/postgresql | tail -1)" main -o 'listen_addresses=*' -- --no-sync
                echo 'host all,replication all 10.10.0.0/16 scram-sha-256' | tee -a /etc/postgresql/*/main/pg_hba.conf
                runuser -u postgres -- sh -c 'umask 077; echo "*:*:*:replicator:replication-secret" >~/.pgpass'""")
        self.db1.run(CONTROL + 'start; cd /; runuser -u postgres createdb mattermost')
        self.db1.sql(SCHEMA)
        self.db2.run(f"""cd /var/lib/postgresql/*/; rm -r main; PGPASSWORD=replication-secret \\
            runuser -u postgres -- pg_basebackup -h 10.10.21.2 -U replicator -c fast -R -D main; {CONTROL} start""")

    def test_the_four_kinds_of_lag(self):
        self.db1.sql('INSERT INTO posts VALUES (0)')
        wait_for(lambda: self.db2.sql("SELECT now() - pg_last_xact_replay_timestamp() > '3 s'") == 't', 'idleness')
        self.report = json.loads(self.rollcall('check', '--json'))
        self.assertEqual((self.report['state'], self.roles()), ('ok', [('primary', None), ('replica', 0)]))

        self.db2.sql('SELECT pg_wal_replay_pause()')
        paused = self.expect('replica_lag warning')
        self.assertIn('db2 has paused', self.report['verdict'])
        self.follow(paused)
        self.expect()

        sender = self.db1.sql('SELECT pid FROM pg_stat_replication')
        self.db1.run(f'kill -STOP {sender}')
        self.db1.sql('INSERT INTO posts SELECT generate_series(1, 20000)')
        self.assertRegex(self.follow(self.expect('replica_lag warning')), r' 0 +\| +f')
        self.assertGreater(self.roles()[1][1], 1_000_000)

        self.db1.sql('ALTER ROLE replicator NOLOGIN')
        self.db1.run(f'kill {sender}; kill -CONT {sender}')
        self.assertIn('could not connect', self.follow(self.expect('replica_disconnected warning')))

        self.db1.set("synchronous_standby_names = '*'")
        self.db1.run(CONTROL + 'restart')
        self.db1.leave_open('writer', 'INSERT INTO posts VALUES (0)', "wait_event = 'SyncRep'")
        blocked = self.expect('blocked warning', 'replica_disconnected warning')
        self.assertIn('synchronous replica', blocked['message'])
        self.follow(blocked)
        self.expect('replica_disconnected warning')

    def test_locks_indexes_slots_wraparound_and_connections(self):
        root = self.db1.leave_open('Report for Ingrid', "BEGIN; SELECT 'private-literal' FROM posts", "query ~ 'posts'")
        self.db1.leave_open('migration', 'ALTER TABLE posts ADD x int', "wait_event_type = 'Lock'")
        self.db1.leave_open('user', 'SELECT 1 FROM posts', "wait_event_type = 'Lock'")
        blocked = self.expect('blocked warning')
        self.assertIn(f'{root} (postgres, Report for Ingrid, idle in transaction)', blocked['message'])
        for name, options in (('a.zip', []), ('b.zip', ['--redact', 'identities'])):
            self.rollcall('bundle', *options, '-o', self.site.shared / name)
            with zipfile.ZipFile(self.site.shared / name) as bundle:
                self.assertIn('databases/db2/status.json', ' '.join(bundle.namelist()))
                content = b''.join(map(bundle.read, bundle.namelist()))
            self.assertNotRegex(content, b'private-literal|replication-secret|Tr0ub4dor')
            self.assertNotIn(b'Ingrid', content)
        self.follow(blocked)

        self.db1.sql('INSERT INTO posts VALUES (1, 1)')
        self.assertRaises(AssertionError, self.db1.sql, 'CREATE UNIQUE INDEX CONCURRENTLY broken ON posts (id)')
        self.db1.sql('DELETE FROM posts WHERE x = 1')
        self.follow(self.expect('invalid_index warning'))

        self.db1.set("max_wal_size = '32MB'")
        self.db1.sql("SELECT pg_create_physical_replication_slot('gone', true)",
                     *['INSERT INTO posts VALUES (NULL)', 'SELECT pg_switch_wal()'] * 3)
        self.follow(self.expect('slot warning'))

        self.db1.set('autovacuum = off')
        self.db1.sql("UPDATE pg_database SET datfrozenxid = '3700000000' WHERE datname = 'postgres'")
        self.follow(self.expect('wraparound warning'))

        crowd = ('cd /; for i in $(seq %d); do '
                 'runuser -u postgres -- psql -c "SELECT pg_sleep(600)" >/dev/null 2>&1 & done')
        self.db1.run(crowd % 90)
        self.assertIn('active', self.follow(self.expect('connections warning')))
        self.assertIn('most connections to db1 is localhost', str(self.report['problems']))
        self.db1.run(crowd % 8)
        self.expect('connections critical')

    def long_statements(self, *sessions):
        """What the server tells of these sessions, each a database and the rest of a slow statement."""
        for database, rest in sessions:
            self.db1.run(f'cd /; runuser -u postgres -- psql {database} '
                         f'-c {shlex.quote("SELECT pg_sleep(600), " + rest)} >/dev/null 2>&1 &')
        slow = "FROM pg_stat_activity WHERE wait_event = 'PgSleep' AND now() - query_start > '1 s'"
        wait_for(lambda: self.db1.sql('SELECT count(*) ' + slow) == str(len(sessions)), sessions)
        path = self.site.shared / 'statements.zip'
        self.rollcall('bundle', '-o', path)
        with zipfile.ZipFile(path) as bundle:
            status, = (bundle.read(name) for name in bundle.namelist() if name.endswith('db1/status.json'))
        path.unlink()
        self.db1.sql('SELECT pg_terminate_backend(pid) ' + slow)
        self.assertNotIn(b'private', status)
        return {each['text'].removeprefix('SELECT pg_sleep(?), '): each['count']
                for each in json.loads(status)['statements']}

    def test_long_statements_leave_the_server_without_their_values(self):
        cases = [("'private''s -- ü', -4.2e+17 AS \"it's\", x'1f'", '??, -?+? AS "it\'s", x?'),
                 ("/* private's */ id -- private's\r, 'private\nprivate' FROM posts p2", 'id , ? FROM posts p2'),
                 ('id, id, id, id FROM posts WHERE id IN (1,2,3,4)', '... FROM posts WHERE id IN (?, ...)'),
                 (r"E'private\' private', 'private'", 'E...'),
                 (r"E'private\\' || 'private\', ' private'", 'E? || ...'),
                 ('$ü$ private $$ private $ü$', '...'),
                 ('1 /* private /* private */ private */', '? ...'),
                 (f"md5('{'private ' * 200}')", 'md5(...'),
                 (f"now() /* {'private ' * 200} */", 'now() ...')]
        for batch in (cases[:3], cases[3:6], cases[6:]):
            self.assertEqual(self.long_statements(*(('mattermost', sent) for sent, _ in batch)),
                             {shown: 1 for _, shown in batch})
        alike = self.long_statements(('mattermost', '1'), ('mattermost', '2'), ('postgres', 'now()'))
        self.assertEqual(alike, {'?': 2})

    def test_the_connection_limits_of_a_role_and_a_database(self):
        self.db1.sql("CREATE ROLE \"mm'User\" LOGIN PASSWORD 'made-up' CONNECTION LIMIT 4",
                     "CREATE ROLE reports LOGIN PASSWORD 'made-up' CONNECTION LIMIT 1")
        client = 'PGPASSWORD=made-up psql -h 10.10.21.2 mattermost "%s" -c "SELECT pg_sleep(%d)"'

        def connect(*users):
            for user in users:
                self.db1.run(client % (user, 600) + ' >/dev/null 2>&1 &')
        connect('reports', *["mm'User"] * 3)
        wait_for(lambda: self.db1.sql("SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'PgSleep'") == '4',
                 'the clients')
        self.expect()
        connect("mm'User")
        full = self.expect('connections critical')
        self.assertEqual(full['message'], "The role mm'User has reached its connection limit on db1.")
        self.assertGreater(self.report['databases'][0]['connections'], 5)
        self.assertRaisesRegex(AssertionError, 'too many connections', self.db1.run, client % ("mm'User", 0))
        self.follow(full)
        self.expect()

        for limit in (6, 5):  # Rollcall gets the last connection, and then none
            self.db1.sql(f'ALTER DATABASE mattermost CONNECTION LIMIT {limit}')
            full = self.expect('connections critical')
            self.assertEqual(full['message'], 'The database mattermost has reached its connection limit on db1.')
        self.follow(full)
        self.db1.run(client % ("mm'User", 0))

        self.db1.sql('ALTER DATABASE mattermost SET rds.rds_superuser_reserved_connections = 91')
        self.assertEqual(self.expect('connections critical')['evidence']['most'], 6)

    def test_a_replica_that_is_delayed_on_purpose(self):
        self.db2.set("recovery_min_apply_delay = '1h'")
        self.site.configure(database=self.database | {'servers': self.database['servers'][:1]})
        wait_for(lambda: self.db1.sql('INSERT INTO posts VALUES (0)',
                                      "SELECT replay_lag > '4 s' FROM pg_stat_replication") == 't', 'the lag')
        self.assertIn('database.delayedReplicas', str(self.expect('replica_lag warning')['advice']))
        for name in self.db1.sql('SELECT client_addr, application_name FROM pg_stat_replication').split('|'):
            self.site.configure(database=self.site.cluster['database'] | {'delayedReplicas': [name]})
            self.expect()
        self.site.configure(database=self.database | {'delayedReplicas': []})
        self.expect()
        self.assertGreater(self.roles()[1][1], 0)

    def test_outages_and_roles(self):
        self.site.configure(timeout='3s')
        self.db1.run('pkill -STOP -u postgres')
        begun = time.monotonic()
        frozen = self.expect('unreachable unknown')
        self.assertRegex(frozen['message'], 'This computer cannot reach .* db1 .no answer within 3 s')
        print(f'frozen: {time.monotonic() - begun:.1f} s', end=' ', flush=True)
        self.assertEqual(self.follow(frozen), '0')
        self.db1.run('pkill -CONT -u postgres')
        self.db2.run(CONTROL + 'stop')
        self.assertIn('no response', self.follow(self.expect('unreachable warning')))
        self.db2.run(CONTROL + 'start')

        self.site.tell('fault database-primary-down')  # the nodes lose their database
        self.db1.set('default_transaction_read_only = on')
        self.assertIn('postgresql.auto.conf', self.follow(self.expect('read_only critical')))
        self.db1.run(CONTROL + 'stop')
        self.expect('unreachable critical', 'no_primary critical', 'replica_disconnected warning')
        self.assertRegex(self.report['verdict'], '^The database server db1 is down')
        self.assertIn(('component.failed', 'database.unreachable'),
                      [(each['code'], each.get('causedBy')) for each in self.report['findings']])
        self.db2.sql('SELECT pg_promote()')
        self.db1.run(CONTROL + 'start')
        split = self.expect('two_primaries critical', 'read_only critical')
        self.assertEqual(split['evidence']['newest'], 'db2')
        self.follow(split)

    def test_access(self):
        self.expect(PGSERVICE='none', PGOPTIONS='-c wrong=1', PGTZ='Nowhere', PGTARGETSESSIONATTRS='standby')
        self.db1.sql('REVOKE pg_monitor FROM rollcall')
        self.assertIn('not a member of pg_monitor', self.expect('access warning')['message'])
        self.follow(self.report['databases'][0]['findings'][0])
        self.password.write_text('wrong-password')
        self.assertIn('password authentication failed', self.expect('access warning')['message'])
        self.password.write_text(PASSWORD)

        self.site.configure(database={'servers': self.database['servers']})
        self.expect(PGPASSWORD=PASSWORD)
        self.assertEqual(self.roles(), [(None, None)] * 2)
        self.assertIn('only reachability', str(self.report['coverage']))

        shell("""openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=rollcall -keyout db.key -out db.pem \\
            -addext subjectAltName=IP:10.10.21.2; install -o postgres -m 600 db.key server.key""", cwd=self.site.shared)
        for server in (self.db1, self.db2):
            server.run("sed -i '$s/^host\\(.*\\)/hostssl all rollcall all scram-sha-256 clientcert=verify-ca\\n&/' "
                       '/etc/postgresql/*/main/pg_hba.conf')
            for setting in ("_cert_file = '/srv/db.pem'", "_ca_file = '/srv/db.pem'",
                            "_key_file = '/srv/server.key'", ' = on'):
                server.set('ssl' + setting)
        self.site.configure(database=self.database | {'tls': {}})
        self.assertIn('certificate verify failed', self.expect('access warning')['message'])
        certificate = str(self.site.shared / 'db.pem')
        tls = {'caFile': certificate, 'clientCertificate': certificate,
               'clientKey': {'file': str(self.site.shared / 'db.key')}}
        self.site.configure(database=self.database | {'tls': tls}, jumpHost=self.db2.login)
        self.db1.set('log_connections = on')
        self.assertRegex(self.expect('access warning')['message'], 'db2 .* does not match host name')
        self.assertEqual(self.roles()[0], ('primary', None))
        self.assertNotIn('host=10.10.21.1', self.db1.log())

        named = self.database | {'tls': tls, 'certificateName': 'rollcall'}
        self.site.file.write_text(json.dumps(self.site.cluster | {'database': named}))
        self.assertIn('secret.untrusted', self.rollcall('check', '--json'))
        self.site.configure(database=named)
        self.expect()
        self.assertEqual([role for role, _ in self.roles()], ['primary', 'replica'])
        self.site.configure(database=named | {'certificateName': 'other.test'})
        self.assertIn('does not match host name', self.expect('access warning')['message'])

    def test_a_watch_keeps_one_connection_and_sends_few_statements(self):
        self.db1.set("shared_preload_libraries = 'pg_stat_statements'")
        self.db1.set('log_connections = on')
        self.db1.run(CONTROL + 'restart')
        self.db1.sql('CREATE EXTENSION pg_stat_statements')
        watch = self.desktop.start(self.desktop.program, 'watch', self.site.file)
        query = ("SELECT coalesce(sum(calls) FILTER (WHERE query ~ 'pg_control_system'), 0), sum(calls), "
                 "sum(total_exec_time) FROM pg_stat_statements WHERE userid = 'rollcall'::regrole")
        wait_for(lambda: int(self.db1.sql(query).split('|')[0]) >= 5, 'five rounds')
        watch.terminate()
        watch.wait()
        rounds, statements, milliseconds = map(float, self.db1.sql(query).split('|'))
        print(f'{statements / rounds:.0f} statements, {milliseconds / rounds:.1f} ms a round', end=' ', flush=True)
        self.assertLessEqual(statements / rounds, 10)
        self.assertEqual(self.db1.log().count('connection authorized: user=rollcall'), 1)
        self.assertNotRegex(self.db1.log(), 'rollcall@mattermost (ERROR|LOG:  could not)')

    def test_preflight_and_a_blocked_migration(self):
        self.site.publish_release()
        self.site.start_database()
        guide = Guide(self.site, 'upgrade', '--to', NEW, '--journal', self.site.shared / 'journal')
        plan = ' '.join(self.rollcall('guide', 'upgrade', '--to', NEW).split())
        for seen in ('threadmemberships 4,321', 'may open 600 connections, and the primary accepts 97', 'retired'):
            self.assertIn(seen, plan)
        self.assertNotIn('Check which version you run', plan)
        guide.walk(r'\] Stop Mattermost')
        reader = self.db1.leave_open('export', 'BEGIN; SELECT count(*) FROM posts', "query ~ 'posts'")
        guide.walk(rf'Session {reader} \(postgres, export')
        self.db1.sql(f'SELECT pg_terminate_backend({reader});')
        guide.see('No long transaction was open on db1')
        self.assertIn('No node holds the migration lock. Last finished migration: 141 add_remoteid',
                      ' '.join(guide.text.split()))
        root = self.db1.leave_open('report', 'BEGIN; INSERT INTO posts VALUES (0)', "query ~ 'posts'")
        self.db1.sql("INSERT INTO db_lock VALUES ('mm-lock-key', extract(epoch FROM now()) + 600)")
        self.db1.leave_open('migration', 'CREATE INDEX CONCURRENTLY ON posts (id)', "wait_event_type = 'Lock'")
        guide.see(rf'Index build on posts: waiting for writers before build. .* session {root} \(postgres, report')
        self.db1.sql('UPDATE db_lock SET expireat = expireat + 15')
        guide.see('its lock is alive')
        guide.see('lock is left over')
        self.expect('blocked warning')  # and no invalid index

    def fail_over(self):
        return Guide(self.site, 'database-failover', 'db2', '--journal', self.site.shared / 'journal')

    def test_a_failover_loses_no_committed_row(self):
        self.site.configure(install={'kind': 'tarball', 'config': 'database'})
        self.db1.run("""cd /; (for i in $(seq 2000 99999); do echo "INSERT INTO posts VALUES ($i) RETURNING id;"
            sleep 0.02; done) 2>&- | runuser -u postgres -- psql -qAt mattermost >/run/committed 2>/dev/null &""")
        guide = self.fail_over()
        guide.walk(r'\] Promote db2')
        self.assertIn('so no commit is lost', guide.text)
        self.db1.run(CONTROL + 'start')
        self.assertRaisesRegex(AssertionError, 'read-only', self.db1.sql, 'INSERT INTO posts VALUES (0)')
        guide.see('still streams')
        self.db1.run(CONTROL + 'stop')
        guide.see('It is safe to go on')
        guide.walk()
        committed = self.db1.run('cat /run/committed').split()
        self.assertGreater(len(committed), 20)
        self.assertLessEqual(set(committed), set(self.db2.sql('SELECT id FROM posts').split()))
        print(f'{len(committed)} commits', end=' ', flush=True)
        self.expect()
        self.assertEqual(([role for role, _ in self.roles()], guide.answers), (['replica', 'primary'], 1))
        self.assertIn('Are failovers of this database done by hand?', guide.text)
        Guide(self.site, 'rollback', self.site.shared / 'journal').see('a promotion cannot be undone')

    def test_a_failover_with_synchronous_commits_and_an_old_primary_that_returns(self):
        self.site.configure(install={'kind': 'tarball', 'config': 'database'})
        Guide(self.site, 'database-failover', 'db1').see('db1 is a primary already')
        self.db2.set("synchronous_standby_names = 'FIRST 1 (db1, db2)'")
        guide = self.fail_over()
        guide.walk(r'\] Promote db2')
        guide.see('Type run to')
        guide.run()
        self.db2.as_admin('cd /; ' + guide.see(r"wait for a synchronous replica.*: (sudo .*conf\(\)')")[1])
        guide.walk(r'\] Rebuild db1')
        self.db2.sql('INSERT INTO posts VALUES (0)')
        self.db1.run(f'rm /var/lib/postgresql/*/main/standby.signal; {CONTROL} start')
        guide.see('db1 and db2 are both primaries')
        self.db2.sql('ALTER ROLE replicator NOLOGIN')  # the copy fails
        guide.run()
        guide.see('Failed on')
        self.db1.run(CONTROL + 'start')
        self.assertEqual(self.db1.sql('SELECT pg_is_in_recovery()'), 't')
        self.db2.sql('ALTER ROLE replicator LOGIN')
        guide.run()
        guide.walk(r'\] Restore synchronous replication')
        guide.see('Type run to')
        self.db1.run(CONTROL + 'stop')
        guide.run()
        guide.see('Failed on')
        self.assertEqual(self.db2.sql('SHOW synchronous_standby_names'), '')
        self.db1.run(CONTROL + 'start')
        wait_for(lambda: self.db2.sql('SELECT state FROM pg_stat_replication') == 'streaming', 'the replica')
        guide.run()
        guide.walk()
        self.assertEqual(self.db2.sql('SELECT application_name, sync_state FROM pg_stat_replication'), 'db1|sync')
        self.assertEqual([each.sql('SHOW synchronous_standby_names') for each in (self.db1, self.db2)],
                         ['FIRST 1 (db1, db2)'] * 2)
        self.db2.sql('INSERT INTO posts VALUES (0)')

    def test_no_promotion_while_the_old_primary_is_only_silent_and_the_way_back(self):
        self.site.configure(timeout='3s')
        guide = self.fail_over()
        guide.walk(r'\] Stop the old primary')
        self.db1.run('pkill -STOP -u postgres')
        guide.type('status')
        guide.see('db1 is silent, which does not prove that it is stopped')
        self.assertNotIn('] Promote', guide.text)
        self.db1.run('pkill -CONT -u postgres')
        guide.run()
        guide.see(r'\] Promote db2')
        guide.type('abort')
        guide.process.wait()
        Guide(self.site, 'rollback', self.site.shared / 'journal').walk()
        self.expect()
        self.assertEqual([role for role, _ in self.roles()], ['primary', 'replica'])
