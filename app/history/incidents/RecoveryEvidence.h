// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "history/incidents/Recovery.h"

namespace rollcall {

/// The kinds of current facts of this target in which the fault would show; empty if it could not be seen there now.
/// The names are stored with open alerts.
QStringList evidenceFor(const TargetFault &fault, const TargetState &target);

/// The newest result of a probe of the target's own URL.
Outcome::Kind lastAnswerOf(const TargetFacts &facts);

} // namespace rollcall
