# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Locks on a real primary: one that its replica replays, and those of another database."""
from support.desktop import wait_for


class Scenes:
    """Runs on the servers of databases.Scenes."""

    def test_only_the_client_on_the_primary_is_ended(self):
        waiting = "wait_event_type = 'Lock'"
        root = self.db1.leave_open('holder', 'BEGIN; LOCK posts; SELECT pg_switch_wal()', "query ~ 'switch'")
        wait_for(lambda: self.db2.sql("SELECT 1 FROM pg_locks WHERE mode = 'AccessExclusiveLock'"), 'replay')
        self.db2.leave_open('reader', 'SELECT 1 FROM posts', waiting)
        for number in range(5):
            self.db1.leave_open(f'writer{number}', 'INSERT INTO posts VALUES (0)', waiting)
        blocked = self.expect('blocked critical')
        self.assertEqual((blocked['evidence']['pid'], len(self.report['findings'])), (int(root), 1))
        problem, = self.report['problems']
        self.assertEqual(problem['headline'], f'Session {root} on db1 holds a lock on posts')
        self.assertIn('postgres, holder, idle in transaction', str(problem['checks']))

        self.db1.sql("SELECT pg_cancel_backend(pid) FROM pg_stat_activity WHERE application_name ~ 'writer'")
        replayed = self.expect('blocked warning')
        self.assertIn('lock that was taken on the primary', replayed['message'])
        self.assertIn('posts', self.follow(replayed))
        self.follow(blocked)
        self.expect()

    def test_another_database_counts_only_if_it_blocks_ours(self):
        waiting, idle = "wait_event_type = 'Lock'", "state = 'idle in transaction' AND query ~ 'advisory'"
        self.db1.sql('CREATE DATABASE billing')
        lock = 'SELECT pg_advisory_lock(1)'
        shared = "COMMENT ON ROLE replicator IS 'x'"  # roles belong to all databases
        root = self.db1.leave_open('pg_dump', f'BEGIN; {lock}', idle, 'billing')
        self.db1.leave_open('link', f'BEGIN; {shared}; {lock}', waiting, 'billing')
        for number in range(5):
            self.db1.leave_open(f'worker{number}', lock, waiting, 'billing')
        old = f"SELECT count(*) FROM pg_stat_activity WHERE {waiting} AND now() - query_start > '11 s'"
        wait_for(lambda: self.db1.sql(old) == '6', 'long waits', 60)
        self.expect()
        self.assertEqual(self.report['state'], 'ok')
        self.assertIn('o dump runs', self.rollcall('audit', '--json'))

        self.db1.leave_open('ours', shared, waiting)
        blocked = self.expect('blocked warning')
        self.assertIn(f'{root} (postgres, database billing, pg_dump', blocked['message'])
        self.assertEqual((blocked['evidence']['holderDatabase'], blocked['evidence']['waiters']), ('billing', 1))
