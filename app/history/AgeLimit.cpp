// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "history/AgeLimit.h"

namespace rollcall {

qint64 ageLimitOf(std::vector<UptimeSpan> watched, qint64 now)
{
    constexpr std::chrono::milliseconds Probation = std::chrono::days(1);
    watched = spansWithin(std::move(watched), 0, now);
    qint64 resumedAt = now;
    for (qint64 since = 0; !watched.empty() && since < Probation.count(); watched.pop_back()) {
        const UptimeSpan &span = watched.back();
        if (resumedAt - span.to > LongestPlausibleGap.count())
            return span.to;
        since += span.to - span.from;
        resumedAt = span.from;
    }
    return now;
}

} // namespace rollcall
