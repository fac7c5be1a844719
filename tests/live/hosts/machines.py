# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Hosts with a real sshd and sudo, each in its own namespaces, and the built-in cluster behind them."""
import contextlib
import hashlib
import json
import os
import shutil
import signal
import subprocess
import tempfile
from pathlib import Path

from support.patience import changed

HERE = Path(__file__).parent
OLD, NEW = '10.11.15', '11.7.13'
TARBALL = f'{NEW}/mattermost-{NEW}-linux-amd64.tar.gz'
ENVIRONMENT = {'PATH': '/usr/sbin:/usr/bin:/sbin:/bin'}


def shell(script, *prefix, **options):
    result = subprocess.run([*prefix, 'sh', '-ec', script], env=ENVIRONMENT, capture_output=True, text=True,
                            stdin=subprocess.DEVNULL, check=False, **options)
    assert result.returncode == 0, f'{script}\n{result.stderr}'
    return result.stdout.strip()


def release(version):
    """A script that makes the folder `mattermost` of this version."""
    return f'''mkdir mattermost; cd mattermost; mkdir bin client config logs; touch client/{version}.js
        echo {version} >config/config.json
        printf '#!/bin/sh\\necho Version: {version}\\n' >bin/mattermost; chmod +x bin/mattermost; cd ..'''


def allow_systemd(site):
    """Makes a control group for the next host that boots with it. The host must be off before the site closes."""
    own = shell('findmnt -fnt cgroup2 -o TARGET') + shell('sed -n s/^0:://p /proc/self/cgroup')
    group = Path(tempfile.mkdtemp(prefix='rollcall-', dir=own))
    group.chmod(0o755)
    site.callback(lambda: [os.rmdir(folder) for folder, _, _ in os.walk(group, topdown=False)])
    (site.shared / 'cgroup').write_text(str(group))
    shutil.copy(HERE / 'boot-systemd', site.shared)


