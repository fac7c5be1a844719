// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "diagnosis/checks/Checks.h"

namespace rollcall {

/// The first of the problem's nodes on which a group of goroutines stands out, with its dumpSummary(). Invalid if there
/// is none.
std::pair<TargetId, DumpSummary> tellingDump(const ClusterState &state, const Problem &problem);
/// Where the goroutines of the problem's nodes wait. Empty if no dump was asked for.
std::vector<ProblemCheck> goroutineChecks(const ClusterState &state, const Problem &problem, const Wording &wording);

} // namespace rollcall
