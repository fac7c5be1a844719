// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/wording/Wording.h"
#include "history/incidents/Incident.h"
#include "ui/models/TrendCharts.h"
#include <QCoreApplication>
#include <span>
#include <vector>

namespace rollcall {

/// The story of an incident as plain text for people.
struct IncidentAccount
{
    struct Entry
    {
        QString label;
        QString text;
    };

    std::vector<Entry> figures;
    QString impact; ///< empty: none was seen
    QStringList cause;
    QStringList checked;             ///< what else was found, was ruled out, or could not be looked at
    std::vector<Step> advice;        ///< only while it is open
    std::vector<Entry> timeline;     ///< labelled with their times, oldest first
    Code charted = Code::ErrorsHigh; ///< what its chart should be about
    ChartedActivities activities;

    /// `effects`: the incidents that it explains. `state`: the stable one of the present.
    static IncidentAccount of(const Incident &incident, std::span<const Incident> effects, const ClusterState &state,
                              const QDateTime &now);

    Q_DECLARE_TR_FUNCTIONS(IncidentAccount)
};

} // namespace rollcall
