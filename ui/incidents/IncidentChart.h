// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "report/IncidentCase.h"
#include "ui/Page.h"
#include "ui/models/TrendsModel.h"

namespace rollcall {

class TimeChart;

/// The chart that tells most about an incident, with some time before and after it. Hidden while there is no data.
class IncidentChart final : public QWidget
{
    Q_OBJECT
public:
    IncidentChart(const PageContext &context, QWidget *parent);

    /// `cluster` must be open.
    void showIncident(ClusterKey cluster, const IncidentCase &of);
    /// What its chart should be about.
    static std::pair<Code, ChartedActivities> subjectOf(const IncidentCase &of);
    /// Stops reading until the next incident is shown.
    void rest();

Q_SIGNALS:
    void wanted(const rollcall::Link &link);

private:
    void makeChart();
    void showContent();

    const Theme &m_theme;
    TrendsModel m_model;
    IncidentBand m_band;
    QStringList m_blamed;
    bool m_isResting = true;
    TimeChart *m_chart = nullptr; ///< created with the first data, to keep the start quick
};

} // namespace rollcall
