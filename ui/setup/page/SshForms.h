// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/setup/page/SetupForm.h"

namespace rollcall {

// The forms for what Rollcall reaches over ssh. Each shows the commands that saving agrees to.

SetupForm *newHostsForm(const SetupForm::Parts &parts);
SetupForm *newAccessLogForm(const SetupForm::Parts &parts);
/// `name`: that of the cluster file, without its ending.
SetupForm *newRecorderForm(const SetupForm::Parts &parts, const QString &name);

} // namespace rollcall
