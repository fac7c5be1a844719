// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/Evidence.h"
#include "health/model/Observation.h"

#include <QHash>

namespace rollcall {

/// What the nodes' own timers measured in one round, against what they usually do. See MetricsFact::timers.
class NodeTimers
{
public:
    static constexpr qsizetype Most = 2000;

    void begin(const QList<UserRequests> &totals);
    void add(const QList<UserRequests> &before, const QList<UserRequests> &now);
    void endRound();

private:
    friend class ExtraTime;

    struct Timer
    {
        double count = 0, seconds = 0;
        double usual = 0; ///< mean seconds
        int idleRounds = 0;

        double extra() const { return seconds - count * usual; }
        bool isSlowed() const { return extra() > count * std::max(3 * usual, 0.02); }
    };

    Timer *timerNamed(const QString &name);

    QHash<QString, Timer> m_timers;
};

/// Where the extra time of a slow activity goes.
class ExtraTime
{
public:
    /// Adds a round in which `count` attempts took `extra` seconds more than usual.
    void add(const Activity &activity, double count, double extra, const NodeTimers &timers);
    /// Its `timeIn` is `query`, `database`, `hook`, `cache` or `elsewhere`. Null while the timers leave it open.
    const EvidencePtr &evidence() const { return m_evidence; }

private:
    void conclude();

    struct Share
    {
        double extra = 0, mean = 0;
    };

    QMap<QString, Share> m_shares; ///< by timer, and by kind for all of its timers together
    double m_extra = 0;
    double m_timed = 0; ///< the part of it that any timer may account for
    EvidencePtr m_evidence;
};

} // namespace rollcall
