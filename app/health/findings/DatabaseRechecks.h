// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/findings/Evaluator.h"
#include "health/findings/Rules.h"

namespace rollcall {

/// What decides whether the nodes suffer from this server's state: a change of it is a reason to ask them.
int databaseCondition(const TargetFacts &server);

/// The other servers, and the thorough health check of a few nodes.
std::vector<Recheck> rechecksAfterChange(const RuleInput &input, TargetId server, TimePoint now);

/// For a single round: the readings that show whether a lag or a full pool lasts.
std::vector<Recheck> secondDatabaseReadings(const RuleInput &input);

} // namespace rollcall
