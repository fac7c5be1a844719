// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "history/transfer/IncidentMerge.h"

#include "base/Utc.h"
#include "history/transfer/HistoryExcerpt.h"
#include "incidents/IncidentTracker.h"

#include <algorithm>
#include <map>

namespace rollcall {

namespace {

/// Two watches see the same moment up to an interval apart. Less than the calm between two incidents.
constexpr qint64 WatchesDiffer = 20'000;
/// How long a watch may need after a gap to find out what still holds.
constexpr qint64 WatchSettles = 60'000;

/// An incident, with the time in which its finding held.
struct Stretch
{
    Incident incident;
    qint64 begin = 0;
    qint64 end = 0;
    bool isOpen = false;
    bool isPartial = false; ///< it went on in the gap
    bool isChanged = false;
    bool hasForeignCause = false; ///< `incident.cause` is an id of the recorder

    Stretch(const Incident &of, qint64 now) : incident(of), begin(of.openedAt.toMSecsSinceEpoch()), isOpen(of.isOpen())
    {
        const QDateTime gone =
            isOpen && !of.course.empty() && !of.course.back().severity ? of.course.back().at : of.closedAt;
        end = std::max(begin, gone.isValid() ? std::min(now, gone.toMSecsSinceEpoch()) : now);
    }
    bool touches(const Stretch &other) const
    {
        return (other.isOpen || begin <= other.end + WatchesDiffer) && (isOpen || other.begin <= end + WatchesDiffer);
    }
    bool covers(const Stretch &other, qint64 slack) const
    {
        return begin <= other.begin + slack && end >= other.end - slack;
    }

    Incident finished() const
    {
        Incident made = incident;
        made.openedAt = QDateTime::fromMSecsSinceEpoch(begin, Utc);
        made.closedAt = isOpen ? QDateTime() : QDateTime::fromMSecsSinceEpoch(end, Utc);
        made.course.clear();
        for (const IncidentTurn &turn : incident.course) {
            if (isOpen || turn.at < made.closedAt)
                made.turn(made.course.empty() ? made.openedAt : turn.at, turn.severity);
        }
        if (!isOpen)
            made.turn(made.closedAt, {});
        return made;
    }
};

class IncidentMerger
{
public:
    IncidentMerger(const std::vector<Incident> &own, qint64 nextId, const HistoryExcerpt &excerpt)
        : m_gap(excerpt), m_nextId(nextId)
    {
        for (const Incident &incident : own)
            m_own[IncidentTracker::identityOf(incident)].emplace_back(incident, excerpt.now);
        std::vector<Stretch> given;
        for (const Incident &incident : excerpt.incidents) {
            Stretch &each = given.emplace_back(incident, excerpt.isCurrent() ? excerpt.now : excerpt.watchedUntil);
            each.isOpen &= each.end == excerpt.now;
            each.isChanged = each.hasForeignCause = true;
        }
        std::ranges::sort(given, {}, [](const Stretch &each) { return std::pair(each.begin, each.incident.id); });
        // What only this computer saw, while all was silent here, happened on its way to the cluster.
        for (auto &[identity, alike] : m_own) {
            std::erase_if(alike, [&](const Stretch &own) {
                const qint64 middle = std::clamp((own.begin + own.end) / 2, excerpt.from, excerpt.to);
                const bool isRefuted = own.incident.wasAllSilent && own.begin >= excerpt.from - WatchSettles &&
                                       own.begin < excerpt.to && own.end <= excerpt.to + WatchSettles &&
                                       std::ranges::any_of(excerpt.uptime,
                                                           [middle](const UptimeSpan &each) {
                                                               return each.from <= middle && middle <= each.to;
                                                           }) &&
                                       std::ranges::none_of(given, [&own](const Stretch &each) {
                                           return each.touches(own) && IncidentTracker::identityOf(each.incident) ==
                                                                           IncidentTracker::identityOf(own.incident);
                                       });
                if (isRefuted)
                    m_absorbed[own.incident.id] = 0;
                return isRefuted;
            });
        }
        for (Stretch &each : given) {
            std::vector<Stretch> &alike = m_own[IncidentTracker::identityOf(each.incident)];
            cutBridge(alike, each);
            join(alike, std::move(each));
        }
    }

