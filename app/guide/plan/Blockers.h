// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/plan/Preparation.h"

namespace rollcall {

/// One reason why a procedure is refused.
struct Blocker
{
    QString text;
    QString remedy = {};
    QString source = {};
    bool isUnknownMajor = false; ///< the user may override it
    QString firstStage = {};     ///< the version of PostgreSQL to which a guided upgrade removes it
};
/// Those of the plan, then those of the pre-flight checks. Empty unless the decision is to refuse.
std::vector<Blocker> blockersOf(const Preparation &prepared, const Wording &wording = Wording());

/// The checks, worst first, without those that only repeat another.
std::vector<Check> distinctChecks(std::vector<Check> checks);

} // namespace rollcall
