// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/findings/Rules.h"

namespace rollcall {

/// What counters, tests and slow answers tell of the parts; after answerRules().
std::span<const Rule> partRules();
/// Runs last: adds what the settings say of each finding's part, and whether all nodes share its fault.
void addPartFacts(const RuleInput &input, Findings &findings);

} // namespace rollcall
