// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/Finding.h"
#include "health/tracking/activities/ActivityLedger.h"

namespace rollcall {

/// When a problem's failures were seen. Evidence from another time is not its own. Times are in milliseconds of UTC.
struct FailureSpan
{
    qint64 earliest = std::numeric_limits<qint64>::max(); ///< it did not begin before, if the activities tell that
    qint64 failedAt = 0;                                  ///< something failed then or later
    qint64 workedAt = 0; ///< what now fails for all had a success then or later; 0: unknown

    /// `readings` may be null. `now` and `utc` are the same moment.
    void add(const Finding &finding, const ActivityReadings *readings, const ClusterFile &file, TimePoint now,
             const QDateTime &utc);
    /// Whether errors that came so often from `first` to `last`, in a log that was read at `readAt`, ended before it: a
    /// success has answered them, or failures went on without them.
    bool outlasts(qint64 first, qint64 last, qint64 count, qint64 readAt) const;
};

} // namespace rollcall
