// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Clock.h"
#include "health/model/AccessRound.h"

namespace rollcall {

/// The failures of one way since its last success. On a quiet site, they are all there is to judge by.
struct Streak
{
    enum class Doubt {
        None,
        Faint, ///< worth a look
        Clear  ///< worth telling, but no alarm
    };

    double broken = 0, refused = 0, givenUp = 0;
    int rounds = 0;         ///< with a failure other than an expired session
    bool hasLasted = false; ///< beyond its first round
    bool isExcused = false; ///< many others succeeded just before, or the canary did since
    TimePoint first = {}, last = {};
    // Only the access log tells these; see LoggedAttempts.
    double expired = 0;
    int status = 0;
    int clients = 0;
    bool isOfMostUsers = false;

    void add(const LoggedAttempts &round, TimePoint at);
    double count() const { return broken + refused + givenUp; }
    /// Whether the proxy found no node, as during any restart.
    bool lacksNode() const { return status == 502 || status == 503; }
    Doubt doubtAt(TimePoint now, const ActivityWay &way) const;

    // `usualShare` of the attempts are refused or given up while all is well.

    /// Whether the server's errors, or the requests that were given up, prove a fault.
    bool provesFault(const ActivityWay &way, double usualShare) const;
    /// Whether the refusals are more than one person's mistake.
    bool provesLockout(const ActivityWay &way, double usualShare, bool followsChange) const;
};

} // namespace rollcall
