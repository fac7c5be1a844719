// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/findings/Rules.h"

namespace rollcall {

/// Whether its port accepts connections, and nothing answers on them.
bool isAcceptingInSilence(const Reachability &reachability);

/// Whether only a web server in front of the node answers, and says that the node does not.
bool isBehindDeadEnd(const TargetFacts &node);

/// Weighs the findings by whose path they lie on: that of users, or only that of this computer.
void judgeUserPath(const RuleInput &input, const std::vector<TargetId> &drained, Findings &findings);

} // namespace rollcall
