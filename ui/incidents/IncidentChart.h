// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "report/IncidentCase.h"
#include "ui/charts/PeriodChart.h"

namespace rollcall {

/// The chart that tells most about an incident, with some time before and after it. Hidden while there is no data.
class IncidentChart final : public PeriodChart
{
    Q_OBJECT
public:
    IncidentChart(const PageContext &context, QWidget *parent);

    /// `cluster` must be open.
    void showIncident(ClusterKey cluster, const IncidentCase &of);
    /// What its chart should be about.
    static std::pair<Code, ChartedActivities> subjectOf(const IncidentCase &of);
};

} // namespace rollcall
