# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""scenes.py PROGRAM [TEST...]: the program by keyboard alone, in German and dark. Prints the keys and what Orca says."""
import atexit
import json
import os
import re
import sys
import time
import unittest
import zipfile

from desk import Desk, role, shown, states, wait_for

PROGRAM = os.path.abspath(sys.argv.pop(1))
IS_LONG = 'ROLLCALL_LONG' in os.environ
# What only arranges other widgets, or may be empty.
NAMELESS = {'filler', 'panel', 'frame', 'section', 'split-pane', 'scroll-bar', 'menu-bar', 'status-bar', 'separator', 'label'}
VALUES = {'slider': 'Value', 'progress-bar': 'Value', 'scroll-bar': 'Value', 'spin-button': 'Text', 'text': 'Text',
          'password-text': 'Text', 'table': 'Table', 'list': 'Table', 'tree': 'Table'}
desk = Desk()


def setUpModule():
    atexit.register(desk.close)
    desk.open(PROGRAM)
    wait_for(lambda: find('Alle 3 Knoten sind gesund'), 'a healthy cluster')


def find(name, root=None):
    return next((each for each in shown(root or desk.window('frame')) if re.match(name, each.name)), None)


def faults_of(widget):
    kind, name, state, description = role(widget), widget.name, states(widget), widget.description
    if kind in ('unknown', 'invalid'):
        if role(widget.parent) != 'split-pane':  # Qt's handle for the mouse
            yield 'no role'
    elif kind == 'filler':
        is_viewport = role(widget.parent) in ('text', 'label')  # Qt calls a text browser a label
        if (widget.childCount == 0 and not is_viewport) or ('focusable' in state and name):
            yield 'no role'
    elif kind == 'table-cell' and not name:
        table = widget.parent.queryTable()
        row = table.getRowAtIndex(widget.getIndexInParent())
        if not any(table.getAccessibleAt(row, column).name for column in range(table.nColumns)):
            yield 'no name in the whole row'
    elif not name and (kind not in NAMELESS or (kind == 'section' and 'focusable' in state)):
        yield 'no name'
    if re.search(r'</?(qt|b|br|p|div|nobr)>', name + description):
        yield 'markup'
    if (kind in VALUES and VALUES[kind] not in widget.get_interfaces()) or \
            (kind == 'chart' and not re.search(r': von .* bis |Keine Werte', description)):
        yield 'no value'
    if kind in ('check-box', 'radio-button'):
        # Setup is opened from the header, so none of the rail's pages is current then.
        chosen = 0 if widget.parent.name == 'Cluster und Seiten' and 'Einrichtung' in desk.window('frame').name else 1
        if kind == 'radio-button' and sum('checked' in states(each) for each in widget.parent) != chosen:
            yield 'no state'
        if any(each.get_relation_type().value_nick == 'labelled-by' for each in widget.getRelationSet()):
            yield 'a label that is said instead of its text'
    if kind in ('push-button', 'check-box', 'radio-button', 'combo-box', 'text', 'slider', 'table', 'list', 'tree') and \
            'enabled' in state and 'focusable' not in state:
        yield 'no way to get the focus'


def let_keys_rest():
    """A button of the guide takes a key only 1.5 s after it has changed, and every earlier key starts that anew."""
    time.sleep(1.6)


