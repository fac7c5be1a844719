// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Clock.h"

#include <QJsonObject>

namespace rollcall::kube {

/// Decides when to ask again before the next interval. Only pods are watched, and the workload's status follows them.
class RecheckPolicy
{
public:
    bool wantsEarlyRound(const QJsonObject &summary, TimePoint now)
    {
        if (std::exchange(m_last, summary) != summary)
            m_changedAt = now;
        // An operator can stay in `reconciling` for ever.
        const bool isChanging = (summary.contains(u"rolling") || summary[u"reconciling"].toBool()) &&
                                now - m_changedAt < std::chrono::seconds(30);
        return isChanging || summary[u"trouble"] == QLatin1StringView("unreachable"); // to see an outage end soon
    }

private:
    QJsonObject m_last;
    TimePoint m_changedAt;
};

} // namespace rollcall::kube
