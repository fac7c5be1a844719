// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "diagnosis/ProblemWording.h"
#include "ui/panels/CardLine.h"
#include <QCoreApplication>

namespace rollcall {

/// What the side card shows of a problem, in this order.
struct ProblemSheet
{
    CardLines why;
    CardLines evidence;
    CardLines links;
    CardLines quotes; ///< the server's own words
    CardLines changes;
    std::vector<Step> steps;
    CardLines rest; ///< the other checks, and what had no room above
    QString action; ///< on the button that leads to `guide`; empty: no procedure helps
    Link guide;

    /// Logs can only be opened if `isLive`. A brief sheet leaves more to `rest`.
    static ProblemSheet of(const ClusterState &state, const Problem &problem, bool isLive, bool isBrief = false);
    /// For a hold of a procedure that runs in this window.
    void leadToOwnGuide();
    /// Adds its quotes, changes, checks and steps. The first `leading` checks that found something count as evidence.
    void addStory(const ProblemStory &story, int leading, QDate today, bool isBrief = false);

    Q_DECLARE_TR_FUNCTIONS(ProblemSheet)
};

} // namespace rollcall
