// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/Page.h"
#include "ui/models/trends/TrendsModel.h"

namespace rollcall {

class TimeChart;

/// One chart of a period that its owner chooses. Hidden while there is no data.
class PeriodChart : public QWidget
{
    Q_OBJECT

public:
    /// `name` is the object name of the chart itself.
    PeriodChart(const PageContext &context, QString name, QWidget *parent);

    TrendsModel &model() { return m_model; }
    /// `cluster` must be open. Among many nodes, those in `blamed` keep their colours.
    void showPeriod(ClusterKey cluster, const TrendRange &range, std::vector<IncidentBand> bands = {},
                    QStringList blamed = {});
    /// Stops reading until the next period is shown.
    void rest();

Q_SIGNALS:
    void wanted(const rollcall::Link &link);

private:
    void makeChart();
    void showContent();

    const Theme &m_theme;
    QString m_name;
    TrendsModel m_model;
    std::vector<IncidentBand> m_bands;
    QStringList m_blamed;
    bool m_isResting = true;
    TimeChart *m_chart = nullptr; ///< created with the first data, to keep the start quick
};

} // namespace rollcall
