// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/models/trends/TrendsModel.h"
#include "ui/panels/Panel.h"

namespace rollcall {

struct Problem;
class TimeChart;

/// Up to an hour of the chart that tells most about a problem, or else of the goroutines.
class TrendPanel final : public Panel
{
    Q_OBJECT
public:
    TrendPanel(const PageContext &context, QWidget *parent);

    /// The problem that it should tell about; null: all is well. Call before refresh().
    void setSubject(const Problem *problem);
    void refresh(ClusterKey cluster) override;
    /// What its chart is about: the problem, goroutines or threads, some other figure of a healthy cluster, or nothing
    /// that helps.
    enum class Relevance { Problem, Load, General, None };
    Relevance relevance() const;

Q_SIGNALS:
    /// New figures may have changed relevance().
    void changed();

private:
    void showChart();
    void makeChart();
    void openTrends(const QDateTime &from = {}, const QDateTime &to = {});

    TrendsModel m_model;
    std::optional<Code> m_cause; ///< if a chart may tell about it
    bool m_hasProblem = false;
    bool m_hasLoad = false; ///< the nodes report goroutines or threads, even if none are stored yet

    Label *m_note;
    TimeChart *m_chart = nullptr; ///< created with the first data, to keep the start quick
};

} // namespace rollcall
