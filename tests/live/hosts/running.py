# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""One go-ahead for a whole procedure, with real sshd, sudo, systemd, nginx and PostgreSQL."""
import json
import os
import pty
import re
import select
import shlex
import shutil
import signal
import subprocess
import time
from datetime import datetime
from unittest import mock

from live.hosts.guided import Guide, receive_alerts
from live.hosts.machines import NEW, OLD, Site
from live.hosts.proxies import User, start_nginx
from support.desktop import wait_for

# systemd is real, and its unit has the built-in cluster start and stop the node.
UNIT = """[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=/srv/bin/systemctl start --no-block mattermost
ExecStop=/srv/bin/systemctl stop mattermost
"""
WEBSOCKETS = 'proxy_http_version 1.1; proxy_set_header Upgrade $http_upgrade; proxy_set_header Connection upgrade;'
QUESTION = r'Type chat to .*run these commands'


class Uploader(User):
    def ask(self, connection):
        time.sleep(0.2)
        connection.request('POST', '/api/v4/files', headers={
            'Authorization': f'Bearer {self.token}', 'Content-Type': 'multipart/form-data; boundary=b'},
            body='--b\r\nContent-Disposition: form-data; name="files"; filename="a"\r\n\r\ntext\r\n--b--\r\n')


class Reader(User):
    def ask(self, connection):
        connection.request('GET', '/api/v4/channels/epx4cth8zfdfjm9wty7npqibre/posts',
                           headers={'Authorization': f'Bearer {self.token}'})


