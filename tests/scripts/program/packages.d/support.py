# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Shared by the tests of the packages."""
import contextlib
import re
import subprocess
import time
from pathlib import Path

SOURCE = Path(__file__).resolve().parents[4]
PACKAGES = SOURCE / 'build/packages'
DEB, = PACKAGES.glob('*.deb')


def run(*command, statuses=(0,), **options):
    """Returns standard output and standard error together, and fails on any other exit status."""
    done = subprocess.run(command, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                          encoding='utf-8', errors='replace', timeout=1200, **options)
    if done.returncode not in statuses:
        raise AssertionError(f'{command} exited with {done.returncode}:\n{done.stdout[-4000:]}')
    return done.stdout.strip()


@contextlib.contextmanager
def running(*command, **options):
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True, **options) as process:
        try:
            yield process
        finally:
            process.terminate()


def wait_for(pattern, look):
    """Polls until the text that `look` returns matches, and returns that text."""
    deadline = time.monotonic() + 90
    while not re.search(pattern, text := look()):
        if time.monotonic() > deadline:
            raise AssertionError(f'waited in vain for {pattern!r} in:\n{text}')
        time.sleep(0.2)
    return text


def help_commands():
    """The commands of the two help pages, by the heading above them."""
    text = ''.join((SOURCE / f'resources/help/{page}.md').read_text('utf-8') for page in ('install', 'record-overnight'))
    return {section.split('\n')[0]: ''.join(blocks) for section in re.split(r'^#+ ', text, flags=re.M)
            if (blocks := re.findall(r'^```\w*\n(.*?)^```', section, re.M | re.S))}
