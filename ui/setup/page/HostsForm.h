// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/setup/page/SetupForm.h"

namespace rollcall {

/// The logins for the hosts and the way to the access log, with the commands that saving agrees to.
SetupForm *newHostsForm(const SetupForm::Parts &parts);

} // namespace rollcall
