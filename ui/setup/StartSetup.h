// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

namespace rollcall {

class MainWindow;
class SetupDialog;

/// Opens the setup over the window, which then watches the saved cluster. Null if the window has no means for it.
SetupDialog *startSetup(MainWindow &window);

} // namespace rollcall
