// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Clock.h"

#include <vector>

namespace rollcall {

/// When users' requests kept succeeding as usual. That tells a fault on our own way from one on theirs.
class UsersFlow
{
public:
    /// Adds a round of readings, none of whose successes is from before `from`.
    void add(TimePoint from, TimePoint to, double seconds, double worked);
    /// Whether the successes went on through `moment`, and were read before `latest`.
    bool wentOn(TimePoint moment, TimePoint latest) const;

    double perSecond = 0; ///< usually

private:
    struct Stretch
    {
        TimePoint from;
        TimePoint provenUntil; ///< a few successes came after it
        TimePoint readAt;
    };

    std::vector<Stretch> m_stretches{{TimePoint::min(), TimePoint::min(), {}}};
    std::vector<TimePoint> m_latest; ///< successes of the last stretch
};

} // namespace rollcall
