// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/plan/PlanOutline.h"
#include "trial/TrialResult.h"

namespace rollcall {

struct TrialProgress;

/// Whether the backup restored, the migrations ran and the schema came back; then the warnings.
std::vector<PlanOutline::Line> trialLines(const TrialResult &trial, const Wording &wording = Wording());

struct TrialRow
{
    QString name; ///< `147 create_autotranslation_tables`, `16 others`
    double seconds = 0;
    QString took;
    QString blocks; ///< `Reading and writing channels`
    bool isBlocking = false;
};

/// The migrations in their order. If there are more than `most`, those that matter least share the last row.
std::vector<TrialRow> trialRows(const TrialResult &trial, std::size_t most, const Wording &wording = Wording());

/// What a trial cannot show.
QString trialLimits(const Wording &wording = Wording());

/// `Restoring the backup (posts)`; without the percentage.
QString trialProgressText(const TrialProgress &progress, const Wording &wording = Wording());

/// Why it could not be tried, and what to do.
QString trialRefusal(const Error &error, const Wording &wording = Wording());

} // namespace rollcall
