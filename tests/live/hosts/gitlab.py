# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The SQL of GitLab's upgrade on Debian's PostgreSQL, behind the built-in GitLab."""
import json

from live.hosts.guided import Guide
from support.desktop import wait_for

TABLE = 'batched_background_migrations'


class Scenes:
    def test_background_migrations_decide_an_upgrade_of_gitlab(self):
        demo, path = self.desktop.start_cluster('--product', 'gitlab', '--nodes', '1')
        self.site.callback(demo.terminate)
        self.site.cluster = json.loads(path.read_text())
        del self.site.cluster['token']  # so that only the database lists migrations
        self.site.configure(interval='1s', database=self.database | {'name': 'mattermost'})

        def plan(to='18.2.8'):
            return json.loads(self.rollcall('guide', 'upgrade-with-downtime', '--to', to, '--json'))

        def verdict():
            made = plan('17.11.7')
            return ' '.join(f'{each["refuses"]} {each["message"]}' for each in made['reasons'] + made['remarks']
                            if each['code'] == 'plan.background_migrations')

        def run(made, name):
            command, = next(each['commands'] for each in made['steps'] if each['id'] == 'gl1.' + name)
            command = command.replace('gitlab-psql', 'runuser -u postgres -- psql mattermost')
            command = command.replace('/var/opt/gitlab/postgresql/data', '/var/lib/postgresql')
            return self.db1.as_admin('cd /; ' + command)

        print('stop gl1\nupgrade gl1 17.8.7\nstart gl1', file=demo.stdin, flush=True)
        wait_for(lambda: '17.8.7' in self.rollcall('check', '--json'), 'the older version')
        self.db1.sql(f"""CREATE TABLE {TABLE} (id bigint, status smallint, job_class_name text, table_name text);
            INSERT INTO {TABLE} SELECT i, 3 + i % 2 * 3, 'Job' || i, 'events' FROM generate_series(1, 300) i;
            UPDATE {TABLE} SET status = 4 WHERE id = 1""")
        self.assertRegex(verdict(), '^False Rollcall cannot see')
        self.expect()
        steps = plan('17.11.7')
        self.assertEqual(run(steps, 'check-background'), 'Unfinished: Job1 (failed)')

        self.db1.sql(f'GRANT SELECT ON {TABLE} TO rollcall')
        for status, said in ((4, 'has failed'), (0, 'is paused'), (1, 'running: 1,'), (5, 'running: 1,')):
            self.db1.sql(f'UPDATE {TABLE} SET status = {status} WHERE id = 1')
            self.assertRegex(verdict(), f'^True .*{said}')
        self.db1.sql(f'UPDATE {TABLE} SET status = 6 WHERE id = 1')
        self.assertEqual((verdict(), run(steps, 'check-background')), ('', 'All finished.'))
        guide = Guide(self.site, 'upgrade-with-downtime', '--to', '17.11.7')
        guide.see(r'holds +The database lists no unfinished')
        guide.type('abort')
        guide.process.wait()
        self.db1.sql('CREATE DATABASE mattermost_ci')
        self.assertRegex(verdict(), '^False Rollcall cannot see')

        self.site.configure(database={'name': 'mattermost', 'servers': self.database['servers']})
        self.assertEqual(run(plan('17.11.7'), 'check-room'), 'A copy fits.')
        print('stop gl1\nupgrade gl1 17.11.7\nstart gl1', file=demo.stdin, flush=True)
        wait_for(lambda: '17.11.7' in self.rollcall('check', '--json'), 'the last stop of 17')
        self.assertEqual(run(plan(), 'check-postgres'), self.db1.sql('SHOW server_version'))