class Scenes:
    desktop = None

    def open(self, count, has_systemd=False, user=User, **settings):
        for folder in ('.local', '.config'):
            shutil.rmtree(self.desktop.home / folder, ignore_errors=True)
        self.site = site = self.enterContext(Site())
        # The proxy's host has another network than its nginx, so a look from there finds no node.
        site.open(self.desktop, count, has_systemd, rules={'severity': {'proxy.misconfigured': 'info'}}, **settings)
        (site.shared / 'unit').write_text(UNIT)
        for host in (site.hosts[name] for name in site.nodes if has_systemd):
            wait_for(lambda: host.run('systemctl show ssh -p SubState --value || true') == 'running', 'sshd')
            host.run('cp /srv/unit /lib/systemd/system/mattermost.service; systemctl start mattermost')
        site.publish_release()
        site.start_database()
        start_nginx(site, location=WEBSOCKETS)
        self.user = user(site)
        self.alerts = receive_alerts(site)
        self.journal = self.desktop.home / '.local/share/rollcall/guide/run.journal'
        self.journal.parent.mkdir(0o700, parents=True, exist_ok=True)

    def run_it(self, *words, name='chat'):
        guide = Guide(self.site, *words, '--run')
        guide.see(QUESTION)
        guide.shown = guide.text
        guide.type(name)
        return guide

    def end(self, guide):
        wait_for(lambda: guide.process.poll() is not None, 'the end of the guide', 400)
        return guide.process.returncode

    def events(self, kind, step=None):
        entries = [json.loads(line) for line in self.journal.read_bytes().split(b'\n')[:-1]]
        return [each for each in entries if each['event'] == kind and step in (None, each.get('step'))]

    def versions(self):
        report = json.loads(self.desktop.output(self.desktop.program, 'check', self.site.file, '--json'))
        return {node['version'] for node in report['nodes']}

    def test_three_nodes_take_one_answer_and_lose_no_request(self):
        self.open(3, has_systemd=True, has_canary=True)  # which gives the soak its evidence
        guide = self.run_it('upgrade', '--to', NEW, '--soak', '1s', '--journal', self.journal)
        guide.process.stdin.close()
        self.assertEqual(self.end(guide), 0, guide.text[-3000:])
        self.assertEqual(self.user.failures(), [])
        self.assertEqual(self.versions(), {NEW})
        self.assertEqual(self.alerts, [])
        self.assertIn('Stopped mattermost', self.site.hosts['node3'].run('journalctl -u mattermost'))

        steps = {step['id']: step for step in self.events('started')[0]['plan']['steps']}
        runs = {event['run']['id']: event['run'] for event in self.events('run')}.values()
        self.assertEqual(len(runs), sum(len(step.get('commands', [])) for step in steps.values()))
        shown = {re.sub(r'^ *([$>] )?', '', line).strip() for line in guide.shown.splitlines()}
        for run in runs:
            lines = {line.strip() for line in steps[run['step']]['commands'][run['command']]['run'].splitlines()}
            self.assertEqual(lines - shown, set())
        progress = guide.text[len(guide.shown):].partition('complete\n')[0].splitlines()
        self.assertEqual(len(progress), len(steps) + 3, progress)
        print(f'{len(runs)} commands, {len(self.user.results)} requests', end=' ', flush=True)

        plan = self.desktop.output(self.desktop.program, 'guide', self.site.file, 'restart')
        self.assertRegex(plan, r'It takes about \d+ min.\n +That is what its steps last took here')

    def test_a_version_that_fails_only_for_users_is_taken_out_with_nobody_there(self):
        self.open(3, user=Uploader, interval='15s')  # the default
        Reader(self.site)  # whose requests keep working
        self.site.tell('fault new-version-breaks-uploads')
        guide = self.run_it('upgrade', '--to', NEW, '--journal', self.journal)
        guide.process.stdin.close()
        wait_for(lambda: 500 in self.user.results or guide.process.poll(), 'a failed upload', 400)
        proxy = self.site.hosts['proxy']
        wait_for(lambda: proxy.run('grep -c " down;" /etc/nginx/sites-available/mattermost || true') == '1' and
                 len(self.events('run', 'hold1.node1.drain')) >= 2, 'the drain', 200)
        self.assertEqual(self.end(guide), 2)
        back_in, out = (datetime.fromisoformat(self.events('run', step)[at]['at'])
                        for step, at in (('node1.undrain', 0), ('hold1.node1.drain', -1)))
        print(f'in the proxy for {(out - back_in).total_seconds():.0f} s', end=' ', flush=True)
        self.assertRegex(guide.text, r'(?s)The run has stopped. \w+ fail on node1.*Users are served by node2 and')
        self.assertEqual([each['problem']['code'] for each in self.alerts if each['event'] == 'opened'],
                         ['upgrade.held'])

        failed = self.user.results.count(500)
        back = self.run_it(*re.search(r'to roll back: rollcall guide \S+ (.*)', guide.text)[1].split())
        # Proving the drain alone takes twenty connections, five seconds apart.
        back.see(r'\] Check the whole cluster|This step needs you', 400)
        self.assertEqual(self.versions(), {OLD})
        self.assertEqual(self.user.failures(), [500] * failed)

    def locked(self):
        return {name for name, host in self.site.hosts.items() if host.run('ls /var/lib/rollcall || true')}

    def test_a_second_guide_is_refused_until_the_first_has_rolled_back(self):
        self.open(2)
        node = self.site.hosts['node1']
        node.hold()
        first = self.run_it('restart', '--soak', '1s', '--journal', self.journal)
        self.assertIn('stays locked to other runs', first.shown)
        wait_for(node.is_busy, 'the stop')
        node.power_off()
        node.boot()
        first.see('rebooted before the command had a result')
        self.assertEqual(self.locked(), {'node1', 'proxy'})

        with mock.patch.dict(self.desktop.environment, XDG_DATA_HOME=str(self.desktop.home / '.local/colleague')):
            second = self.run_it('restart')
        second.see(r'is changing node1, and was at the step “Stop Mattermost on node1”.*sudo rm /var/lib/rollcall/lock')
        second.type('abort')
        self.assertEqual(self.end(second), 2)
        self.assertEqual(self.locked(), {'node1', 'proxy'})

        first.type('rollback')
        first.see(QUESTION)
        first.type('chat')
        first.see(r'\d +complete\n')
        self.end(first)
        self.assertEqual(self.locked(), set())

    def test_an_abort_releases_the_stop_and_names_a_lock_that_is_left(self):
        self.open(2)
        node = self.site.hosts['node1']
        node.hold('exit 1')
        guide = self.run_it('restart', '--journal', self.journal)
        guide.see('type run to try again')
        node.run("""echo 'rm "$0"' >/var/lib/rollcall/release""")
        self.site.hosts['proxy'].run('kill $(cat /run/sshd.pid)')
        guide.type('abort')
        guide.see('proxy may still be locked .*sudo rm /var/lib/rollcall/lock')
        self.assertEqual(self.end(guide), 2)
        self.assertEqual(self.locked(), {'proxy'})

    def test_with_a_watch_and_the_name_piped_in_without_end_a_stopped_run_ends_after_its_alert(self):
        self.open(2)
        self.site.hosts['node1'].hold('exit 1')
        self.site.callback(self.desktop.start(self.desktop.program, 'watch', self.site.file,
                                              stdout=subprocess.DEVNULL).kill)
        wait_for(lambda: list(self.desktop.home.glob('.local/**/*.trail')), 'the watch to serve the channel')
        guide = self.desktop.start('sh', '-c', 'yes chat | "$0" guide "$1" restart --run', self.desktop.program,
                                   self.site.file, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        wait_for(lambda: self.alerts, 'the alert')
        text = guide.communicate(timeout=30)[0]
        self.assertEqual(guide.returncode, 2, text[-3000:])
        self.assertIn('standard input only repeats one line', text)
        self.assertLess(len(text), 20000)

    def test_a_backup_that_fails_with_nobody_there_leaves_no_lock(self):
        self.open(1)
        self.site.hosts['node1'].run('rm -r /opt/mattermost/data')
        guide = self.desktop.start('sh', '-c', 'echo chat | "$0" guide "$1" backup --run', self.desktop.program,
                                   self.site.file, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        self.assertIn('| There is no folder of uploads', guide.communicate(timeout=120)[0])
        self.assertEqual((guide.returncode, self.locked()), (2, set()))

    def test_a_sudo_that_needs_a_password_is_found_first(self):
        self.open(2)
        refused = self.run_it('restart', '--confirm-manual', '--journal', self.journal, name='yes')
        self.assertEqual(self.end(refused), 2)
        self.assertFalse(self.journal.exists())

        guide = Guide(self.site, 'restart', '--run', '--soak', '1s', '--journal', self.journal)
        guide.see(QUESTION)
        self.site.hosts['node2'].run('sed -i s/NOPASSWD:/PASSWD:/ /etc/sudoers')  # after it was read
        guide.type('chat')
        guide.see('sudo on node2 needs a password')
        wait_for(lambda: self.alerts, 'the alert')
        self.assertEqual(self.events('run'), [])
        self.site.hosts['node2'].run('sed -i s/PASSWD:/NOPASSWD:/ /etc/sudoers')
        guide.type('run')
        self.assertEqual(self.end(guide), 0, guide.text[-3000:])
        self.assertEqual([(each['event'], each['problem']['code']) for each in self.alerts],
                         [('opened', 'upgrade.stopped'), ('resolved', 'upgrade.stopped')])

    def test_the_password_of_sudo_is_asked_for_once_and_is_kept_nowhere(self):
        self.open(2)
        password = "it's a $ecret word"
        for name in ('node1', 'node2'):
            self.site.hosts[name].run(f"""sed -i s/NOPASSWD:/PASSWD:/ /etc/sudoers
                echo {shlex.quote('deploy:' + password)} | chpasswd
                chmod o-rwx /opt/mattermost""")  # so that only root can read the installation
        piped = Guide(self.site, 'restart', '--run', '--journal', self.journal)
        piped.type(password)
        piped.see('nothing was run: Rollcall has not read node1, node2(?s:.*)--host-output')
        self.assertEqual((self.end(piped), self.journal.exists()), (2, False))

        node = self.site.hosts['node1']
        node.hold()
        keyboard, terminal = pty.openpty()
        self.site.callback(os.close, keyboard)
        self.site.callback(os.close, terminal)
        guide = Guide(self.site, 'restart', '--run', '--soak', '1s', '--journal', self.journal, stdin=terminal)
        for prompt, answer in (('needs a password for deploy(?s:.*)Type the password', 'wrong'),
                               ('did not accept the password(?s:.*)Type the password', password), (QUESTION, 'chat')):
            guide.see(prompt)
            os.write(keyboard, f'{answer}\n'.encode())
        wait_for(node.is_busy, 'the stop')
        self.assertNotIn('ecret word', node.run('cat /proc/[0-9]*/cmdline /proc/[0-9]*/environ 2>/dev/null || true'))
        node.let_go()
        self.assertEqual(self.end(guide), 0, guide.text[-3000:])
        self.assertEqual(guide.text.count('Type the password'), 2)
        self.assertNotRegex(guide.text, 'sudo wants a password|does not work without a password')
        self.assertEqual((self.locked(), self.alerts), (set(), []))
        echoed = os.read(keyboard, 4096).decode() if select.select([keyboard], [], [], 0)[0] else ''
        self.assertNotIn('ecret word', echoed + guide.text + self.journal.read_text())
        self.assertEqual(node.run('grep -rl "ecret word" /home /var/log /var/lib/rollcall /tmp || true'), '')

    def test_an_interruption_begins_no_step_and_a_failure_is_not_retried(self):
        self.open(2)
        node = self.site.hosts['node1']
        node.hold()
        guide = self.run_it('restart', '--soak', '1s', '--journal', self.journal)
        wait_for(node.is_busy, 'the stop')
        guide.type('abort')
        guide.see('No further step begins')
        guide.process.send_signal(signal.SIGHUP)
        self.assertEqual(self.end(guide), 3)
        self.assertIn('the guide was closed halfway', self.alerts[0]['problem']['headline'])
        guide.see(r'to go on: rollcall guide \S+ --run --resume ')
        node.let_go()
        wait_for(lambda: not node.is_busy(), 'the end of the stop')
        self.assertEqual(node.jobs(), ['stop mattermost'])
        self.assertRegex(self.desktop.output(self.desktop.program, 'check', self.site.file),
                         '(?s)the guide was closed halfway.*Stop Mattermost on node1')

        node.hold('echo Job for mattermost.service failed. >&2; exit 1')
        guide = Guide(self.site, 'restart', '--run')  # the same command
        guide.see('left at step 2 of .*: Stop Mattermost on node1\\nType resume to go on')
        guide.type('resume')
        guide.see(QUESTION)
        guide.type('chat')
        guide.see(r'(?s)has stopped. Failed on .*\| Job for mattermost.service failed.\n +Users are served by node2.*'
                  'Done: Stop Mattermost on node1.*Type rollback.*type run to try again')
        wait_for(lambda: any('has stopped: a step failed on node1' in each['problem']['headline']
                             for each in self.alerts), 'the alert')
        guide.type('yes')
        guide.see('Nothing is being asked')
        self.assertEqual(len(node.jobs()), 2)
        node.let_go()
        guide.type('run')
        self.assertEqual(self.end(guide), 0, guide.text[-3000:])
        self.assertEqual(self.user.failures(), [])

    def test_a_rollback_waits_for_a_command_that_was_left_running(self):
        self.open(2)
        node = self.site.hosts['node1']
        node.hold()
        guide = self.run_it('restart', '--journal', self.journal)
        wait_for(node.is_busy, 'the stop')
        guide.process.send_signal(signal.SIGINT)
        self.assertEqual(self.end(guide), 3)
        guide = Guide(self.site, 'rollback', self.journal, '--run')
        guide.see('the rollback begins once it has ended')
        node.let_go()
        guide.see(QUESTION)
        guide.type('chat')
        self.assertEqual(self.end(guide), 0, guide.text[-3000:])
        self.assertEqual(node.jobs(), ['stop mattermost', 'start --no-block mattermost'])

    def test_after_a_failure_the_person_can_go_on_by_hand(self):
        self.open(2)
        self.site.hosts['node1'].hold('exit 1')
        guide = self.run_it('restart', '--journal', self.journal)
        guide.see('type step to go on by hand')
        guide.type('step')
        guide.see(r'node1\$ sudo systemctl stop mattermost')
        guide.type('run all')
        guide.see(QUESTION)
        guide.type('no')
        guide.see('Nothing was run')
        guide.process.send_signal(signal.SIGINT)
        self.assertNotIn('--run', guide.see('to go on: (.*)')[1])