class Host:
    def __init__(self, shared, name, number, *init):
        self.init = init
        self.shared, self.name, self.network = shared, name, f'10.10.{number}'
        self.login = f'deploy@{self.network}.2'
        (shared / name).mkdir()
        self.boot()

    def boot(self):
        self.process = subprocess.Popen(['unshare', '--net', '--uts', '--ipc', '--pid', '--mount-proc', '--kill-child',
                                         HERE / 'boot', self.shared, self.name, *self.init],
                                        env=ENVIRONMENT, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
        assert (line := self.process.stdout.readline()) == 'up\n', f'{self.name} did not boot: {line}'
        self.pid = shell(f'pgrep -P {self.process.pid}')
        shell(f'''ip link add name {self.name} up type veth peer name eth0 netns {self.pid}
            ip address add {self.network}.1/24 dev {self.name}''')
        self.run(f'''ip link set lo up; ip link set eth0 up; ip address add {self.network}.2/24 dev eth0
            echo {self.network}.1 releases.mattermost.com deb.packages.mattermost.com >>/etc/hosts''')

    def power_off(self):
        shell(f'ip link delete {self.name}')
        os.kill(int(self.pid), signal.SIGKILL)
        self.process.communicate()

    def run(self, script):
        """As root at the console."""
        return shell(script, 'nsenter', '--target', self.pid, '--mount', '--net', '--uts', '--ipc', '--pid')

    def hold(self, script=''):
        """Makes systemctl run `script`, and wait until let_go()."""
        self.run(f"cat >/run/hold <<'END'\n{script}\nEND")

    def let_go(self):
        self.run('rm /run/hold')

    def jobs(self):
        return self.run('cat /var/log/systemctl || true').splitlines()

    def is_busy(self):
        return self.run('pgrep -x systemctl || true') != ''


class Site(contextlib.ExitStack):
    """A production cluster. `hosts` has its nodes, `proxy` and `database`; `file` is its cluster file."""

    def open(self, desktop, count, has_systemd=False, has_canary=False, **settings):
        self.desktop = desktop
        self.shared = Path(self.enter_context(tempfile.TemporaryDirectory()))
        # An overlay cannot write to every kind of file system.
        shell(f'mount -t tmpfs -o mode=755 tmpfs {self.shared}')
        self.callback(shell, f'umount --lazy {self.shared}')
        shutil.copytree(HERE / 'bin', self.shared / 'bin')
        shell('''chmod -R a+rx bin; mkfifo demo; mkdir client
            for key in host person; do ssh-keygen -q -t ed25519 -N '' -f $key; done
            echo "* $(cat host.pub)" >known
            printf '#!/bin/sh\\nexec /usr/bin/ssh -F none -i %s/person -o UserKnownHostsFile=%s/known "$@"\\n' \\
                "$PWD" "$PWD" >client/ssh; chmod +x client/ssh''', cwd=self.shared)
        desktop.environment['PATH'] = f'{self.shared}/client:{ENVIRONMENT["PATH"]}'
        demo, self.file = desktop.start_cluster('--nodes', str(count), '--release', OLD, *['--canary'] * has_canary)
        self.callback(demo.terminate)
        self.callback(desktop.start('sh', '-c', 'exec cat <>demo', cwd=self.shared, stdout=demo.stdin).kill)

        cluster = json.loads(self.file.read_text())
        self.token = Path(cluster['token']['file']).read_text().strip()
        self.nodes = [node['name'] for node in cluster['nodes']]
        self.hosts = {}
        for number, name in enumerate([*self.nodes, 'proxy', 'database'], 1):
            is_real = has_systemd and name in self.nodes
            if is_real:
                allow_systemd(self)
            self.hosts[name] = Host(self.shared, name, number, *['/srv/boot-systemd'] * is_real)
            self.callback(self.hosts[name].power_off)
        servers = ''
        for node in cluster['nodes']:
            host = self.hosts[node['name']]
            node['ssh'] = host.login
            host.run(f'cd /opt; {release(OLD)}; mkdir mattermost/data; touch mattermost/data/upload; '
                     'chown -R mattermost: mattermost')
            servers += f'    server {node["url"].removeprefix("http://")}; # {host.name}\n'
        self.hosts['proxy'].run(f'''cd /etc/nginx; echo 'upstream backend {{\n{servers}}}' >sites-available/mattermost
            echo 'events {{}} http {{ include sites-available/mattermost; }}' >nginx.conf''')
        cluster.update(name='chat', environment='production', interval='1s', retryAfter='500ms',
                       install={'kind': 'tarball'},
                       ssh={name: self.hosts[name].login for name in ('proxy', 'database')})
        self.cluster = cluster
        self.configure(**settings)

    def tell(self, line):
        """A command for the built-in cluster."""
        (self.shared / 'demo').write_text(line + '\n')

    def configure(self, **settings):
        self.cluster = changed(self.cluster, **settings)
        self.file.write_text(json.dumps(self.cluster))
        subprocess.run([self.desktop.program, 'trust', '--json', self.file], env=self.desktop.environment, check=True,
                       stdout=subprocess.DEVNULL)

    def start_database(self):
        """With Debian's defaults, so local logins are by peer authentication."""
        self.hosts['database'].run('''rm -rf /etc/postgresql; install -d -o postgres /run/postgresql /var/lib/postgresql
            pg_createcluster --start "$(ls /usr/lib/postgresql | tail -1)" main -- --no-sync
            runuser -u postgres -- sh -ec 'createuser mmuser; createdb -O mmuser mattermost
                psql mattermost -c "CREATE TABLE posts AS SELECT 1 AS id"'
            runuser -u postgres psql mattermost <<'SQL'
                CREATE TABLE users (email, password, deleteat) AS VALUES ('old@example.com', '$2a$10$x', 0),
                    ('new@example.com', '$pbkdf2$f=SHA256', 0), ('gone@example.com', '$pbkdf2$f=SHA256', 1)\nSQL''')

    def publish_release(self):
        """Serves a small release under the vendor's name, and gives the program its checksum as newer upgrade data."""
        shell(f'''{release(NEW)}; mkdir {NEW}; tar -czf {TARBALL} mattermost
            openssl req -x509 -newkey ed25519 -nodes -subj /CN=releases.mattermost.com -keyout tls.key -out tls.pem \\
                -addext subjectAltName=DNS:releases.mattermost.com,DNS:deb.packages.mattermost.com''',
              cwd=self.shared)
        self.callback(self.desktop.start(*'openssl s_server -quiet -WWW -4 -port 443 -key tls.key -cert tls.pem'.split(),
                                         cwd=self.shared).kill)
        for name in self.nodes:
            self.hosts[name].run('echo ca_certificate=/srv/tls.pem >/etc/wgetrc')
        data = json.loads((HERE.parents[2] / 'resources/upgrade/mattermost.json').read_text())
        data['asOf'] = f'{int(data["asOf"][:4]) + 1}-01-01'
        row = next(row for row in data['releases'] if row['latest'] == NEW)
        row['sha256'] = {'enterprise': hashlib.sha256((self.shared / TARBALL).read_bytes()).hexdigest()}
        folder = self.desktop.home / '.local/share/rollcall/upgrade'
        folder.mkdir(parents=True, exist_ok=True)
        (folder / 'mattermost.json').write_text(json.dumps(data))
