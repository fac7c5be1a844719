// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "document/BarStrip.h"
#include "health/wording/Wording.h"
#include "incidents/UptimeSpan.h"

#include <QLocale>
#include <QTimeZone>
#include <map>

namespace rollcall {

struct Activity;

/// How a summary is worded. The default is that of reports: English, and UTC.
struct PeriodStyle
{
    Wording wording = Wording();
    QLocale locale = QLocale::c();
    QTimeZone zone = QTimeZone::utc();

    QString day(qint64 utcMs) const;
    QString time(qint64 utcMs) const;
    QString length(qint64 ms) const;
};

/// Milliseconds. All others are parts of `watched`, and do not overlap.
struct UptimeTally
{
    qint64 watched = 0;
    qint64 outage = 0;
    qint64 degraded = 0;
    qint64 unclear = 0;
    qint64 planned = 0;
    bool showsOnlyHarm = false; ///< like mail, whose successes are not counted, so there is no share

    void add(UptimeSpan::Level level, bool isPlanned, qint64 length);
    /// Of the watched time without planned downtime and unknown time; absent if there is none.
    std::optional<double> share() const;
    /// `99.98 %`, and `100 %` only without any outage.
    QString percent(const PeriodStyle &style) const;
};

/// The spans of a period, added up for the service and for each activity.
struct Availability
{
    struct Row
    {
        const Activity *activity = nullptr; ///< null: the service as a whole
        UptimeTally total = {};
        std::vector<UptimeTally> bars = {};
    };

    Availability(const std::vector<UptimeSpan> &uptime, qint64 from, qint64 to,
                 const QTimeZone &zone = QTimeZone::utc());

    const UptimeTally &total() const { return rows.front().total; }
    qint64 unwatched() const { return edges.back() - edges.front() - total().watched; }
    /// Whether a witness saw users' requests for most of the good time. If not, the service was only reachable.
    bool isOfUsers() const;
    /// What the figures do not prove, as sentences.
    QStringList caveats(const PeriodStyle &style) const;
    /// One for each row.
    std::vector<BarStrip> strips(const PeriodStyle &style) const;

    qint64 barLength;                         ///< the first and the last bar may be shorter
    std::vector<qint64> edges;                ///< of the bars, from the period's start to its end
    std::vector<Row> rows;                    ///< the service, then the activities that somebody tried
    std::map<UptimeSpan::Basis, qint64> good; ///< time, by what it rests on
};

} // namespace rollcall
