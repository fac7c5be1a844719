// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/tracking/activities/FailureSpan.h"

#include "health/model/Activity.h"

namespace rollcall {

void FailureSpan::add(const Finding &finding, const ActivityReadings *readings, const ClusterFile &file, TimePoint now,
                      const QDateTime &utc)
{
    // What a round shows has happened at some time since the round before.
    const qint64 round = file.interval.count() * 3 / 2;
    const auto before = [&](TimePoint at) { return utc.toMSecsSinceEpoch() - (now - at) / Milliseconds(1) - round; };
    failedAt = std::max(failedAt, finding.since.toMSecsSinceEpoch() - round);
    if (!readings || (finding.code != Code::ActivityFailing && finding.code != Code::ErrorsHigh))
        return;
    for (const WayReading &each : readings->ways) {
        if (!each.failing.isLikely || each.streak.count() == 0 ||
            (finding.code == Code::ActivityFailing && finding.evidence->subject.activity != each.way->activity->id))
            continue;
        failedAt = std::max(failedAt, before(each.streak.last));
        if (finding.evidence->users.doMostFail != true || !each.workedAt || each.streak.count() < 5)
            continue;
        earliest = std::min(earliest, before(each.streak.first));
        workedAt = workedAt == 0 ? before(*each.workedAt) : std::min(workedAt, before(*each.workedAt));
    }
}

bool FailureSpan::outlasts(qint64 first, qint64 last, qint64 count, qint64 readAt) const
{
    if (last < workedAt)
        return true;
    // One burst has no rhythm. It may come from a start, and hold until the next.
    if (count < 3 || last - first < 10'000)
        return false;
    return std::min(readAt, failedAt) - last > std::max<qint64>(10'000, 5 * (last - first) / count);
}

} // namespace rollcall
