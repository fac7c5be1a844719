// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "diagnosis/ProblemWording.h"
#include "ui/models/BeliefMatrix.h"
#include "ui/panels/CardLine.h"
#include <QCoreApplication>

namespace rollcall {

/// What the side card shows of a problem.
struct ProblemSheet
{
    CardLines why;
    CardLines evidence;
    BeliefMatrix matrix; ///< the broken part; no rows unless the problem is about membership
    CardLines links;
    CardLines background; ///< what changed, and the other checks
    std::vector<Step> steps;
    QString action; ///< on the button that leads to `guide`; empty: no procedure helps
    Link guide;

    /// Logs can only be opened if `isLive`.
    static ProblemSheet of(const ClusterState &state, const Problem &problem, bool isLive);
    /// Adds its changes, checks and steps. The first `leading` checks that found something count as evidence.
    void addStory(const ProblemStory &story, int leading, QDate today);

    Q_DECLARE_TR_FUNCTIONS(ProblemSheet)
};

} // namespace rollcall
