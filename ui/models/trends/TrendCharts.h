// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/Finding.h"
#include "history/samples/Series.h"

#include <QStringList>
#include <optional>
#include <vector>

namespace rollcall {

/// What a value measures, which determines its format.
enum class TrendUnit { Count, LatencyMs, Bytes, Seconds, Score, Percent, Rate };

/// One chart: a metric of all nodes, or of all activities, over time.
struct TrendChart
{
    QString id;    ///< stable and English
    QString title; ///< what it measures
    TrendUnit unit = TrendUnit::Count;
    QStringList metrics; ///< possible metric names; for each target the first known one is drawn
    bool isShown = true;
    QString whole = {}; ///< a counter's growth is shown against that of this one; empty: against the time
    bool isOfUsers = false;
    bool operator==(const TrendChart &) const = default;
};

/// The activities that suffer from a problem.
struct ChartedActivities
{
    QStringList targets; ///< of their series
    bool areSlow = true; ///< none fails
    void add(const Finding &finding);
    bool operator==(const ChartedActivities &) const = default;
};

namespace trends {

/// The charts for which this catalogue has data: common ones first, then all others, which are hidden by default.
std::vector<TrendChart> chartsFor(const std::vector<SeriesInfo> &catalogue);
/// The ids of the charts that tell most about a problem with this cause, best first; without one, about a healthy
/// cluster.
QStringList chartsAbout(std::optional<Code> cause, const ChartedActivities &activities);
/// What the chart draws of the stored lines, where each is followed by its `whole`, if any. Counters become rates,
/// shares or means, with gaps at restarts and while the whole does not grow.
std::vector<SeriesLine> drawnLines(const TrendChart &chart, std::vector<SeriesLine> stored);
/// The targets of the activities in the catalogue, in the order of the profiles.
QStringList activitiesIn(const std::vector<SeriesInfo> &catalogue);
/// The name of a node or an activity, safe to display.
QString lineName(const QString &target);

/// Formats a value with its unit: `1.5 GiB`, `212 ms`.
QString figure(TrendUnit unit, double value);
/// The label of a tick on an axis that ends at `highest`. All ticks use the same unit, such as `0.5 GiB` and `1 GiB`.
QString valueTickText(TrendUnit unit, double tick, double highest);
/// Up to `most` evenly spaced round values, from about `low` to at least `high`.
std::vector<double> valueTicks(TrendUnit unit, double low, double high, int most);
/// Up to `most` round local times within the range.
std::vector<qint64> timeTicks(qint64 from, qint64 to, int most);
/// The label of such a tick. Includes seconds, minutes or the date, depending on the distance between ticks.
QString tickText(qint64 at, qint64 from, qint64 to);
/// Local date and time with seconds.
QString momentText(qint64 at);
/// Plain text, such as `app2 restarted`.
QString eventText(const HistoryEvent &event);

} // namespace trends

} // namespace rollcall
