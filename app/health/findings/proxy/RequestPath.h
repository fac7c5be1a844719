// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/findings/Rules.h"

namespace rollcall {

/// Follows a user's request from the public name to the nodes, and names the first link that was seen to fail as `link`
/// in the evidence: `name`, `connection`, `proxy` or `upstream`. It runs after the other rules; `readings` may be null.
void followRequest(const RuleInput &input, const ActivityReadings *readings, Findings &findings);

} // namespace rollcall
