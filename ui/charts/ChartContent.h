// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/models/incidents/IncidentBands.h"
#include "ui/models/trends/TrendCharts.h"

#include <QColor>
#include <optional>
#include <vector>

namespace rollcall {

/// One line of a chart.
struct ChartLine
{
    QString name; ///< safe to display
    QColor colour;
    bool isDashed = false; ///< tells it from a line of a similar colour
    std::vector<SeriesPoint> points;
    bool isOutlier = false; ///< its label has its value, and is the last to go
    bool isMuted = false;   ///< one of many that are alike: grey, thin and without a label
    bool operator==(const ChartLine &) const = default;
};

/// The point of a line that the crosshair marks.
struct ChartReading
{
    std::size_t line = 0;
    SeriesPoint point;
    bool operator==(const ChartReading &) const = default;
};

/// The expected course of a line, from a time to the end of the chart.
struct ChartForecast
{
    QColor colour;
    qint64 at = 0;
    double from = 0;
    double to = 0;
    double lowest = 0; ///< the range around `to`
    double highest = 0;
    bool operator==(const ChartForecast &) const = default;
};

/// Everything that one chart draws. A plain value.
struct ChartContent
{
    QString title;
    TrendUnit unit = TrendUnit::Count;
    qint64 from = 0; ///< UTC milliseconds
    qint64 to = 1;
    std::vector<ChartLine> lines;
    std::vector<ChartForecast> forecasts;
    std::vector<HistoryEvent> events;
    std::vector<IncidentBand> incidents;
    QString longestName;           ///< sizes the margin for the labels, equally in all charts of a cluster
    bool hasThreshold = false;     ///< whether it is drawn
    bool isThresholdFixed = false; ///< whether it cannot be dragged
    bool hasFigures = true;        ///< whether the labels of outliers have their values
    std::optional<int> threshold;
    bool operator==(const ChartContent &) const = default;
};

} // namespace rollcall
