// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/tracking/activities/ActivityLedger.h"
#include "cluster/RuleSettings.h"

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace rollcall {

static double successesOfUsers(const AttemptsByWay &attempts)
{
    double worked = 0;
    for (const auto &[index, each] : attempts.asKeyValueRange())
        worked += activityWays()[std::size_t(index)].handlers.isEmpty() ? 0 : each.worked;
    return worked;
}

bool ActivityLedger::add(TargetId id, const MetricsFact &metrics, const NodeRound &round, const ClusterFile &file,
                         bool isLast)
{
    if (metrics.users.isEmpty() && metrics.attempts.isEmpty())
        return false;
    const auto [place, isFirst] = m_nodes.try_emplace(id);
    Counters &node = place->second;
    const TimePoint at = round.to;
    for (const auto &[index, added] : round.attempts.asKeyValueRange())
        node.added[index] += added;
    node.failed += round.users.failed;
    // An extra reading is left to the next regular one, or a few seconds would count as several rounds.
    if (!isFirst && at - node.at <= (isLast ? 0ms : std::min<Milliseconds>(file.interval / 3, 5s)))
        return false;
    const std::optional<TimePoint> before = m_endedAt;
    if (m_round.nodes.contains(id))
        endRound();
    m_round.noticed = double(file.rules->slow / 1.0s);
    m_round.isLast = isLast;
    if (isFirst) {
        for (const auto &[index, totals] : metrics.attempts.asKeyValueRange())
            m_totals[index] += totals;
        m_timers.begin(metrics.timers);
    } else if (at - node.at < 15min + file.interval) {
        addToRound(id, node, at);
        if (round.isContinued)
            m_timers.add(node.timers, metrics.timers);
    }
    m_awaited = m_awaited + (isFirst ? 1 : 0) - (node.isAwaited ? 1 : 0);
    node = {{}, 0, metrics.timers, at, isFirst};
    if (m_awaited == 0 && !m_round.nodes.empty())
        endRound();
    return m_endedAt != before;
}

void ActivityLedger::addToRound(TargetId id, const Counters &node, TimePoint at)
{
    ActivityRound::OfNode &read = m_round.nodes[id];
    read.seconds = double((at - node.at) / 1.0s);
    m_round.seconds = std::max(m_round.seconds, read.seconds);
    m_round.at = at;
    m_round.earliest = std::min(m_round.earliest, node.at);
    read.added = node.added;
    m_round.otherFailed += node.failed;
    for (const auto &[index, added] : node.added.asKeyValueRange()) {
        const ActivityWay &way = activityWays()[std::size_t(index)];
        m_round.presence += way.activity->isEssential && !way.isPublic ? added.count() : 0;
        m_round.otherFailed -= isMadeOfRequests(*way.activity) ? added.broken : 0;
        m_ways.try_emplace(index, index);
    }
    read.worked = successesOfUsers(read.added);
    m_round.worked += read.worked;
}

void ActivityLedger::endRound()
{
    if (!m_endedAt) {
        for (const auto &[index, totals] : m_totals.asKeyValueRange())
            m_ways.try_emplace(index, index).first->second.begin(totals, successesOfUsers(m_totals));
    } else if (!m_round.isLast && m_round.at > *m_endedAt) {
        m_round.seconds = std::min(m_round.seconds, double((m_round.at - *m_endedAt) / 1.0s));
    }
    m_last.flow.add(m_round.earliest, m_round.at, m_round.seconds, m_round.worked);
    m_memory = {{u"perSecond"_s, std::round(100 * m_last.flow.perSecond) / 100}};
    for (auto &[index, way] : m_ways) {
        way.add(m_round, m_timers);
        m_memory[storedNameOf(*way.reading().way)] = way.memory();
    }
    m_last.other.broken += std::max(0.0, m_round.otherFailed);
    m_last.from = m_last.to = m_round.at;
    for (const auto &[id, read] : m_round.nodes) {
        const auto earlier = m_round.at - m_nodes.at(id).at;
        m_last.to -= earlier / std::ssize(m_round.nodes);
        m_last.from -= (earlier + Milliseconds(qint64(1000 * read.seconds))) / std::ssize(m_round.nodes);
    }
    m_timers.endRound();
    m_awaited = m_round.isLast ? 0 : m_round.nodes.size();
    for (auto &[id, node] : m_nodes)
        node.isAwaited = !m_round.isLast && m_round.nodes.contains(id);
    m_endedAt = std::exchange(m_round, {}).at;
}

void ActivityLedger::recall(const QJsonObject &memory)
{
    const Milliseconds age(std::clamp<qint64>(memory[u"ageMs"].toInteger(), 0, 1'000'000'000'000));
    if (!m_endedAt && age < 15min)
        m_last.flow.perSecond = std::clamp(memory[u"perSecond"].toDouble(), 0.0, 1e9);
    for (int index = 0; index < std::ssize(activityWays()); ++index) {
        if (const QJsonValue known = memory[storedNameOf(activityWays()[std::size_t(index)])]; known.isObject())
            m_ways.try_emplace(index, index).first->second.recall(known.toObject(), age);
        if (const QJsonValue known = memory[u"log"][storedNameOf(activityWays()[std::size_t(index)])]; known.isObject())
            m_log.ways().try_emplace(index, index).first->second.recall(known.toObject(), age);
    }
}

void ActivityLedger::renumber(const std::vector<TargetId> &successors)
{
    m_round = {};
    m_awaited = 0;
    for (auto &[id, node] : std::exchange(m_nodes, {})) {
        node.isAwaited = true;
        if (successors[id.index()].isValid())
            m_awaited += m_nodes.emplace(successors[id.index()], std::move(node)).second ? 1 : 0;
    }
    if (m_nodes.empty()) {
        ActivityLedger empty;
        empty.m_log = std::move(m_log);
        *this = std::move(empty);
    }
    for (auto &[index, way] : m_ways)
        way.renumber(successors);
}

void ActivityLedger::awaitAnotherRound()
{
    for (auto &[id, node] : m_nodes)
        m_awaited += std::exchange(node.isAwaited, true) ? 0 : 1;
}

std::shared_ptr<const ActivityReadings> ActivityLedger::readings(TimePoint now, const ClusterFile &file) const
{
    if (!m_endedAt && !m_log.readAt())
        return nullptr;
    const auto readings = std::make_shared<ActivityReadings>(ActivityReadings{
        .ways = {}, .at = *std::max(m_endedAt, m_log.readAt()), .flow = m_last.flow, .memory = m_memory});
    if (m_endedAt) {
        for (const auto &[index, way] : m_ways)
            readings->ways.push_back(way.reading());
        readings->counters = {readings->ways, *m_endedAt, m_last.from, m_last.to, {}, m_last.other};
    }
    const TimePoint recently = now - 3 * file.interval - file.timeout;
    if (m_log.readAt() < recently)
        return readings;
    const WitnessReadings &log = readings->log.emplace(m_log.readings());
    QJsonObject failing; // what is usual, a later watch learns from the log itself
    for (const auto &[index, way] : m_log.ways()) {
        if (way.reading().failing.isProven)
            failing.insert(storedNameOf(*way.reading().way), way.memory());
    }
    if (!failing.isEmpty())
        readings->memory.insert(u"log", failing);
    // Most users may come through another proxy.
    const bool isAlone = m_endedAt < recently;
    const bool seesMost = !m_log.isSampled() && m_last.flow.perSecond <= 2 * log.flow.perSecond + 0.05;
    readings->isLogNearest = isAlone || seesMost;
    if (isAlone)
        readings->flow = log.flow;
    for (const WayReading &each : log.ways) {
        const auto place = std::ranges::lower_bound(readings->ways, each.way, {}, &WayReading::way);
        if (place == readings->ways.end() || place->way != each.way)
            readings->ways.insert(place, each);
        else if (isAlone || (each.failing.isProven && !place->failing.isLikely) ||
                 (seesMost && (each.workedAt > now - 1h || each.streak.count() > 0) &&
                  (each.failing.isLikely || !place->failing.isProven)))
            *place = each;
    }
    return readings;
}

} // namespace rollcall
