# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The backup and the half-done restore of 0.6.0, on one server with real sshd, sudo, systemd and PostgreSQL."""
import json
import re
import shutil

from live.hosts.guided import Guide
from live.hosts.machines import HERE, Site
from live.hosts.running import UNIT
from support.desktop import wait_for

STORED = HERE.parents[1] / 'data/released/0.6.0/stored'
BACKUP = '/var/backups/mattermost/mattermost-20270105T185802Z'
SAVED = ['p1', 'p2', 'p3', 'p4', 'p5', 'upload 1', 'upload 2', 'upload 3', 'Saved']
LATER = ['p6', 'later upload', 'Later']
# Holds a connection to the database while the server runs.
POOL = '''[Unit]
PartOf=mattermost.service
[Service]
User=postgres
ExecStart=/bin/sh -c 'tail -f /dev/null | PGAPPNAME=chat psql mattermost'
'''


class Scenes:
    desktop = None

    def setUp(self):
        for folder in ('.local', '.config'):
            shutil.rmtree(self.desktop.home / folder, ignore_errors=True)
        self.site = site = self.enterContext(Site())
        site.open(self.desktop, 1, has_systemd=True)
        self.host = site.hosts['node1']
        site.cluster.pop('database')
        site.configure(ssh={})
        shutil.copytree(STORED / 'backup', site.shared / 'backup')
        (site.shared / 'mattermost.service').write_text('[Unit]\nWants=pool.service\n' + UNIT)
        (site.shared / 'pool.service').write_text(POOL)
        wait_for(lambda: self.host.run('systemctl show ssh -p SubState --value || true') == 'running', 'sshd')
        self.host.run(f'''mkdir -p {BACKUP}; cp /srv/backup/* {BACKUP}; chown -R deploy: {BACKUP}
            cd /opt/mattermost; mkdir plugins client/plugins; rm data/upload; echo later upload >data/later.txt
            tar -xOf {BACKUP}/config.tar ./config.json | sed s/Saved/Later/ >config/config.json; chown -R mattermost: .
            cd /; rm -rf /etc/postgresql; install -d -o postgres /run/postgresql /var/lib/postgresql
            _SYSTEMCTL_SKIP_REDIRECT=1 pg_createcluster --start "$(ls /usr/lib/postgresql | tail -1)" main -- --no-sync
            runuser -u postgres -- sh -ec 'createuser mmuser; createdb -O mmuser mattermost'
            runuser -u postgres -- pg_restore -d mattermost <{BACKUP}/database.dump
            runuser -u postgres -- psql mattermost -c "TRUNCATE posts, fileinfo; INSERT INTO posts VALUES ('p6')"
            cp /srv/*.service /lib/systemd/system; systemctl start mattermost''')
        self.journal = self.desktop.home / 'own.journal'
        self.addCleanup(self.journal.unlink, missing_ok=True)
        self.addCleanup((self.desktop.home / 'own-rollback.journal').unlink, missing_ok=True)

    def content(self):
        return self.host.run('''cd /opt/mattermost; runuser -u postgres -- psql -At mattermost -c 'SELECT id FROM posts'
            find data -name '.rollcall-*' -prune -o -type f -print | sort | xargs cat
            grep -oE 'Saved|Later' config/config.json''').splitlines()

    def repeat(self, name):
        """Brings the host to where the release stopped, with the commands that its journal records as done."""
        shutil.copyfile(STORED / name, self.journal)
        events = [json.loads(line) for line in self.journal.read_text().splitlines()]
        steps = {step['id']: step for step in events[0]['plan']['steps']}
        for run in (each['run'] for each in events if each['event'] == 'run' and each['run'].get('exitStatus') == 0):
            (self.site.shared / 'command').write_text(steps[run['step']]['commands'][run['command']]['run'])
            self.host.run('cd /home/deploy; runuser -u deploy -- bash /srv/command')

    def complete(self, *words):
        guide = Guide(self.site, *words, '--run')
        answers = {'Type chat to': 'chat', 'Is this done? [yes]': 'yes'}  # the second is about Redis' caches
        awaited = '|'.join([*map(re.escape, answers), r'\d +complete\n', 'has stopped', 'Refused', 'rollcall: '])
        while 'complete' not in (line := guide.see(awaited)[0]):
            self.assertIn(line, answers, guide.text[-3000:])
            guide.type(answers[line])
        self.assertEqual(guide.process.wait(), 0)
        return guide.text

    def test_its_backup_is_restored(self):
        self.assertIn('3 of 3', self.complete('restore', BACKUP))
        self.assertEqual(self.content(), SAVED)

    def test_its_half_done_restore_is_finished_and_then_rolled_back(self):
        self.repeat('restore.journal')
        self.complete('--resume', self.journal)
        self.assertEqual(self.content(), SAVED)
        self.complete('rollback', self.journal)
        self.assertEqual(self.content(), LATER)

    def test_its_half_done_restore_is_rolled_back(self):
        self.repeat('restore.journal')
        self.complete('rollback', self.journal)
        self.assertEqual(self.content(), LATER)
