// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/Observation.h"

namespace rollcall {

/// Notices when requests to one endpoint multiply, and take up most of a node's time while the others slow down too.
class RequestFlood
{
public:
    /// `slow` are the endpoints whose requests since the last reading took over a second.
    void add(const QList<UserRequests> &counters, const std::vector<UserRequests> &slow, TimePoint at);

    /// It ends with the second reading without it, or when the readings have stopped for minutes.
    bool lasts(TimePoint now) const { return m_readingsLeft > 0 && now - m_at < std::chrono::minutes(3); }
    const UserRequests &requests() const { return m_requests; }
    /// Their rate against that of the minutes before.
    double factor() const { return m_factor; }

private:
    struct Reading
    {
        QList<UserRequests> counters;
        TimePoint at;
    };

    double factorOf(const UserRequests &added, double seconds) const;

    Reading m_old;  ///< the usual rates are those from here to `m_calm`
    Reading m_next; ///< takes its place
    Reading m_calm;
    TimePoint m_at;
    UserRequests m_requests;
    double m_factor = 0;
    int m_readingsLeft = 0;
};

} // namespace rollcall
