// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/PartKind.h"
#include "health/model/TargetFacts.h"

#include <span>

namespace rollcall {

/// The facts of the nodes that answer.
using LiveNodes = std::span<const TargetFacts *const>;

/// So many failures without a success are no chance.
constexpr double FailuresInARow = 5;

/// Notes what an observation tells of parts: their counters, or a test. True if the rules should run again.
bool notePartUses(TargetFacts &facts, const Observation &observation);
/// The node's failures since its last success; none if another node has recovered since.
double failuresOf(const PartKind &part, const TargetFacts &node, LiveNodes all);
/// The settings that were read last from any of them; null if none were.
const ConfigFact *newestSettings(LiveNodes nodes);

/// The failure that the server's own test of the part last gave on this node; null if there was none.
const Component *failedTestOf(const PartKind &part, const TargetFacts &node);
/// That test runs on one node when something hints at a fault, and again when something hints at its end.
bool isTestDue(const PartKind &part, const TargetFacts &node, const std::vector<const TargetFacts *> &targets,
               TimePoint now);

} // namespace rollcall
