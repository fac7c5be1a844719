// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/theme/Theme.h"
#include <QWidget>

namespace rollcall {

class ClusterAlerts;

/// Heads a dialog of newDialogColumn() with a warning for as long as the recorder cannot be told. `alerts` may be null.
void warnOfUntoldRecorder(const Theme &theme, QWidget &dialog, ClusterAlerts *alerts);

} // namespace rollcall
