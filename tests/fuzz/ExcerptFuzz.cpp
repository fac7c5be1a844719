// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "fuzz/Fuzzing.h"
#include "health/model/EvidenceJson.h"
#include "history/transfer/HistoryExcerpt.h"
#include "history/transfer/IncidentMerge.h"

using namespace rollcall;
using namespace rollcall::fuzz;

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t *data, std::size_t size)
{
    constexpr qint64 From = 1'700'000'000'000;
    constexpr qint64 To = 1'900'000'000'000;
    const auto parsed =
        HistoryExcerpt::parse(QByteArray(reinterpret_cast<const char *>(data), qsizetype(size)), From, To);
    if (!parsed)
        return 0;
    const HistoryExcerpt &excerpt = parsed.value();
    for (const Incident &incident : excerpt.incidents)
        require(evidenceJson(*evidenceFrom(evidenceJson(*incident.evidence))) == evidenceJson(*incident.evidence));
    require(From <= excerpt.partFrom && excerpt.partFrom < To && excerpt.completeUntil() <= To);
    for (const UptimeSpan &span : excerpt.uptime)
        require(From <= span.from && span.to <= To);
    const MergedIncidents merged = mergeIncidents({}, 1, excerpt);
    for (const Incident &incident : merged.changed)
        require(incident.id < merged.nextId && incident.cause != incident.id &&
                (incident.isOpen() || incident.openedAt <= incident.closedAt));
    mergeIncidents(merged.changed, merged.nextId, excerpt);
    return 0;
}
