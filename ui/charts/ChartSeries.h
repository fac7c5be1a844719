// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/charts/ChartContent.h"
#include "ui/theme/Theme.h"

#include <QList>
#include <QPointF>

class QCategoryAxis;
class QChart;
class QLineSeries;

namespace rollcall {

class TimePlot;

/// The parts of a chart drawn by Qt Charts: axes with grid, threshold, and one series for each uninterrupted part of a
/// line. TimePlot determines the ticks, and paints everything that Qt Charts does not support.
class ChartSeries
{
public:
    /// The series and axes belong to `chart`, which must outlive this object.
    ChartSeries(QChart &chart, const Theme &theme);

    /// Call after content, size or theme have changed.
    void update(const TimePlot &plot);
    /// Only updates the threshold, while it is being dragged.
    void updateThreshold(const TimePlot &plot);

private:
    struct Ticks
    {
        std::vector<double> at;
        QStringList labels;
        bool operator==(const Ticks &) const = default;
    };
    void setTicks(QCategoryAxis &axis, Ticks &shown, Ticks wanted);
    void updateAxes(const TimePlot &plot);
    void updateLine(const TimePlot &plot, const ChartLine &line, double width, std::size_t mostRuns);
    QLineSeries *makeSeries();
    QLineSeries &nextSeries();

    QChart &m_chart;
    const Theme &m_theme;
    QCategoryAxis *m_times;
    QCategoryAxis *m_values;
    Ticks m_timeTicks;
    Ticks m_valueTicks;
    QLineSeries *m_threshold;
    std::vector<QLineSeries *> m_runs; ///< reused for the next content; those from m_used on are empty
    std::size_t m_used = 0;
};

} // namespace rollcall
