// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/tracking/CounterReader.h"
#include "health/tracking/FailureTest.h"
#include "health/tracking/RequestFlood.h"
#include <memory>
#include <vector>

namespace rollcall {

/// What became of users' requests to one node lately, and how many of them usually fail. Immutable.
class UserTraffic
{
public:
    /// Fewer requests give no rate.
    static constexpr double FewestRequests = 20;

    /// Adds the round that a reading ended to `before`, which may be null. Null if the metrics do not count users'
    /// requests.
    static std::shared_ptr<const UserTraffic> after(const UserTraffic *before, const MetricsFact &metrics,
                                                    const NodeRound &round);

    /// The shortest recent stretch that has enough requests for a rate; on a quiet node, the last minute.
    const UserRequests &recent() const { return m_recent; }
    double usualShare() const;
    /// For how long each reading has shown requests, and enough of them for a rate.
    TimePoint::duration busyFor() const { return m_at - m_quietAt; }
    /// For how long the readings have shown no request.
    TimePoint::duration idleFor() const { return m_at - m_usedAt; }
    /// Whether a share well above the usual one fails, however few requests that are.
    bool isHigh() const { return m_test.failed() >= 2; }
    /// Whether that rests only on requests that hung, or that were counted after a gap in the readings. They may have
    /// met a fault that is over.
    bool isOfBacklog() const { return m_isOfBacklog; }
    /// The requests that have failed since it last became high.
    double failedWhileHigh() const { return m_test.failed(); }
    /// When it last became high, or ceased to be.
    TimePoint turnedAt() const { return m_turnedAt; }
    /// Whether half of them failed, and not much less since.
    bool isSevere() const { return m_isSevere; }
    /// Between the last two readings that had requests: the endpoints with the most failures, and those whose requests
    /// took over a second, slowest first. At most three of each.
    const std::vector<UserRequests> &failing() const { return m_failing; }
    const std::vector<UserRequests> &slowest() const { return m_slowest; }
    const RequestFlood &flood() const { return m_flood; }
    /// How many CPU cores the process kept busy between the last two readings.
    std::optional<double> cores() const { return m_cores; }
    std::optional<double> perSecond() const { return m_perSecond; }

private:
    struct Stretch
    {
        TimePoint end;
        double count = 0;
        double failed = 0;
        bool isUsual = true;
    };

    void add(const NodeRound &round);
    void dropOldest();
    void learn(double count, double failed);
    void rankEndpoints(const NodeRound &round);

    std::optional<double> m_cores;
    FailureTest m_test;
    TimePoint m_at;
    std::optional<TimePoint::duration> m_roundLength; ///< of the last one
    TimePoint m_quietAt;
    TimePoint m_usedAt;
    TimePoint m_turnedAt = TimePoint::min();
    std::vector<Stretch> m_stretches; ///< between two readings each, oldest first
    UserRequests m_recent;
    UserRequests m_usual;
    std::vector<UserRequests> m_failing;
    std::vector<UserRequests> m_slowest;
    RequestFlood m_flood;
    bool m_isSevere = false;
    bool m_isOfBacklog = false;
    std::optional<double> m_perSecond;
};

} // namespace rollcall
