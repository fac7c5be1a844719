// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/tracking/CounterReader.h"

using namespace std::chrono_literals;

namespace rollcall {
namespace {

UserRequests gainSince(UserRequests now, const UserRequests &last)
{
    now.count -= last.count;
    now.failed -= last.failed;
    now.seconds -= last.seconds;
    return now;
}

bool hasFallen(const UserRequests &gain)
{
    return gain.count < 0 || gain.failed < 0;
}

/// The order stays, and an endpoint appears with its first request. Empty if the two readings cannot be compared.
std::vector<UserRequests> gainsByEndpoint(const QList<UserRequests> &last, const QList<UserRequests> &now)
{
    std::vector<UserRequests> gains;
    auto known = last.cbegin();
    for (const UserRequests &each : now) {
        const bool isKnown = known != last.cend() && known->endpoint == each.endpoint;
        if (UserRequests gain = isKnown ? gainSince(each, *known++) : each; !gain.endpoint.isEmpty() && gain.count > 0)
            gains.push_back(std::move(gain));
    }
    return known == last.cend() ? gains : std::vector<UserRequests>();
}

Attempts withoutOwn(const Attempts &counted, Attempts own)
{
    // Our times include the way to the node.
    own.seconds = std::min(own.seconds, own.worked * counted.meanSeconds());
    return counted - own;
}

} // namespace

UserRequests totalOf(const QList<UserRequests> &endpoints)
{
    UserRequests total;
    for (const UserRequests &each : endpoints) {
        total.count += each.count;
        total.failed += each.failed;
    }
    return total;
}

Attempts CounterReader::Own::takeFrom(const Attempts &counted)
{
    // An answer can overtake a reading that was taken before it.
    const Attempts added = withoutOwn(counted, before);
    const Attempts rest = now - added;
    before = rest.count() > 0 ? rest : Attempts();
    return withoutOwn(added, std::exchange(now, {}));
}

std::optional<NodeRound> CounterReader::take(const MetricsFact &metrics, TimePoint at)
{
    Reading now{at,
                metrics.startTime,
                metrics.users,
                metrics.attempts,
                std::nullopt,
                metrics.series.value(QStringLiteral("cpu_seconds_total"))};
    if (metrics.httpRequests && metrics.httpErrors)
        now.api = UserRequests{.count = *metrics.httpRequests, .failed = *metrics.httpErrors};
    if (now.endpoints.isEmpty() && now.attempts.isEmpty() && !now.api)
        return std::nullopt;
    NodeRound round{m_last ? m_last->at : at, at};
    // A start time wavers when the clock is adjusted. What a process counted while it started is left out, like what
    // the old one counted last.
    round.isContinued = m_last && std::abs(m_last->startTime.value_or(0) - now.startTime.value_or(0)) <= 3 &&
                        !hasFallen(gainSince(totalOf(now.endpoints), totalOf(m_last->endpoints))) &&
                        !(now.api && m_last->api && hasFallen(gainSince(*now.api, *m_last->api)));
    if (round.isContinued) {
        fill(round, *m_last, now);
    } else {
        *this = {};
        m_sum = {at, now.attempts};
    }
    m_last = std::move(now);
    return round;
}

void CounterReader::fill(NodeRound &round, const Reading &last, const Reading &now)
{
    // Some products count a request when it arrives, and its failure later.
    const UserRequests all = gainSince(totalOf(now.endpoints), totalOf(last.endpoints));
    const Attempts users =
        m_ownOfUsers.takeFrom({.worked = std::max(0.0, all.count - all.failed), .broken = all.failed});
    round.users = {.count = users.count(), .failed = users.broken};
    round.endpoints = gainsByEndpoint(last.endpoints, now.endpoints);
    for (const auto &[index, total] : now.attempts.asKeyValueRange()) {
        const Attempts before = last.attempts.value(index);
        const bool hasGained = total != before && total.count() >= before.count();
        const Attempts added = m_ownByWay[index].takeFrom(hasGained ? total - before : Attempts());
        if (hasGained)
            m_sum.attempts[index] += round.attempts[index] = added;
    }
    if (now.api && last.api) {
        round.api = gainSince(*now.api, *last.api);
        round.api->failed = m_ownErrors.takeFrom({.broken = round.api->failed}).broken;
    }
    if (last.cpuSeconds > 0 && now.cpuSeconds >= last.cpuSeconds)
        round.cpuSeconds = now.cpuSeconds - last.cpuSeconds;
}

void CounterReader::noteOwn(const QString &handler, const Outcome &outcome)
{
    if (outcome.status == 0)
        return;
    AttemptsByWay own;
    const auto count = [&](RequestFigure figure, double value) {
        countAttempts(own, handler.toLatin1(), QByteArray::number(outcome.status), figure, value);
    };
    count(RequestFigure::Count, 1);
    count(RequestFigure::Quick, outcome.latency <= 1s ? 1 : 0);
    count(RequestFigure::Seconds, double(outcome.latency / 1.0s));
    for (const auto &[index, attempts] : own.asKeyValueRange())
        m_ownByWay[index].now += attempts;
    ++(outcome.status >= 500 && outcome.status != 501 ? m_ownOfUsers.now.broken : m_ownOfUsers.now.worked);
}

void CounterReader::noteOwnError()
{
    ++m_ownErrors.now.broken;
}

} // namespace rollcall
