# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A clean Debian without Qt, made by debootstrap and booted with its own systemd. It has no network but loopback."""
import contextlib
import os
import platform
import re
import shutil
import subprocess
from pathlib import Path

from support import run, running, wait_for

# What any desktop has.
BASE = ('systemd-sysv dbus libpam-systemd sudo ca-certificates fontconfig-config xkb-data shared-mime-info '
        'desktop-file-utils libglib2.0-bin').split()
PATH = '/usr/sbin:/usr/bin'


def fetch(root, *arguments):
    """apt-get with this machine's network."""
    run('chroot', root, 'env', '-u', 'TMPDIR', 'DEBIAN_FRONTEND=noninteractive', 'apt-get', *arguments)


def bootstrap(root):
    suite = platform.freedesktop_os_release()['VERSION_CODENAME']
    run('apt-get', 'update', statuses=(0, 100))  # only fetched lists name their mirror; other sources may fail
    mirror = run('apt-get', 'indextargets', '--format', '$(REPO_URI)', 'Origin: Debian', f'Codename: {suite}').split()[0]
    settings = run('apt-config', 'dump', 'Acquire::http', 'Acquire::https', 'Acquire::Check-Date',
                   'Acquire::Check-Valid-Until')
    proxies = {f'{scheme}_proxy': url for scheme, url in re.findall(r'::(https?)::Proxy "(.+)"', settings)}
    run('unshare', '--mount', 'debootstrap', '--variant=minbase', suite, root, mirror, env=os.environ | proxies)
    # Without recommended packages, which could hide a missing dependency. A mere suggestion keeps nothing installed.
    (root / 'etc/apt/apt.conf.d/test').write_text(
        settings + '\nAPT::Get::Assume-Yes "1"; APT::Install-Recommends "0"; DPkg::Options:: "--force-unsafe-io";\n'
        'APT::AutoRemove::SuggestsImportant "0";\n')
    fetch(root, 'update')
    fetch(root, 'install', *BASE)
    run('chroot', root, 'useradd', '--create-home', '--uid', '1000', '--shell', '/bin/bash', 'ann')
    (root / 'etc/sudoers.d/ann').write_text('Defaults !fqdn\nann ALL=NOPASSWD: ALL\n')


@contextlib.contextmanager
def own_control_groups():
    """The start of a command line for systemd-nspawn. If no systemd runs here to give it a group, this makes one."""
    if Path('/run/systemd/system').exists():
        yield ['systemd-nspawn']
        return
    own = dict(line.split(':', 2)[1:] for line in Path('/proc/self/cgroup').read_text().splitlines())
    groups = [Path(place + own['' if kind == 'cgroup2' else 'name=systemd'], f'rollcall-test-{os.getpid()}')
              for _, place, kind, options, *_ in map(str.split, Path('/proc/mounts').read_text().splitlines())
              if kind == 'cgroup2' or 'name=systemd' in options]
    for group in groups:
        group.mkdir()
    try:
        join = ''.join(f'echo $$ >{group}/cgroup.procs; ' for group in groups)
        yield ['sh', '-ec', join + 'exec "$@"', '-', 'systemd-nspawn', '--keep-unit']
    finally:
        run('find', *groups, '-type', 'd', '-delete')


class Machine(contextlib.ExitStack):
    """A copy of the base with one user, ann. Closing it shuts it down."""

    def __init__(self, base, root, display):
        super().__init__()
        self.root, self.home, self.display = root, root / 'home/ann', display
        run('cp', '-a', base, root)

    def boot(self):
        nspawn = self.enter_context(running(
            *self.enter_context(own_control_groups()), '--quiet', '--boot', '--register=no', '--private-network',
            '--link-journal=no', '--console=passive', f'--directory={self.root}',
            f'--bind-ro=/tmp/.X11-unix/X{self.display}'))
        self.leader = wait_for(r'^\d+$', lambda: run('pgrep', '-xP', str(nspawn.pid), 'systemd', statuses=(0, 1)))
        self.wait_for('running|degraded', 'systemctl is-system-running')

    def command(self, script):
        return ('nsenter', '--target', self.leader, '--mount', '--uts', '--ipc', '--net', '--pid', '--root', '--wd',
                'setpriv', '--reuid=ann', '--regid=ann', '--init-groups', 'env', '-i', '--chdir=/home/ann',
                'HOME=/home/ann', 'USER=ann', 'LANG=C.UTF-8', f'PATH=/home/ann/.local/bin:{PATH}',
                'XDG_RUNTIME_DIR=/run/user/1000', f'DISPLAY=:{self.display}', 'bash', '-ec', script)

    def run(self, script, **options):
        """Runs the script as ann."""
        return run(*self.command(script), **options)

    def wait_for(self, pattern, script):
        return wait_for(pattern, lambda: self.run(script, statuses=range(256)))

    def start(self, script):
        """Starts a server, which lasts until the machine shuts down."""
        subprocess.run(self.command(f'setsid -f {script}'), check=True, stdin=subprocess.DEVNULL,
                       stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)

    def give(self, file):
        shutil.copy(file, self.home)

    def write(self, name, text, mode='600'):
        """Creates a file that ann owns."""
        self.run(f'install -D -m {mode} /dev/null {name}')
        (self.home / name).write_text(text)
