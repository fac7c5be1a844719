// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Clock.h"

#include <QDateTime>
#include <QString>
#include <optional>
#include <vector>

namespace rollcall {

/// A restart of a target's process, known to have happened between two probes.
struct Restart
{
    TimePoint after; ///< last contact with the old process
    TimePoint at;    ///< first contact with the new process
    QDateTime utc;   ///< the same moment as `at`, in UTC
    bool operator==(const Restart &) const = default;
};

/// Detects restarts of one process, even those shorter than the probe interval: by a new start time, a new
/// cluster id, counters that restart, or a refused connection in between. Each restart is reported once,
/// however many signs there are.
class RestartDetector
{
public:
    static constexpr std::size_t Most = 16;

    /// The port answered, or refused the connection because nothing was listening.
    void takeAnswer(TimePoint at, const QDateTime &utc);
    void takeRefusal() { m_hasRefused = true; }
    /// Start time reported by the process, in seconds since 1970.
    void takeStartTime(double seconds, TimePoint at, const QDateTime &utc);
    /// A counter that only resets with a new process.
    void takeCounter(double value, TimePoint at, const QDateTime &utc);
    /// The id of the process in its own member list, which changes at each start.
    void takeClusterId(const QString &id, TimePoint at, const QDateTime &utc);

    /// The most recent restarts, oldest first.
    const std::vector<Restart> &restarts() const { return m_restarts; }

private:
    /// Records a restart between `last` and `at`.
    void note(TimePoint last, TimePoint at, const QDateTime &utc);

    template <class T>
    struct Seen
    {
        T value;
        TimePoint at;
    };
    std::vector<Restart> m_restarts;
    std::optional<TimePoint> m_answeredAt;
    bool m_hasRefused = false; ///< since m_answeredAt
    std::optional<Seen<double>> m_startTime;
    std::optional<Seen<double>> m_counter;
    std::optional<Seen<QString>> m_clusterId;
};

} // namespace rollcall