class Scenes(unittest.TestCase):
    def tearDown(self):
        self.assertIsNone(desk.program.poll())

    def examine(self, kind='frame'):
        def walk():
            widgets = list(shown(desk.window(kind)))
            return len(widgets), [f'{role(each)} "{each.name}", child {each.getIndexInParent()} of {role(each.parent)} '
                                  f'"{each.parent.name}": {fault}' for each in widgets for fault in faults_of(each)]
        count, faults = wait_for(walk, 'a walk over the window')
        print(f'Examined {count} widgets', flush=True)
        with self.subTest(desk.window(kind).name):
            self.assertGreater(count, 5)
            self.assertFalse(faults)

    def say(self, key, answer):
        desk.press(key)
        desk.hear(answer)

    def enter(self, key, introduction):
        self.say(key, 'notification.*' + introduction)
        wait_for(lambda: {'focused', 'showing'} <= states(desk.focus) and desk.focus.name, 'the focus on something named')

    def test_1_board_and_node(self):
        self.enter('ctrl+h', 'Alle 3 Knoten sind gesund')
        self.examine()
        self.say('Right', r'node2, Ok, Mattermost .*Latenz .*\d+ Goroutinen')
        wait_for(lambda: role(desk.focus) == 'list-item' and {'focused', 'selected'} <= states(desk.focus), 'the tile')
        self.enter('Return', 'node2 – Ok')
        self.examine()
        self.enter('Escape', 'Alle 3 Knoten')
        desk.hear('node2, Ok')
        self.say('slash', 'Filter text')
        self.say('Tab', 'Kacheln')
        self.examine()

    def test_2_other_pages(self):
        self.enter('ctrl+i', 'Vorfälle')
        self.examine()
        self.enter('ctrl+t', 'Verlauf')
        desk.hear('Goroutinen über die Zeit chart')
        self.examine()
        wait_for(lambda: 'node1: von' in find('Latenz über die Zeit').description, 'the first values in the chart')
        self.say('Tab', r'Latenz über die Zeit chart.*node1: von \d')
        self.say('Left', r'notification.*\d\d:\d\d')
        self.enter('ctrl+g', 'Gossip')
        desk.hear('Alle 3 Knoten sehen einander')
        self.examine()
        self.say('Down', 'node. .*node., laut API')
        self.enter('ctrl+r', 'Keine Unterschiede')
        self.examine()
        self.enter('ctrl+d', 'Audit – demonstration')
        self.examine()
        self.enter('ctrl+comma', 'Einstellungen')
        self.examine()
        self.say('Tab', 'Farbschema.*Dunkel')
        desk.go_to('Testbenachrichtigung')
        self.say('space', 'notification.*läuft kein Benachrichtigungsdienst')

    def test_3_dialogs(self):
        for key, title in [('ctrl+m', 'Wartungsfenster'), ('question', 'Tasten'), ('ctrl+shift+e', 'Aufzeichnung'),
                           ('ctrl+k', 'Suchen'), ('ctrl+n', 'Neuer Cluster')]:
            self.say(key, title + '.* dialog')
            self.examine('dialog')
            if key == 'ctrl+m':
                desk.go_to('Von')
                desk.hear(r'Von.*\d\d:\d\d')
                desk.move('alt+g')
                desk.type('x')
                self.say('BackSpace', 'notification.*Geben Sie einen Grund an')
            if key == 'ctrl+shift+e':
                desk.move('alt+t')
                desk.press('ctrl+a')
                self.say('BackSpace', 'notification.*Geben Sie einen Dateinamen ein')
            if key == 'ctrl+n':
                desk.go_to('Editor verwenden')
                self.say('space', 'dialog')
                self.examine('dialog')
            self.say('Escape', 'frame')

    def test_4_bundle(self):
        self.enter('ctrl+b', 'Ein Archiv aller Knoten')
        self.examine()
        self.say('Tab', 'Optionen.*Letzte 2 Wochen')
        desk.press('space')
        wait_for(lambda: find('Zeitraum'), 'the options')
        self.examine()
        self.say('Tab', 'Zeitraum.*Letzte 2 Wochen')
        self.say('Up', 'Letzte 7 Tage')
        desk.go_to('Sammeln', 'shift+Tab')
        self.say('space', 'Gesammelt, aber noch nicht gespeichert')
        self.examine()
        self.say('space', 'Dateiname')
        self.say('Return', 'Gespeichert als .*Keines der Secrets')
        with zipfile.ZipFile(next(desk.home.glob('*.zip'))) as archive:
            self.assertTrue(any('node3' in name for name in archive.namelist()))

    def test_5_upgrade(self):
        """The first steps; all of them in the long run, because each node has a quiet time of a minute."""
        self.enter('ctrl+u', 'Bereit für das Upgrade auf 11')
        self.examine()
        desk.go_to('^Ändern')
        desk.press('space')
        desk.go_to('^Optionen')
        desk.press('space')
        desk.go_to('^10 s')
        self.say('Down', '1 Minute')
        self.say('Tab', 'Kurz gesagt')
        desk.go_to('Weg zurück.*Wahrscheinlich möglich', 'Down')
        desk.hear('needs a new password')
        desk.go_to('^Upgrade ausführen')
        self.say('space', 'Schritte')
        self.examine()
        desk.go_to('Einzelheiten')
        self.say('Down', 'Übung|Migrationen|Rollcall hat|Dokumente des Herstellers|Release-Daten')
        desk.go_to('^Zurück')
        self.say('space', 'Upgrade ausführen')
        desk.go_to('^Schrittweise', 'shift+Tab')
        let_keys_rest()
        self.say('space', r'Schritt 1 von \d+')
        start = desk.mark
        wait_for(lambda: re.match('In der Übung|Ja, das ist', desk.focus.name), 'the focus on the primary button')
        page = desk.focus.parent
        self.examine()
        desk.go_to('^Einzelheiten', 'shift+Tab')
        desk.go_to('Befehl 1 kopieren', 'Down')
        self.say('space', 'Der Befehl ist kopiert')
        desk.go_to('^In der Übung|^Ja, das ist')
        rehearsed = set()
        confirms = ('^(Ja, das ist|Der Dump ist|Die (Konfiguration|Signatur|Version) ist|Die Prüfsumme stimmt|'
                    '„.+“ bestätigen)')

        def step():
            return int(re.findall(r'Schritt (\d+) von', ' '.join(desk.speech))[-1])

        def is_over():
            return desk.heard('Abgeschlossen .*Alle Prüfpunkte waren erfüllt', start) if IS_LONG else step() > 3

        def next_button():
            return (step() not in rehearsed and find('In der Übung', page)) or find(confirms, page)

        while True:
            name = wait_for(lambda: 'over' if is_over() else (button := next_button()) and button.name, 'the next step', 240)
            if name == 'over':
                break
            let_keys_rest()
            if desk.focus.name != name:
                self.assertTrue(is_over() or desk.focus.parent == page, 'the focus left the primary button')
            elif name.startswith('In der Übung'):
                rehearsed.add(step())
                self.say('space', 'Im eingebauten Cluster ausgeführt')
            else:
                self.say('space', 'notification')
        desk.hear('Warten auf: Nicht im Proxy: node1', start)
        desk.hear(r'Nicht belegt, \S+ hat es bestätigt', start)
        if IS_LONG:
            desk.hear('Nachgewiesen', start)
            self.assertFalse(desk.heard('Mitgliederliste seither nicht', start), 'a calm cluster lost its proof')
            self.examine()
            desk.go_to('^Einzelheiten', 'shift+Tab')
            desk.go_to('node3', 'Down')
            self.enter('ctrl+h', 'Alle 3 Knoten sind gesund mit 11')

    def test_6_a_failure_is_spoken_wherever_the_focus_is(self):
        self.enter('ctrl+comma', 'Einstellungen')
        desk.move('alt+s')
        desk.go_to('^Knoten$', 'Down')
        desk.move('Right')
        desk.go_to('stürzt', 'Down')
        desk.move('Right')
        desk.go_to('node3', 'Down')
        desk.press('Return')
        desk.hear('notification.*node3, kritisch')
        # Gossip may tell of it before the problem is confirmed.
        wait_for(lambda: 'kritisch' in desk.window('frame').name, 'the problem in the title')
        self.enter('ctrl+h', 'demonstration.*node3')
        self.say('Home', 'node3, Kritisch')
        self.examine()
        self.enter('Return', 'node3 – Kritisch')
        self.examine()
        self.enter('ctrl+i', 'Vorfälle')
        self.examine()
        wait_for(lambda: (button := find('Bestätigen')) and 'enabled' in states(button), 'the incident to open')
        self.say('a', 'Bestätigen dialog')
        self.examine('dialog')
        desk.type('bekannt')
        self.say('Return', 'notification.*Bestätigt')

    def test_7_help(self):
        self.enter('ctrl+h', 'demonstration')
        self.say('F1', 'Hilfe dialog')
        self.examine('dialog')
        self.say('Down', r'\w+ \w+ \w+')
        self.say('ctrl+f', 'Hilfe durchsuchen')
        # A status that is withdrawn before it is spoken must not swallow the next one.
        desk.press('section', 'BackSpace')
        desk.move('Tab')
        self.say('ctrl+f', 'Hilfe durchsuchen')
        desk.type('xyzzy')
        desk.hear('Keine Seite enthält diese Wörter')
        self.say('Escape', 'frame')

    def test_8_setup_and_secrets(self):
        """There is no keychain on this desk, so the secret stays in memory."""
        cluster = desk.start_cluster(PROGRAM)
        self.say('ctrl+n', 'Neuer Cluster dialog')
        desk.type('http://127.0.0.1:1')
        self.say('Return', 'notification.*Nächster Schritt')
        self.examine('dialog')
        desk.type(cluster['nodes'][0]['url'])
        self.say('Return', r'notification.*Mattermost mit \w+ Knoten')
        self.examine('dialog')
        self.say('Return', 'Lesezugriff geben')
        desk.type('wrong')
        self.examine('dialog')
        desk.go_to('Weiter')
        self.say('space', 'Cluster benennen')
        self.examine('dialog')
        desk.go_to('Speichern und überwachen')
        self.say('space', 'frame')
        for row, field, note in [('Token', 'Token password', '127.0.0.2'), ('Datenbank', 'Server', 'pg_hba'),
                                 ('Hosts', 'Benutzer', 'sudo'), ('Alarme', 'URL password', 'Slack'),
                                 ('Rekorder', 'Login', 'was kopiert wird')]:
            desk.go_to(f'^{row}.*[.] ', by='description')
            self.say('space', field + ' text')
            desk.hear('notification.*' + note)
            self.examine()
            if row == 'Token':
                self.say('Return', 'notification.*Fügen Sie das Token ein')
            desk.move('Escape')

        self.say('ctrl+k', 'Suchen dialog')
        desk.type('Secrets')
        self.say('Return', 'Secrets dieses Clusters dialog')
        self.examine('dialog')
        desk.go_to('Umbenennen')
        self.say('space', 'Secret umbenennen dialog')
        self.examine('dialog')
        self.say('Escape', 'Secrets dieses Clusters')
        desk.go_to('Neuen Wert eingeben')
        self.say('space', 'Secret eingeben dialog')
        self.examine('dialog')
        desk.type('another')
        self.say('Return', 'notification.*Der Wert wurde ersetzt')
        self.say('Escape', 'frame')

    def test_9_consent_and_connection_test(self):
        path = desk.home / 'stranger.json'
        path.write_text(json.dumps({'schema': 1, 'name': 'fremd', 'product': 'mattermost', 'token': {'env': 'HOME'},
                                    'nodes': [{'name': 'app1', 'url': 'http://127.0.0.1:1'}]}))
        desk.start(PROGRAM, path)
        desk.hear('Darf „fremd“ das senden. dialog.*Wer diese Server betreibt')
        self.examine('dialog')
        self.say('Escape', 'frame')
        self.say('ctrl+e', 'stranger.json.* dialog')
        desk.go_to('app1', 'Down')
        desk.go_to('Verbindung testen')
        self.say('space', 'notification.*Der Test von app1 .*Nächster Schritt')
        self.examine('dialog')


unittest.main(verbosity=2, warnings='ignore')
