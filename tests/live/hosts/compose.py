# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Docker Compose over ssh. The real Compose reads the files; a stand-in takes what would need an engine."""
import json
import shutil

from live.hosts.guided import Guide
from live.hosts.machines import NEW, OLD, Site

FOLDER = '/opt/chat site'
DOCKER = """#!/bin/sh
echo "$*" >>/run/docker-calls
case $* in
  logs*4f2a) echo "$(date -u +%FT%TZ) from the container"; exit ;;
  ps*id=4f2a*oneoff=False) echo 4f2a; exit ;;
  exec*nginx*) exit 1 ;;
  exec*rolcanlogin*) echo mmuser; exit ;;
  exec*pg_restore*) exec cat /srv/listing ;;
  exec*) echo 1; exit ;;
  logs*) exit 1 ;;
  ps*Site.container*) echo "Site.container=chat-1|mattermost/server:x|running|mattermost|FOLDER/compose.yml"; exit ;;
  ps*|inspect*) exit ;;
esac
file=${COMPOSE_FILE:-$3}; shift 3
tag=$(/srv/compose -f "$file" config --images mattermost | sed -n 's/^mattermost.*://p')
case $* in
  config*) exec /srv/compose -f "$file" "$@" ;;
  ps*) echo 4f2a; echo 9c1e ;; # the second is left over from compose run
  stop*) echo "stop NODE" >/srv/demo ;;
  up*) printf 'upgrade NODE %s\\nstart NODE\\n' "$tag" >/srv/demo ;;
  *--version) echo 'postgres (PostgreSQL) 15.8' ;;
esac
"""


class Scenes:
    desktop = programs = None

    def open(self, count):
        compose = shutil.which('docker-compose', path=self.programs)
        self.site = site = self.enterContext(Site())
        site.open(self.desktop, count)
        site.start_database()
        (site.shared / 'listing').write_text(
            site.hosts['database'].run('cd /; runuser -u postgres -- pg_dump -Fc mattermost | pg_restore -l') + '\n')
        shutil.copy(compose, site.shared / 'compose')
        for name in site.nodes:
            (site.shared / 'docker').write_text(DOCKER.replace('NODE', name).replace('FOLDER', FOLDER))
            site.hosts[name].run(f"""install /srv/docker /usr/local/bin
                install -m 666 /dev/null /run/docker-calls
                mkdir '{FOLDER}'; cd '{FOLDER}'; echo 'export MATTERMOST_IMAGE_TAG = {OLD}' >.env
                mkdir -p volumes/app/mattermost/config; echo {{}} >volumes/app/mattermost/config/config.json
                echo 'services: {{mattermost: {{image: "mattermost/server:$MATTERMOST_IMAGE_TAG"}}}}' >compose.yml""")
        site.configure(install={'composeFiles': [f'{FOLDER}/compose.yml']}, database={})

    def assert_version(self, version):
        report = json.loads(self.desktop.output(self.desktop.program, 'check', self.site.file, '--json'))
        self.assertEqual({node['version'] for node in report['nodes']}, {version})

    def test_one_node_with_downtime(self):
        self.open(1)
        self.site.configure(ssh={})
        journal = self.site.shared / 'journal'
        Guide(self.site, 'upgrade-with-downtime', '--to', NEW, '--soak', '1s', '--journal', journal).walk()
        self.assert_version(NEW)
        self.assertRegex(self.site.hosts['node1'].run('cat /run/docker-calls'), '(?s)pg_dump.* pull .* stop .* up -d')
        Guide(self.site, 'rollback', journal).walk()
        Guide(self.site, 'restart').walk()
        self.assert_version(OLD)
        self.assertIn('from the container', self.desktop.output(self.desktop.program, 'logs', self.site.file))
        self.assert_variables_are_found()

    def assert_variables_are_found(self):
        node = self.site.hosts['node1']
        node.run(f"""cd '{FOLDER}'; echo MM_SERVICESETTINGS_SITEURL=https://old >>.env
            sed -i 's/"}}/", environment: [MM_SERVICESETTINGS_SITEURL, MM_TEAMSETTINGS_SITENAME]}}/' compose.yml""")
        for key, output in (('ServiceSettings.SiteURL', ['MM_SERVICESETTINGS_SITEURL:', f'{FOLDER}/.env']),
                            ('TeamSettings.SiteName', [])):
            plan = self.desktop.output(self.desktop.program, 'guide', self.site.file, 'config-change', key, '--json')
            command = next(each for step in json.loads(plan)['steps'] for each in step['commands']
                           if each.startswith('c='))
            printed = node.run('sudo() { "/usr/local/bin/$@"; }; sudoedit() { echo "$1"; }; ' + command)
            self.assertEqual([line.strip() for line in printed.splitlines()], output)

    def test_two_nodes_in_turn(self):
        self.open(2)
        Guide(self.site, 'upgrade', '--to', NEW, '--soak', '1s').walk()
        self.assert_version(NEW)
