# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""PostgreSQL behind PgBouncer and endpoints, and with the marks and limits of managed services."""
import json
import re
import subprocess
import zipfile
from collections import Counter

from live.hosts.databases import CONTROL, PASSWORD
from live.hosts.guided import Guide
from live.hosts.machines import shell
from support.desktop import wait_for

UNSUPPORTED = """ALTER FUNCTION pg_last_xact_replay_timestamp RENAME TO replaced;
    CREATE FUNCTION pg_last_xact_replay_timestamp() RETURNS timestamptz
    LANGUAGE plpgsql AS $$BEGIN RAISE feature_not_supported USING MESSAGE = 'not supported for Aurora'; END$$"""
POOLER = """[databases]
mattermost = host=127.0.0.1
[pgbouncer]
listen_addr = *
pool_mode = transaction
auth_type = scram-sha-256
auth_file = /srv/users
logfile = /tmp/pgbouncer.log
pidfile = /tmp/pgbouncer.pid
"""


class Scenes:
    """For a class that also has databases.Scenes."""

    def unread(self):
        return next(each.get('parts', []) for each in self.report['coverage'] if each['aspect'] == 'database')

    def end_a_lock_without_a_shell(self):
        self.db1.sql("CREATE ROLE chief SUPERUSER LOGIN PASSWORD 'chief'")
        self.db1.leave_open('holder', 'BEGIN; LOCK posts', "query ~ 'LOCK' AND state ~ 'idle'")
        self.db1.leave_open('writer', 'INSERT INTO posts VALUES (0)', "wait_event_type = 'Lock'")
        step, = self.expect('blocked warning')['advice']
        self.assertIsNone(step['host'])
        shell('PGPASSWORD=chief ' + step['command'].replace('ADMIN', 'chief'))
        self.expect()

    def test_parts_that_cannot_be_read_and_the_marks_of_managers(self):
        self.rollcall('bundle', '--no-logs', '-o', self.site.shared / 'a.zip')
        with zipfile.ZipFile(self.site.shared / 'a.zip') as bundle:
            status = next(bundle.read(name) for name in bundle.namelist() if name.endswith('db2/status.json'))
        self.assertEqual(json.loads(status)['source'], {'host': '10.10.21.2', 'port': 5432})

        self.db2.leave_open('Patroni heartbeat', 'SELECT 1', 'true')
        self.fail_over().see('db2 is managed by Patroni.* patronictl switchover')
        for setting, refusal in (('cnpg.config_sha256', 'CloudNativePG.* cnpg promote'), ('rds.extensions', 'Amazon')):
            self.db1.sql(f"ALTER DATABASE mattermost SET {setting} = 'x'")
            self.fail_over().see('db1 is managed by ' + refusal)

        self.end_a_lock_without_a_shell()

        self.db1.sql('REVOKE EXECUTE ON FUNCTION pg_stat_get_wal_receiver FROM PUBLIC',
                     'REVOKE SELECT ON pg_locks FROM PUBLIC', 'ALTER TABLE db_lock DROP expireat',
                     'ALTER ROLE rollcall SET log_statement = "all"')
        wait_for(lambda: self.db2.sql("SELECT has_table_privilege('rollcall', 'pg_locks', 'select')") == 'f', 'replay')
        self.expect()
        self.assertEqual(self.unread(), ['db_lock', 'locks', 'replication'])
        self.assertEqual((self.report['state'], self.roles()), ('ok', [('primary', None), ('replica', None)]))
        audit = {each['id']: each['result'] for each in json.loads(self.rollcall('audit', '--json'))['checks']}
        self.assertEqual([audit['database.' + each] for each in ('replication', 'transactions', 'discovery')],
                         ['unknown', 'unknown', 'warn'])

        before = len(self.db1.log())
        watch, _ = self.watch()
        wait_for(lambda: self.db1.log()[before:].count('unread.clusterdiscovery') >= 7, 'five rounds')
        watch.terminate()
        watch.wait()
        self.assertEqual(self.db1.log()[before:].count('ERROR:  permission denied'), 3)  # together, then each alone

        self.db1.sql('GRANT EXECUTE ON FUNCTION pg_stat_get_wal_receiver TO PUBLIC', UNSUPPORTED,
                     'GRANT SELECT ON pg_locks TO PUBLIC', 'ALTER TABLE db_lock ADD expireat bigint',
                     "CREATE FUNCTION aurora_version() RETURNS text LANGUAGE sql AS 'SELECT 15::text'")
        before = len(self.db1.log())
        wait_for(lambda: self.expect() or self.unread() == ['replication'], 'all but replication')
        self.assertNotRegex(self.db1.log()[before:], 'ERROR:  (permission|not supported)')

        self.db1.sql('ALTER ROLE rollcall CONNECTION LIMIT 0')
        self.assertIn('too many connections for role', self.expect('access warning')['message'])

    def test_pgbouncer_and_a_consumer_that_confirms_nothing(self):
        self.db1.set('wal_level = logical')
        self.db1.set("max_wal_size = '32MB'")
        self.db1.run(CONTROL + 'restart')
        (self.site.shared / 'users').write_text(f'"rollcall" "{PASSWORD}"\n')
        (self.site.shared / 'pooler.ini').write_text(POOLER)
        self.db1.run('pgbouncer -d -u postgres /srv/pooler.ini')
        primary, replica = self.database['servers']
        self.site.configure(database=self.database | {'servers': [primary | {'port': 6432}, replica]})
        self.expect()
        self.assertEqual(([role for role, _ in self.roles()], self.unread()), (['primary', 'replica'], []))
        left = subprocess.check_output(['psql', '-XAt', 'host=10.10.21.2 port=6432 user=rollcall dbname=mattermost',
                                        '-c', 'SHOW statement_timeout', '-c', 'SHOW transaction_read_only'],
                                       env=self.desktop.environment | {'PGPASSWORD': PASSWORD}, text=True)
        self.assertEqual(left.split(), ['0', 'off'])
        self.fail_over().see('db1 is a pooler')

        self.db1.sql("SELECT pg_create_logical_replication_slot('export', 'test_decoding')")
        self.db1.run('cd /; runuser -u postgres -- pg_recvlogical -d mattermost -S export --start -f /tmp/changes '
                     '-F 0 >/dev/null 2>&1 &')
        wait_for(lambda: self.db1.sql('SELECT active FROM pg_replication_slots') == 't', 'the consumer')
        self.db1.run('pkill -STOP -x pg_recvlogical')
        self.db1.sql(*['INSERT INTO posts VALUES (0)', 'SELECT pg_switch_wal()'] * 3)
        slot = self.expect('slot warning')
        self.assertIn('export is connected, but holds back', slot['message'])
        self.assertIn('pg_recvlogical', self.follow(slot))

        self.db1.sql('ALTER ROLE rollcall CONNECTION LIMIT 0',
                     "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = 'rollcall'")
        wait_for(lambda: re.search('database.access.*login has been failing', self.rollcall('check', '--json'), re.S),
                 "the pooler's refusal")

        self.site.tell('fault database-primary-down')
        self.db1.run(CONTROL + 'stop -m immediate')
        for _ in range(2):  # PgBouncer answers differently once it has failed to connect
            report = json.loads(self.rollcall('check', '--json'))
            self.assertEqual([each['code'] for each in report['databases'][0]['findings']], ['database.unreachable'])

    def test_endpoints_that_move(self):
        """As with a name in DNS, only new connections go to the new server."""
        def point(port, server):
            (self.site.shared / 'next').write_text(f'exec socat - TCP:{server.network}.2:5432')
            (self.site.shared / 'next').rename(self.site.shared / str(port))
        endpoints = [{'name': 'writer', 'host': '127.0.0.1', 'port': 5001},
                     {'name': 'reader', 'host': '127.0.0.1', 'port': 5002}]
        for port in (5001, 5002):
            point(port, self.db1)
            self.site.callback(self.desktop.start('socat', f'TCP-LISTEN:{port},bind=127.0.0.1,fork,reuseaddr',
                                                  f'EXEC:sh {self.site.shared}/{port}').kill)
        self.site.configure(database=self.database | {'servers': endpoints})
        self.expect()
        self.assertEqual(self.roles(), [('primary', None)] * 2)
        Guide(self.site, 'database-failover', 'reader').see('list each server once')

        def wait_for_sessions(server, count):
            query = "SELECT count(*) FROM pg_stat_activity WHERE usename = 'rollcall' AND query ~ 'set_config'"
            wait_for(lambda: server.sql(query) == str(count), f'{count} sessions on {server.name}')
        _, output = self.watch()
        wait_for_sessions(self.db1, 2)
        point(5002, self.db2)
        wait_for_sessions(self.db2, 1)
        self.assertNotIn('two_primaries', output.read_text())
        self.db2.sql('SELECT pg_wal_replay_pause()')
        wait_for(lambda: 'has paused its replay' in output.read_text(), 'the pause')
        rounds = set()

        def has_stayed():
            rounds.add(self.db2.sql("SELECT pid, date_trunc('second', query_start) FROM pg_stat_activity "
                                    "WHERE usename = 'rollcall'"))
            return max(Counter(each.split('|')[0] for each in rounds).values()) > 8
        wait_for(has_stayed, 'one session to stay with the paused replica')
        self.db2.sql('SELECT pg_promote()')
        wait_for(lambda: 'two_primaries' in output.read_text(), 'the split')
        point(5001, self.db2)
        wait_for_sessions(self.db1, 0)
        wait_for(lambda: json.loads(output.read_text().split('\n')[-2])['state'] == 'ok', 'the end of the split')
