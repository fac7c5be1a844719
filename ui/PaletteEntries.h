// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/CommandPalette.h"

class QAction;

namespace rollcall {

class MainWindow;

/// The entries of the command palette: pages, clusters and their nodes, enabled actions, settings, the entries of extra
/// menus, recent files, and help pages. An action's keywords are its "What's This?" text.
std::vector<CommandPalette::Entry> paletteEntries(MainWindow &window, const QList<QAction *> &actions);

} // namespace rollcall
