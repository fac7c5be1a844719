// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "diagnosis/FailureCounter.h"

#include <algorithm>

namespace rollcall {

qint64 FailureCounter::take(const ClusterState &state)
{
    double added = 0;
    for (const TargetStatePtr &target : state.targets) {
        const MetricsFact *metrics = current(target->facts.metrics);
        if (!metrics || metrics->users.isEmpty() || !target->settings.isNode())
            continue;
        Reading now{0, metrics->startTime};
        for (const UserRequests &endpoint : metrics->users)
            now.failed += endpoint.failed;
        Reading &last = m_last.try_emplace(target->settings.seriesName(), now).first->second;
        added += now.failed - (now.startTime == last.startTime && now.failed >= last.failed ? last.failed : 0);
        last = now;
    }
    return added > 0 ? qint64(std::min(added, 1e9)) : 0;
}

} // namespace rollcall
