# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The real Orca without a voice: prints each utterance as a line. Its own launcher refuses to run beside another Orca."""
import logging

import gi

gi.require_version('Gdk', '3.0')
gi.require_version('Gtk', '3.0')
from orca import orca, settings


class Printer(logging.Handler):
    def emit(self, record):
        line = record.getMessage()
        print(' '.join(line[line.find("'") + 1:line.rfind("'")].split()), flush=True)


settings.speechServerFactory = None
settings.speechFactoryModules = []
settings.enableKeyEcho = settings.enableBraille = settings.enableSound = False
logging.getLogger('speech').addHandler(Printer())
orca.getSettingsManager().activate()
orca.main()
