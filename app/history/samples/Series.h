// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "diagnosis/HistoryEvent.h"
#include "platform/Job.h"

#include <QObject>
#include <QString>
#include <compare>
#include <functional>
#include <vector>

namespace rollcall {

/// One metric of one target: `app1`, `goroutines`. Figures.h lists the common names.
struct SeriesKey
{
    QString target;
    QString metric;
    bool operator==(const SeriesKey &) const = default;
    std::strong_ordering operator<=>(const SeriesKey &) const = default; ///< not deducible, because QString has no <=>
};

/// One value of one series. Times are UTC in milliseconds since 1970.
struct Sample
{
    SeriesKey key;
    qint64 at = 0;
    double value = 0;
    bool operator==(const Sample &) const = default;
};

/// A raw sample, or the summary of a time span.
struct SeriesPoint
{
    qint64 at = 0; ///< time of the sample, or start of the span
    double minimum = 0;
    double mean = 0;
    double maximum = 0;
    quint32 count = 1;           ///< number of samples
    bool isAfterGap = false;     ///< no data between the previous point and this one, so no line is drawn
    bool isAfterRestart = false; ///< the target restarted (counters began again), so no drop is drawn
    bool isForeign = false;      ///< read from Prometheus, not measured by this program
    bool operator==(const SeriesPoint &) const = default;
};

/// Resolution of the points.
enum class Tier { Raw, Minute, Hour };

struct SeriesQuery
{
    std::vector<SeriesKey> keys;
    qint64 from = 0;
    qint64 to = 0;
    /// At most this many points per series: one for each pixel, with the minimum and maximum of its values, so that no
    /// spike is lost. 0: all points.
    int columns = 0;
    bool wantsForeign = false; ///< fill the gaps with foreign points; the caller has to mark them
    bool keepsNewest = false;  ///< the newest sample follows the columns as a point of its own
};

struct SeriesLine
{
    SeriesKey key;
    Tier tier = Tier::Raw; ///< the coarsest tier used
    std::vector<SeriesPoint> points;
};

struct SeriesAnswer
{
    std::vector<SeriesLine> lines;    ///< in the order of the query's keys; without points if nothing is known
    std::vector<HistoryEvent> events; ///< within the time range, oldest first
    QString trouble = {};             ///< why foreign points are missing, in English; empty: none are
};

/// The time range with data for a series.
struct SeriesInfo
{
    SeriesKey key;
    qint64 first = 0;
    qint64 last = 0;
};

/// A source of series: the store of a watched cluster, a recording, or a test. Results arrive asynchronously on the
/// caller's thread, exactly once, unless the job or the source is gone.
class SeriesSource : public QObject
{
    Q_OBJECT

public:
    using QObject::QObject;

    virtual Job read(SeriesQuery query, std::function<void(SeriesAnswer &&)> done) = 0;
    virtual Job catalogue(std::function<void(std::vector<SeriesInfo> &&)> done) = 0;

Q_SIGNALS:
    /// More data can be read; emitted at most once a second.
    void grown();
    /// More series, or more of their past, can be read.
    void backfilled();
};

} // namespace rollcall
