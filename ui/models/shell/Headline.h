// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/models/shell/Timeline.h"

#include <QCoreApplication>

namespace rollcall {

/// What the window's header says about the clusters that are shown.
struct Headline
{
    State state = State::Unknown;
    bool isGrey = true;     ///< nothing is being asked
    bool isPlanned = false; ///< no alarm, but work is under way
    QString verdict;        ///< in full, for screen readers and the tooltip
    QString title = {};     ///< its short form; empty: the verdict is shortened
    QString gaps;           ///< what was not checked; only for a single cluster
    QString unchecked = {}; ///< its short form, without reasons
    QString setup = {};     ///< such as `Setup: 4 of 8`; empty: what is shown has no Setup page
    QString age = {};       ///< when it was last asked
    QStringList facts;      ///< the line of detail, the most important first
    QStringList silences;   ///< see Silence

    bool operator==(const Headline &) const = default;

    /// `cluster` invalid: all of them. `declined`: see SetupRow::wantedCoverage().
    static Headline of(const Timeline &clusters, ClusterKey cluster, const QStringList &declined = {});

    Q_DECLARE_TR_FUNCTIONS(Headline)
};

} // namespace rollcall
