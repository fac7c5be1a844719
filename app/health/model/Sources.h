// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/ClusterState.h"
#include "health/model/TargetFault.h"

namespace rollcall {

/// The kinds of current facts of this target in which the fault would show; empty if it could not be seen there now.
/// The names are stored with open incidents.
QStringList evidenceFor(const TargetFault &fault, const TargetState &target, const QDateTime &utc);
/// A difference also vanishes when there is nothing left to differ from.
bool canBeCompared(const TargetFault &fault, const TargetState &target, const ClusterState &state);
/// See WarmUp.
Milliseconds warmUpTime(Code code, const ClusterFile &file);
/// The newest result of a probe of the target's own URL; null if there is none.
const Outcome *lastResultOf(const TargetFacts &facts, bool onlyContact = false);

} // namespace rollcall
