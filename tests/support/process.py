# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs a command line as a reader would type it, and waits for what it should do."""
import re
import signal
import subprocess
import tempfile
import time
from pathlib import Path

PATIENCE = 90  # seconds for one condition


class Failure(Exception):
    pass


def require(condition, message):
    if not condition:
        raise Failure(message)


class Process:
    """A command line that runs in the background."""

    def __init__(self, line):
        self.line = line
        self.out, self.errors = tempfile.NamedTemporaryFile(), tempfile.NamedTemporaryFile()
        self.child = subprocess.Popen(['bash', '-o', 'pipefail', '-c', line if '|' in line else 'exec ' + line],
                                      stdin=subprocess.PIPE, stdout=self.out, stderr=self.errors)

    def output(self):
        return Path(self.out.name).read_text(errors='replace')

    def text(self):
        return self.output() + Path(self.errors.name).read_text(errors='replace')

    def until(self, condition, what, seconds=PATIENCE):
        deadline = time.monotonic() + seconds
        while True:
            is_over = self.child.poll() is not None or time.monotonic() > deadline
            if condition():
                return self
            require(not is_over, f'{self.line}: expected {what}, got:\n{self.text()[-1200:]}')
            time.sleep(0.05)

    def prints(self, pattern, seconds=PATIENCE):
        return self.until(lambda: re.search(pattern, self.text(), re.S), repr(pattern), seconds)

    def exits(self, status):
        self.until(lambda: self.child.poll() is not None, 'it to exit')
        require(self.child.returncode == status,
                f'{self.line}: status {self.child.returncode}, expected {status}:\n{self.text()[-1200:]}')
        return self

    def interrupt(self):
        self.child.send_signal(signal.SIGINT)
        return self
