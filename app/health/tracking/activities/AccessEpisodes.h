// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/Activity.h"
#include "health/model/Finding.h"

namespace rollcall {

/// A time in which an activity failed, by an access log. Times are in milliseconds since 1970, to within one round.
struct AccessEpisode
{
    const Activity *activity = nullptr;
    qint64 from = 0, to = 0; ///< the first failure and the last
    bool isOver = false;     ///< it has worked since
    Attempts attempts = {};
    int status = 0; ///< of the last failure

    /// `activity.failing`, without targets.
    Finding finding() const;
};

/// Judges the result of AccessTally::take() as a watch would have. Oldest first.
std::vector<AccessEpisode> judgeAccessLog(const QJsonObject &counts);

} // namespace rollcall
