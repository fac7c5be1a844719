// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Result.h"
#include "report/period/StatusPage.h"

#include <QSet>
#include <map>

namespace rollcall {

/// The last 30 days of a status page, kept from one page to the next. What can no longer change is reduced to plain
/// spans and the few incidents that the page lists.
class StatusPast
{
public:
    /// The page brings the watch's open incidents and whatever has changed, and gets the whole past in their place.
    /// `folder`: the stored history, if there is one. After an error, the page lacks only that. May block.
    Result<void> complete(StatusPage &page, const QString &folder);

private:
    Result<void> read(const QString &folder, qint64 now, std::vector<UptimeSpan> &spans);
    void settle(std::vector<UptimeSpan> spans, qint64 now, const QTimeZone &zone);

    std::vector<UptimeSpan> m_settled;    ///< with the harm of the incidents
    std::map<qint64, UptimeSpan> m_spans; ///< the watch's own that are not settled, by start
    std::vector<Incident> m_incidents;
    QSet<qint64> m_storedOpen; ///< ids
    qint64 m_settledUntil = 0;
    qint64 m_sortedUntil = 0; ///< before then, the settled spans only have the sums of each hour
    qint64 m_checkedAt = 0;   ///< when the past was last checked for changes
    qint64 m_fillMark = 0;
    bool m_readsAll = true; ///< the next time
};

} // namespace rollcall
