// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/findings/Rules.h"

namespace rollcall {

class ActivityLedger;

/// Runs after the rules, because a failing part makes a few failed attempts enough. Tells the ledger of such causes.
void addActivityFindings(const RuleInput &input, ActivityLedger &ledger, Findings &findings);

/// For a single round without other findings: failures that no success has followed, though too few for a proof.
void addUnconfirmedFailures(const RuleInput &input, const ActivityLedger &ledger, Findings &findings);

} // namespace rollcall