    MergedIncidents result()
    {
        std::map<qint64, Stretch *> all;
        for (auto &[identity, alike] : m_own) {
            for (Stretch &each : alike) {
                qint64 &cause = each.incident.cause;
                cause = each.hasForeignCause ? m_ids[cause] : cause;
                for (; m_absorbed.contains(cause); each.isChanged = true)
                    cause = m_absorbed[cause];
                all[each.incident.id] = &each;
            }
        }
        MergedIncidents merged{{}, {}, {}, m_nextId};
        for (const auto &[id, each] : all) {
            // The two watches may disagree on what caused what, and a circle would hide all of its incidents.
            qint64 cause = each->incident.cause;
            for (int depth = 0; depth < 20 && all.contains(cause); ++depth)
                cause = all[cause]->incident.cause;
            if (each->isChanged && all.contains(cause))
                each->incident.cause = 0;
            if (each->isChanged)
                merged.changed.push_back(each->finished());
            if (each->isOpen)
                merged.open.push_back(each->isChanged ? merged.changed.back() : each->incident);
        }
        for (const auto &[id, into] : m_absorbed)
            merged.removed.push_back(id);
        return merged;
    }

private:
    /// An incident that was open when the gap began seems to have lasted throughout. The recorder knows better.
    void cutBridge(std::vector<Stretch> &alike, const Stretch &given)
    {
        const auto bridge = std::ranges::find_if(alike, [&](const Stretch &own) {
            return !own.isChanged && own.begin <= m_gap.from + WatchesDiffer &&
                   (own.isOpen || own.end >= m_gap.to - WatchesDiffer) && own.touches(given);
        });
        if (bridge == alike.end())
            return;
        bridge->isPartial = true;
        const bool isSame = given.begin <= std::max(m_gap.from, m_gap.watchedSince) + WatchSettles;
        if (isSame && (given.end >= m_gap.to || (given.incident.isOpen() && given.end == m_gap.watchedUntil)))
            return;
        Stretch rest = *bridge;
        bridge->end = std::max(bridge->begin, isSame ? given.end : m_gap.from);
        bridge->isOpen = false;
        bridge->isChanged = true;
        if (rest.end <= m_gap.to + WatchSettles)
            return;
        rest.incident.id = m_nextId++;
        rest.incident.first.reset();
        bridge->incident.key += u'a';
        std::erase_if(bridge->incident.harms, [this](const Harm &each) { return each.span.from > m_gap.from; });
        std::erase_if(rest.incident.harms, [this](const Harm &each) { return each.span.from <= m_gap.from; });
        rest.incident.failedRequests = 0; // they stay with the first part
        rest.begin = m_gap.to;
        rest.isChanged = true;
        alike.push_back(std::move(rest));
    }

    void join(std::vector<Stretch> &alike, Stretch given)
    {
        qint64 &id = m_ids[given.incident.id];
        const auto twins =
            std::partition(alike.begin(), alike.end(), [&given](const Stretch &own) { return !own.touches(given); });
        // Once this computer has watched for a while, its own view of the present counts.
        const bool isStale = given.isOpen && m_gap.now - m_gap.to > 5 * WatchSettles;
        const qint64 end = isStale ? m_gap.to : given.end;
        if (twins == alike.end()) {
            if (given.end < m_gap.from)
                return;
            id = given.incident.id = m_nextId++;
            given.isOpen &= !isStale;
            given.end = end;
            alike.push_back(std::move(given));
            return;
        }
        std::sort(twins, alike.end(), [](const Stretch &a, const Stretch &b) {
            return std::pair(a.isOpen, a.end) > std::pair(b.isOpen, b.end);
        });
        Stretch &own = *twins;
        id = own.incident.id;
        for (; &alike.back() != &own; alike.pop_back()) {
            own.begin = std::min(own.begin, alike.back().begin);
            own.isPartial = true;
            m_absorbed[alike.back().incident.id] = id;
        }
        if (!own.isPartial && own.covers(given, own.end < m_gap.to ? WatchesDiffer : 0))
            return;
        if (given.covers(own, WatchSettles)) { // the recorder has the whole story
            given.incident.id = id;
            if (own.incident.acknowledgement)
                given.incident.acknowledgement = own.incident.acknowledgement;
            given.incident.isInMaintenance = own.incident.isInMaintenance;
            std::swap(own.incident, given.incident);
            own.hasForeignCause = true;
        }
        std::ranges::copy_if(given.incident.harms, std::back_inserter(own.incident.harms),
                             [&own](const Harm &each) { return std::ranges::count(own.incident.harms, each) == 0; });
        for (Harm &each : own.incident.harms) // the recorder knows what happened in the gap
            each.unknownUntil =
                each.span.to <= m_gap.from ? std::min(each.unknownUntil, m_gap.from) : each.unknownUntil;
        own.incident.lastSeenAt = {};
        own.incident.severity = std::max(own.incident.severity, given.incident.severity);
        own.isOpen |= given.isOpen && !isStale;
        own.begin = std::min(own.begin, given.begin);
        own.end = std::max(own.end, end);
        own.isChanged = true;
    }

    const HistoryExcerpt &m_gap;
    qint64 m_nextId;
    std::map<QString, std::vector<Stretch>> m_own; ///< by identity
    std::map<qint64, qint64> m_ids;                ///< by the recorder's id
    std::map<qint64, qint64> m_absorbed;
};

} // namespace

MergedIncidents mergeIncidents(const std::vector<Incident> &own, qint64 nextId, const HistoryExcerpt &excerpt)
{
    return IncidentMerger(own, nextId, excerpt).result();
}

} // namespace rollcall
