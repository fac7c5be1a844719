# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A private X server and home folder, for tests that drive the whole program."""
import contextlib
import json
import os
import select
import subprocess
import tempfile
import time
from pathlib import Path

from support.patience import patient_cluster


def wait_for(condition, what, seconds=90):
    """Returns the first true value of `condition()`."""
    deadline = time.monotonic() + seconds
    while not (value := condition()):
        assert time.monotonic() < deadline, f'timed out waiting for {what}'
        select.select([], [], [], 0.1)
    return value


class Desktop(contextlib.ExitStack):
    """Everything that it starts ends with it."""

    def __init__(self, program):
        super().__init__()
        self.program = os.path.abspath(program)
        self.home = Path(self.enter_context(tempfile.TemporaryDirectory(ignore_cleanup_errors=True)))
        self.environment = {'PATH': os.environ['PATH'], 'HOME': str(self.home), 'XDG_RUNTIME_DIR': str(self.home),
                            'TMPDIR': str(self.home), 'LC_ALL': 'C.UTF-8', 'DBUS_SESSION_BUS_ADDRESS': 'disabled:'}
        self.server = self.start('Xvfb', '-displayfd', '1', '-screen', '0', '1280x800x24', '-noreset',
                                 stdout=subprocess.PIPE)
        self.environment['DISPLAY'] = ':' + self.server.stdout.readline().strip()
        self.start('openbox', '--sm-disable')
        wait_for(lambda: self.output('xdotool', 'get_desktop'), 'the window manager')

    def start(self, *command, stderr=subprocess.DEVNULL, **options):
        process = self.enter_context(subprocess.Popen(command, env=self.environment, stderr=stderr, text=True, **options))
        self.callback(process.terminate)
        return process

    def output(self, *command):
        return subprocess.run(command, env=self.environment, capture_output=True, text=True, check=False).stdout.strip()

    def start_cluster(self, *arguments, **settings):
        """Returns the built-in cluster's process, and its patient cluster file with these settings, already trusted."""
        demo = self.start(self.program, 'demo', *arguments, stdin=subprocess.PIPE, stdout=subprocess.PIPE)
        path = self.home / 'cluster.json'
        path.write_text(json.dumps(patient_cluster(demo.stdout, **settings)))
        subprocess.run([self.program, 'trust', '--json', path], env=self.environment, check=True, capture_output=True)
        return demo, path

    def title(self):
        return self.output('xdotool', 'getactivewindow', 'getwindowname')

    def wait_for_title(self, part):
        wait_for(lambda: part in self.title(), f'a window "{part}"')

    def press(self, *keys):
        self.output('xdotool', 'key', *keys)

    def open_page(self, key, title):
        """A window has its title a moment before it takes keys."""
        wait_for(lambda: self.press(key) or title in self.title(), f'the page "{title}"')
