# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Upgrades with real apt and dpkg, of a package whose scripts delete as much as the vendor's do."""
import shutil

from live.hosts.guided import Guide
from live.hosts.machines import NEW, OLD, Site, release, shell
from support.desktop import wait_for

PREINST = """#!/bin/sh
[ "$1" = upgrade ] || exit 0
cd /opt/mattermost
for entry in * .[!.]* client/*; do
  case $entry in
    config | data | logs | plugins | client | client/plugins) [ ! -L "$entry" ] || rm "$entry" ;;
    *) rm -rf "$entry" ;;
  esac
done
"""
POSTINST = """#!/bin/sh
[ -z "$2" ] || /srv/bin/systemctl start --no-block mattermost
"""
OWN = {'cert.pem': 'a certificate', 'old uploads/file': 'an upload', 'bin/hook': 'a script'}
# As unattended upgrades do, it holds the lock until it is told to end.
BUSY = """import fcntl, os, time
lock = open('/var/lib/dpkg/lock-frontend', 'w')
fcntl.lockf(lock, fcntl.LOCK_EX)
open('/run/busy', 'w')
while os.path.exists('/run/busy'):
    time.sleep(0.1)
"""


class Scenes:
    desktop = None

    def setUp(self):
        for folder in ('.local', '.config'):
            shutil.rmtree(self.desktop.home / folder, ignore_errors=True)
        self.site = site = self.enterContext(Site())
        site.open(self.desktop, 1, install={'kind': 'package'})
        site.start_database()
        self.host = site.hosts['node1']
        self.journal = site.shared / 'upgrade.journal'
        for name, text in ('preinst', PREINST), ('postinst', POSTINST), ('busy', BUSY):
            (site.shared / name).write_text(text)
        for version in (OLD, OLD + '1', NEW, '12.0.0'):
            shell(f"""mkdir -p apt p{version}/opt p{version}/DEBIAN; cd p{version}; (cd opt; {release(version)})
                rm opt/mattermost/config/*; install ../preinst ../postinst DEBIAN
                printf 'Package: mattermost\\nVersion: {version}-0\\nArchitecture: all\\n' >DEBIAN/control
                printf 'Maintainer: vendor\\nDescription: server\\n' >>DEBIAN/control
                dpkg-deb -b . ../apt; cd ../apt; dpkg-scanpackages -m . >Packages""", cwd=site.shared)
        self.host.run(f"""rm -rf /etc/apt/sources.list.d /etc/apt/apt.conf.d/*
            mkdir -p /var/lib/dpkg /var/lib/apt/lists /var/cache/apt/archives /var/log/apt
            echo 'deb [trusted=yes] file:/srv/apt ./' >/etc/apt/sources.list
            dpkg -i /srv/apt/mattermost_{OLD}-0_all.deb; cd /opt/mattermost; mkdir 'old uploads'
            """ + ''.join(f"echo {text} >'{name}'; " for name, text in OWN.items()))

    def upgrade(self):
        return Guide(self.site, 'upgrade-with-downtime', '--to', NEW, '--soak', '1s', '--journal', self.journal)

    def assert_whole(self, version):
        self.assertEqual(self.host.run('dpkg-query -W mattermost; apt-mark showhold').split(),
                         ['mattermost', f'{version}-0', 'mattermost'])
        self.assertEqual({name: self.host.run(f"cat '/opt/mattermost/{name}'") for name in OWN}, OWN)
        self.assertEqual(self.host.run('ls /opt /opt/mattermost/client').split(),
                         ['/opt:', 'mattermost', '/opt/mattermost/client:', f'{version}.js'])
        wait_for(lambda: self.host.run('apt-get check >/dev/null && echo free || true'), 'the lock of apt')

    def test_it_waits_for_apt_deletes_nothing_else_and_goes_back_without_the_repository(self):
        self.host.run('setsid -f python3 /srv/busy >/dev/null 2>&1')
        wait_for(lambda: self.host.run('ls /run | grep -x busy || true'), 'the busy apt')
        guide = self.upgrade()
        guide.walk(r'\] Put the new version')
        guide.walk('Type run to')
        guide.run()
        wait_for(lambda: self.host.run('pgrep -x rollcall || true'), 'the wait for the lock')
        self.assertEqual(self.host.jobs(), [])
        self.host.run('rm /run/busy')
        guide.walk(r'\] Stop Mattermost')
        self.assertIn('(rollcall)', self.host.run('! apt-get check 2>&1'))
        guide.walk()
        self.assertEqual(guide.process.wait(), 0)
        self.assert_whole(NEW)

        shutil.rmtree(self.site.shared / 'apt')
        guide = Guide(self.site, 'rollback', self.journal)
        guide.walk()
        self.assert_whole(OLD)
        self.assertEqual(self.host.run('ls /var/lib/rollcall | grep ^rollcall- || true'), '')

    def test_a_link_to_the_uploads_is_found_before_anything_stops(self):
        self.host.run('cd /opt; mv mattermost/data share; ln -s /opt/share mattermost/data')
        guide = self.upgrade()
        guide.walk('/opt/mattermost/data lies where the program is replaced')
        self.assertEqual(self.host.jobs(), [])
