// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/Finding.h"

namespace rollcall {

/// What a cause and its steps rest on. A status code, a restart and nearness in time are no basis.
enum class Basis {
    None,    ///< the cause is not known, so the steps only look
    Checked, ///< Rollcall saw the mechanism
    Logged,  ///< an error of the server names it
    Changed, ///< a setting, plugin or version that reaches what fails has changed just before
};

/// By this finding alone.
Basis basisOf(const Finding &finding);

} // namespace rollcall
