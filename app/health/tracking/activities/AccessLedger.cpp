// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/tracking/activities/AccessLedger.h"

#include <algorithm>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace rollcall {

const WayReading *WitnessReadings::find(const ActivityWay *way) const
{
    const auto found = std::ranges::find(ways, way, &WayReading::way);
    return found == ways.end() ? nullptr : &*found;
}

bool AccessLedger::add(const AccessFact &reading, TimePoint at, double noticed)
{
    m_isSampled = reading.status == AccessFact::Status::Sampled;
    if (!reading.isCounted()) {
        // Such a log cannot show a recovery, only that its run of server errors has ended.
        const bool hasRunEnded = reading.hasOnlyErrors && m_hasOnlyErrors;
        if (hasRunEnded)
            *this = {};
        return hasRunEnded;
    }
    m_hasOnlyErrors = reading.hasOnlyErrors;
    const bool isFirst = !m_readAt;
    const std::vector<AccessRound> rounds = AccessRound::allIn(reading.counts);
    std::map<int, int> failedAlone; // by way, the rounds in which others worked
    const auto timeOf = [&](qint64 logged) {
        return at - std::clamp<Milliseconds>(Milliseconds(reading.at - logged), 0ms, 24h);
    };
    m_last.servedFrom = m_last.failedFrom = std::nullopt;
    for (const AccessRound &each : rounds) {
        const bool lackedNode =
            std::ranges::any_of(each.ways, [](const auto &way) { return isOfSilentNode(int(way.second.status)); });
        if (lackedNode)
            m_last.servedFrom.reset();
        if (!m_last.servedFrom && each.servedFrom > 0)
            m_last.servedFrom = timeOf(each.servedFrom);
        if (!m_last.failedFrom && each.failedFrom > 0)
            m_last.failedFrom = timeOf(each.failedFrom);
        const bool hasSuccess =
            std::ranges::any_of(each.ways, [](const auto &way) { return way.second.attempts.worked > 0; });
        for (const auto &[index, way] : each.ways)
            failedAlone[index] += hasSuccess && way.lastBroken > 0 ? 1 : 0;
        add(each, &each == &rounds.back() && at - timeOf(each.to) < 20s ? at : timeOf(each.to), noticed,
            timeOf(each.from));
    }
    if (m_readAt < at)
        add(AccessRound(), at, noticed);
    // If the proxy still finds no node, our own requests show that.
    for (auto &[index, way] : m_ways) {
        if (const Streak &streak = way.reading().streak;
            isFirst && streak.lacksNode() && failedAlone[index] < 3 && at - streak.last > 1min)
            way.forget();
    }
    return true;
}

void AccessLedger::add(const AccessRound &logged, TimePoint at, double noticed, std::optional<TimePoint> firstLine)
{
    m_last.from = m_readAt.value_or(at - Milliseconds(std::clamp<qint64>(logged.to - logged.from, 15'000, 60'000)));
    m_readAt = m_last.at = m_last.to = std::max(at, m_last.from);
    m_last.other += logged.other;
    ActivityRound round;
    round.logged = &logged;
    round.loggedFrom = firstLine;
    round.hasOnlyErrors = m_hasOnlyErrors;
    round.at = m_last.at;
    round.seconds = std::max(1.0, double((round.at - m_last.from) / 1.0s));
    round.noticed = noticed;
    for (const auto &[index, each] : logged.ways) {
        const ActivityWay &way = *m_ways.try_emplace(index, index).first->second.reading().way;
        round.worked += each.attempts.worked;
        round.presence += way.activity->isEssential && !way.isPublic ? each.attempts.count() : 0;
    }
    m_last.flow.add(m_last.from, round.at, round.seconds, round.worked);
    for (auto &[index, way] : m_ways)
        way.add(round, {});
    judgeStreaks(m_ways, {});
}

WitnessReadings AccessLedger::readings() const
{
    WitnessReadings readings = m_last;
    for (const auto &[index, way] : m_ways)
        readings.ways.push_back(way.reading());
    return readings;
}

} // namespace rollcall
