// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/setup/page/SetupForm.h"

namespace rollcall {

// The forms for what Rollcall asks directly.

SetupForm *newTokenForm(const SetupForm::Parts &parts);
SetupForm *newCanaryForm(const SetupForm::Parts &parts);
SetupForm *newMetricsForm(const SetupForm::Parts &parts);
SetupForm *newProxyForm(const SetupForm::Parts &parts);
SetupForm *newDatabaseForm(const SetupForm::Parts &parts);

} // namespace rollcall
