// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/Page.h"
#include "ui/models/IncidentAccount.h"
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
    void showIncident(ClusterKey cluster, const Incident &incident, const IncidentAccount &account,
                      const QDateTime &now);
    /// Stops reading until the next incident is shown.
    void rest() { m_model.setHidden(true); }

Q_SIGNALS:
    void wanted(const rollcall::Link &link);

private:
    void makeChart();
    void showContent();

    const Theme &m_theme;
    TrendsModel m_model;
    IncidentBand m_band;
    QStringList m_blamed;
    TimeChart *m_chart = nullptr; ///< created with the first data, to keep the start quick
};

} // namespace rollcall
