# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The desk of a blind administrator: X, a window manager, private buses, Orca, and the program in German and dark."""
import contextlib
import itertools
import json
import os
import re
import signal
import subprocess
import sys
import tempfile
import threading
import time
from pathlib import Path

from gi.repository import Gio, GLib

PATIENCE = 60


def wait_for(condition, what, seconds=PATIENCE):
    """Returns the condition's first true value. Widgets may vanish while it asks for them."""
    end, error = time.monotonic() + seconds, ''
    while time.monotonic() < end:
        while GLib.MainContext.default().iteration(False):
            pass
        try:
            if value := condition():
                return value
        except GLib.Error as gone:
            error = gone
        time.sleep(0.02)
    raise AssertionError(f'waited in vain for {what} {error}')


def states(widget):
    return {state.value_nick for state in widget.getState().get_states()}


def role(widget):
    """In English, whereas Qt translates the role's name."""
    return widget.get_role().value_nick


def shown(widget):
    """The widget and all that is shown in it; of a long table only the beginning."""
    yield widget
    for index in range(min(widget.childCount, 60)):
        child = widget.getChildAtIndex(index)
        if child is not None and 'showing' in states(child):
            yield from shown(child)


class Desk:
    def __init__(self):
        self.folder = tempfile.TemporaryDirectory(prefix='a11y-', ignore_cleanup_errors=True)
        self.home = Path(self.folder.name)
        self.processes = []
        self.speech = []
        self.mark = 0
        self.focus = None
        self.moves = 0

    def start(self, *command, **options):
        options.setdefault('stderr', subprocess.DEVNULL)
        self.processes.append(subprocess.Popen(command, encoding='utf-8', **options))
        return self.processes[-1]

    def first_line(self, *command):
        return self.start(*command, stdout=subprocess.PIPE).stdout.readline().strip()

    def open(self, program):
        for name in [name for name in os.environ if re.match('XDG_|QT_|AT_SPI|WAYLAND|LANG|LC_', name)]:
            del os.environ[name]
        os.environ.update(HOME=str(self.home), XDG_RUNTIME_DIR=str(self.home), LC_ALL='C.UTF-8',
                          GSETTINGS_BACKEND='memory', QT_QPA_PLATFORM='xcb')
        os.environ['DISPLAY'] = ':' + self.first_line('Xvfb', '-displayfd', '1', '-noreset', '-screen', '0', '1400x900x24')
        # Nothing is activated on this bus, so that no keyring or portal opens a window.
        (self.home / 'bus.conf').write_text(
            f'<busconfig><type>session</type><listen>unix:dir={self.home}</listen><policy context="default">'
            '<allow send_destination="*"/><allow receive_sender="*"/><allow own="*"/></policy></busconfig>')
        os.environ['DBUS_SESSION_BUS_ADDRESS'] = self.first_line(
            'dbus-daemon', f'--config-file={self.home}/bus.conf', '--print-address')
        self.first_line('openbox', '--startup', 'echo ready')
        self.start('/usr/libexec/at-spi-bus-launcher', '--launch-immediately', stdout=subprocess.DEVNULL)
        bus = Gio.bus_get_sync(Gio.BusType.SESSION)
        bus.set_exit_on_close(False)
        wait_for(lambda: bus.call_sync('org.a11y.Bus', '/org/a11y/bus', 'org.a11y.Bus', 'GetAddress', None, None, 0, -1),
                 'the accessibility bus')
        import pyatspi  # connects when it is imported
        pyatspi.setTimeout(PATIENCE * 1000, PATIENCE * 1000)
        pyatspi.Registry.registerEventListener(self.on_focus, 'object:state-changed:focused')
        orca = self.start(sys.executable, Path(__file__).with_name('run_orca.py'), stdout=subprocess.PIPE, stderr=None)
        threading.Thread(target=self.listen, args=[orca.stdout], daemon=True).start()
        self.hear('Screen reader on')

        settings = self.home / '.config/rollcall/rollcall.conf'
        settings.parent.mkdir(parents=True)
        settings.write_text('[look]\nlanguage=de\ntheme=dark\n')
        # No variable forces accessibility on: the program has to notice Orca.
        self.program = self.start(program, '--demo', '--release', '10.11.15', stderr=None)
        self.app = wait_for(lambda: [app for app in pyatspi.Registry.getDesktop(0)
                                     if app is not None and app.name.lower() == 'rollcall'], 'the program')[0]
        self.app.set_cache_mask(pyatspi.cache.NONE)
        self.window('frame')

    def start_cluster(self, program):
        """Returns the cluster file of another built-in cluster."""
        lines = self.start(program, 'demo', stdin=subprocess.PIPE, stdout=subprocess.PIPE).stdout
        return json.loads(''.join(itertools.takewhile('}\n'.__ne__, lines)) + '}')

    def close(self):
        # Orphans too: the built-in cluster outlives the window, so that a rehearsal can be continued.
        own = f'XDG_RUNTIME_DIR={self.home}'.encode()
        for process in Path('/proc').glob('[0-9]*'):
            with contextlib.suppress(OSError):
                if own in (process / 'environ').read_bytes().split(b'\0') and int(process.name) != self.processes[0].pid:
                    os.kill(int(process.name), signal.SIGKILL)
        for process in self.processes:
            process.terminate()  # lets Xvfb remove its socket
            process.wait()
        self.folder.cleanup()

    def listen(self, lines):
        for line in lines:
            print('    Orca:', line.strip(), flush=True)
            self.speech.append(line.strip())

    def on_focus(self, event):
        if event.detail1:
            self.focus = event.source
            self.moves += 1

    def window(self, kind):
        return wait_for(lambda: [each for each in self.app if each is not None and re.fullmatch(kind, role(each))
                                 and {'active', 'showing'} <= states(each)], f'an active {kind}')[0]

    def press(self, *keys):
        print('Keys:', *keys, flush=True)
        self.mark = len(self.speech)
        for key in keys:
            # Qt holds a key back for up to 100 ms to ask Orca, but not a shortcut. An Alt that arrives after its letter
            # closes the menu again, so it is held as a finger would hold it.
            held = ['keydown', 'alt', 'sleep', '0.7', 'key', key[4:], 'keyup', 'alt']
            subprocess.run(['xdotool', *(held if key.startswith('alt+') else ['key', key])], check=True)

    def type(self, text):
        print('Types:', text, flush=True)
        self.mark = len(self.speech)
        subprocess.run(['xdotool', 'type', text], check=True)

    def move(self, *keys):
        """Presses keys that must move the focus, and that Orca must answer."""
        before = wait_for(lambda: [self.moves], 'earlier events')[0]
        self.press(*keys)
        wait_for(lambda: self.moves > before, f'the focus to move after {keys}')
        self.hear(r'\w')

    def go_to(self, name, key='Tab', by='name'):
        for _ in range(80):
            if re.search(name, getattr(self.focus, by)):
                return
            self.move(key)
        raise AssertionError(f'{key} does not lead to {name}')

    def heard(self, pattern, since=None):
        """Searches what Orca has said since the last key."""
        return re.search(pattern, ' '.join(self.speech[self.mark if since is None else since:]))

    def hear(self, pattern, since=None, seconds=PATIENCE):
        return wait_for(lambda: self.heard(pattern, since), f'Orca to say "{pattern}"', seconds)
