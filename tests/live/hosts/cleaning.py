# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The clean-up in terminal and window, on two nodes and a database host with real sshd, sudo and PostgreSQL."""
import json
import shlex
import shutil
import subprocess

from live.hosts.machines import Site
from live.hosts.window import Window

OLD, NEW = '20261101T020000Z', '20261201T020000Z'
PROGRAM = 'program-10.5.1-to-10.11.15'
BACKUPS = f'''for stamp in {OLD} {NEW}; do
    mkdir -p /var/backups/mattermost/mattermost-$stamp; cd /var/backups/mattermost/mattermost-$stamp
    echo product=mattermost >manifest; touch SHA256SUMS; head -c 3M /dev/zero >$part; done'''


class Scenes:
    desktop = None

    def setUp(self):
        for folder in ('.local', '.config'):
            shutil.rmtree(self.desktop.home / folder, ignore_errors=True)
        self.site = site = self.enterContext(Site())
        site.open(self.desktop, 2)
        site.start_database()
        self.node, self.database = site.hosts['node1'], site.hosts['database']
        for name in site.nodes:
            site.hosts[name].run('cd /opt/mattermost; mkdir rollcall-10.5.1-to-10.11.15; cp -r bin rollcall-*')
        self.node.run(f'mkdir -m 700 /opt/mattermost/data/.rollcall-before-{NEW}; part=data.tar; {BACKUPS}')
        self.database.run(f'runuser -u postgres createdb mattermost_before_{NEW}; part=database.dump; {BACKUPS}')

    def guide(self, *words, status=0, answer=''):
        result = subprocess.run([self.desktop.program, 'guide', self.site.file, *words], input=answer, text=True,
                                env=self.desktop.environment, capture_output=True, check=False, timeout=300)
        self.assertEqual(result.returncode, status, result.stdout[-3000:] + result.stderr)
        return result.stdout + result.stderr * ('--json' not in words)

    def offers(self):
        kept = json.loads(self.guide('clean-up', '--json', '--trust'))['kept']
        return {item['name']: [place['host'] for place in item['places']] for item in kept if not item['needed']}

    def test_the_terminal_lists_and_deletes_on_every_host(self):
        self.assertIn('nobody has agreed', self.guide('clean-up', status=3))
        self.assertEqual(self.offers(), {f'backup-{OLD}': ['node1', 'database'], f'before-{NEW}': ['node1', 'database'],
                                         PROGRAM: ['node1', 'node2']})
        self.assertIn('newest full backup', self.guide('clean-up', f'backup-{NEW}', '--trust', '--run', status=2))
        pasted = self.desktop.home / 'pasted'
        unread = json.loads(self.guide('clean-up', '--json', status=3))['unread']
        pasted.write_text('\n'.join(
            self.site.hosts[each['host']].run(f'runuser -u deploy -- bash -c {shlex.quote(each["command"])}')
            for each in unread))
        self.assertIn(f'the database mattermost_before_{NEW}', self.guide('clean-up', '--host-output', pasted))

        for name in self.site.nodes:  # as a full disk would
            self.site.tell(f'stop {name}')
        self.guide('clean-up', f'backup-{OLD}', f'before-{NEW}', PROGRAM, '--trust', '--run', answer='chat\n')
        self.assertIn('There is nothing to delete.', self.guide('clean-up', '--trust'))
        self.assertEqual(self.node.run('ls -A /opt/mattermost/data; ls /var/backups/mattermost').split(),
                         ['upload', f'mattermost-{NEW}'])
        self.assertEqual(self.database.run('cd /; runuser -u postgres -- psql -Atl | grep -o "^mattermost[^|]*"'),
                         'mattermost')

    def test_an_interrupted_restore_keeps_its_backup(self):
        journal = self.desktop.home / '.local/share/rollcall/guide/restore.journal'
        journal.parent.mkdir(0o700, parents=True)
        guide = self.desktop.start(self.desktop.program, 'guide', self.site.file, 'restore',
                                   f'/var/backups/mattermost/mattermost-{OLD}', '--follow', '--json',
                                   '--journal', journal, stdin=subprocess.PIPE, stdout=subprocess.PIPE)
        self.assertIn('"started"', guide.stdout.readline())
        guide.kill()
        guide.wait()
        self.assertEqual(set(self.offers()), {f'before-{NEW}', PROGRAM})

    def test_the_window_asks_for_the_password_of_sudo_before_it_plans(self):
        self.site.hosts['node1'].run('sed -i s/NOPASSWD:// /etc/sudoers; echo deploy:opensesame | chpasswd; '
                                     'chmod o-rwx /opt/mattermost')
        window = Window(self.desktop, self.site.file)
        self.addCleanup(window.kill)
        window.see('^chat, Production')
        window.press('ctrl+u')
        window.see('^Enter the Password', 'push-button')
        window.click('^Run the Upgrade…')
        for sentence, password in ('needs a password', 'wrong'), ('did not accept the password', 'opensesame'):
            window.see(sentence, within='dialog')
            field = window.see('', 'password-text', 'dialog')
            field.queryComponent().grabFocus()
            window.type(field, password)
            window.see('^Go On$', 'push-button', 'dialog').queryAction().doAction(0)
        window.see('^Run the Upgrade$', 'push-button')
        self.assertNotIn('needs a password', window.text())

    def test_the_window_deletes_what_is_ticked(self):
        window = Window(self.desktop, self.site.file)
        self.addCleanup(window.kill)
        window.see('^chat, Production')
        window.press('ctrl+u')
        window.click('^Change$', lambda: any(window.find('', 'combo-box')))
        window.wait(lambda: any(window.find('^Clean up$')) or self.desktop.press('alt+p', 'Down'), 'the clean-up')
        window.click('^Read the List')
        self.assertIn('It changes nothing.\n', window.agree('Agree'))
        window.see('^The program set aside', 'check-box').queryAction().doAction(0)
        window.see('^Rollcall has no list of this')
        window.see('^Ready: Delete')
        window.click('^Run…', lambda: any(window.find('^Deletes the chosen items for good')))
        window.see('^Yes$', 'check-box').queryAction().doAction(0)
        name = window.see('^$', 'text')
        name.queryComponent().grabFocus()
        window.type(name, 'chat')
        window.click('^Run$', lambda: any(window.find('^Complete at')))
        self.assertEqual(self.site.hosts['node2'].run('ls /opt/mattermost | grep -c rollcall || true'), '0')
        window.click('^Done', lambda: any(window.find('^Tick what')))
        self.assertNotIn('The program set aside', window.text())
