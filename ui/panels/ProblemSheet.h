// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "diagnosis/ProblemOutline.h"
#include "ui/panels/CardLine.h"
#include <QCoreApplication>

namespace rollcall {

/// The outline of a problem as the window shows it, in this order.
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

    struct Options
    {
        bool isLive = false;    ///< otherwise there are no logs, setup or guide to go to
        bool isBrief = false;   ///< leaves more to `rest`
        QStringList shown = {}; ///< see ProblemOutline; the header is known
    };

    /// With figures in place of sentences where it can, and with links.
    static ProblemSheet of(const ClusterState &state, const Problem &problem, const Options &options);
    /// For a hold of a procedure that runs in this window.
    void leadToOwnGuide();
    /// The first `leading` checks that found something count as evidence.
    void add(const ProblemOutline &outline, QDate today, const Options &options, int leading = 100);

    Q_DECLARE_TR_FUNCTIONS(ProblemSheet)
};

} // namespace rollcall
