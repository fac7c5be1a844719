// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/tracking/activities/WayTracker.h"

#include <cmath>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace rollcall {

static FailureTrack::Context contextOf(const ActivityWay &way, const ActivityRound &round, double seconds, double due)
{
    return {seconds, due, way.isPublic ? round.presence : 0, round.isLast, way.isPublic, way.activity->isTransfer};
}

WayTracker::WayTracker(int index) : m_index(index)
{
    m_reading.way = &activityWays()[std::size_t(index)];
}

void WayTracker::Tracks::reset()
{
    failures.reset();
    slowness.reset();
    episode = {};
}

void WayTracker::begin(const Attempts &totals, double allWorked)
{
    m_all.failures.begin(totals);
    m_all.slowness.begin(totals);
    m_calm = m_all.slowness;
    m_worked = totals.worked;
    m_allWorked = allWorked;
    m_reading.recent = m_all.failures.isFailing() ? m_all.failures.attempts() : totals;
    m_reading.hasEverWorked = totals.worked > 0;
}

QJsonObject WayTracker::memory() const
{
    QJsonObject json{{u"pace"_s, m_all.failures.usual()}, {u"ms"_s, std::ceil(1000 * m_all.slowness.usualSeconds())}};
    // With a cause, the end of that decides.
    if (const Attempts &run = m_all.failures.attempts();
        m_all.failures.isFailing() && !m_hasCause && m_reading.failing.nodes.empty())
        json[u"failing"] = QJsonArray{run.worked, run.refused, run.broken};
    return json;
}

void WayTracker::recall(const QJsonObject &memory, Milliseconds age)
{
    const auto figure = [&memory](int i) { return std::clamp(memory[u"failing"][i].toDouble(), 0.0, 1e12); };
    const Attempts failed{figure(0), figure(1), figure(2)};
    const bool isFailing = failed.failed() > 0 && age < 24h && !m_reading.workedAt && !m_all.failures.isFailing();
    m_all.slowness.recall(std::min(memory[u"ms"].toDouble(), 1e9) / 1000);
    if (isFailing || age < 15min) // the pace of the afternoon says nothing of the night
        m_all.failures.recall(memory[u"pace"].toArray());
    if (isFailing) {
        m_all.failures.resume(failed);
        m_reading.recent = failed;
    }
}

void WayTracker::forget()
{
    m_all.reset();
    for (auto &[id, node] : m_nodes)
        node.reset();
    m_window.clear();
    m_reading.recent = {};
    m_reading.workedAt.reset();
    m_reading.failing = m_reading.slow = {};
    m_reading.streak = {};
    m_hasCanaryFailed = false;
}

void WayTracker::prove()
{
    const Streak &streak = m_reading.streak;
    if (m_reading.failing.isProven || streak.count() == 0)
        return;
    if (streak.givenUp > 0 || m_reading.recent.worked > 0) {
        m_reading.recent = {.refused = streak.refused, .broken = streak.broken + streak.givenUp};
        m_reading.seconds = std::max(15.0, double((streak.last - streak.first) / 1.0s));
        m_doubtedFrom = m_watched - m_reading.seconds;
        m_window = {{m_reading.recent, m_doubtedFrom}};
    }
    m_all.failures.resume(m_reading.recent);
    findTroubles(m_limit, false);
}

void WayTracker::noteCanary(bool hasWorked)
{
    // It may pass where users do not, so it only ends what it has suffered too.
    if (!hasWorked)
        prove();
    else if (m_hasCanaryFailed)
        forget();
    else if (m_reading.streak.count() < 2)
        m_reading.streak.isExcused = true;
    m_hasCanaryFailed = !hasWorked;
}

void WayTracker::noteCause(bool hasCause, TimePoint from)
{
    if (std::exchange(m_hasCause, hasCause) && !hasCause &&
        (m_reading.failing.isLikely || m_reading.slow.isLikely || m_reading.streak.count() > 0)) {
        forget();
        m_countsFrom = from;
    }
}

void WayTracker::renumber(const std::vector<TargetId> &successors)
{
    for (const auto &[id, node] : std::exchange(m_nodes, {})) {
        if (successors[id.index()].isValid())
            m_nodes[successors[id.index()]] = node;
    }
    for (std::vector<TargetId> *nodes : {&m_reading.failing.nodes, &m_reading.slow.nodes}) {
        std::ranges::transform(*nodes, nodes->begin(), [&successors](TargetId id) { return successors[id.index()]; });
    }
}

/// Returns the attempts on the nodes that were slow.
Attempts WayTracker::addToNodes(const ActivityRound &round, const Attempts &sum, double limit)
{
    // The first round of a trouble also has attempts from before it.
    const bool isEpisode = m_reading.failing.isProven || m_reading.slow.isProven || m_all.rounds() > 1;
    Attempts slow;
    for (const auto &[id, read] : round.nodes) {
        const Attempts added = read.added.value(m_index);
        if (added.count() == 0 && !m_nodes.contains(id))
            continue;
        Tracks &node = m_nodes[id];
        const double peers = round.worked - read.worked - (sum.worked - added.worked);
        const double peersSuggest =
            std::min(sum.worked - added.worked, (sum.worked - added.worked) * (read.worked + 1) / (peers + 1));
        node.failures.add(added,
                          contextOf(*m_reading.way, round, read.seconds,
                                    m_reading.way->isPublic && peers > 0 && read.worked == 0 ? 0 : peersSuggest));
        if (node.slowness.add(*m_reading.way->activity, added, limit, round.isLast))
            slow += added;
        if (!isEpisode && !node.isTroubled())
            node.episode = {};
        if (isEpisode || node.isTroubled() || round.isLast)
            node.episode += added;
        if (added.count() + read.worked > 0)
            node.usedAt = round.at;
    }
    // A node that users no longer reach cannot succeed again.
    for (auto &[id, node] : m_nodes) {
        if (sum.worked > 0 && round.at - node.usedAt > 1min && node.rounds() > 0)
            node.reset();
    }
    return slow;
}

void WayTracker::addToWindow(const Attempts &sum, double seconds, bool wasTroubled)
{
    constexpr double Minute = 60;
    constexpr double Enough = 20;
    if (sum.count() > 0)
        m_window.push_back({sum, m_watched});
    m_watched += seconds;
    if (!wasTroubled && m_all.rounds() <= 1)
        m_doubtedFrom = m_watched - (sum.worked > 0 ? 0 : seconds);
    // The figures of a trouble and those of the time around it are kept apart.
    const double from = m_all.isTroubled() || m_reading.failing.isLikely ? m_doubtedFrom : wasTroubled ? m_watched : 0;
    Attempts recent;
    double lastMinute = 0;
    auto first = m_window.end();
    for (; first != m_window.begin(); --first) {
        const Stretch &older = *std::prev(first);
        const bool isOfMinute = m_watched - older.start <= std::max(Minute, seconds);
        if (first != m_window.end() && (older.start < from || (!isOfMinute && recent.count() >= Enough)))
            break;
        recent += older.attempts;
        lastMinute += isOfMinute ? older.attempts.count() : 0;
    }
    m_window.erase(m_window.begin(), first);
    if (!m_window.empty()) {
        m_reading.recent = recent;
        m_reading.seconds = m_watched - m_window.front().start;
    }
    const double span = from > 0 || lastMinute >= Enough ? m_reading.seconds : m_watched;
    m_reading.perMinute = Minute * lastMinute / std::max(seconds, std::min(span, Minute));
}

WayReading::Trouble WayTracker::troubleBy(const std::function<Proof(const Tracks &)> &proofOf,
                                          const std::function<bool(const Attempts &)> &isBad) const
{
    const Proof ofAll = proofOf(m_all);
    Proof strongest = ofAll;
    WayReading::Trouble trouble;
    double spared = 0;
    bool isOlderOnNode = false;
    for (const auto &[id, node] : m_nodes)
        strongest = std::max(strongest, proofOf(node));
    if (strongest == Proof::None)
        return trouble;
    for (const auto &[id, node] : m_nodes) {
        // A fault of all is proven a round earlier on the node that was read last.
        const bool isOwn = proofOf(node) >= (ofAll == Proof::None ? strongest : Proof::Some);
        if (!isOwn && (ofAll == Proof::None || !isBad(node.episode))) {
            spared += node.episode.worked;
            continue;
        }
        trouble.nodes.push_back(id);
        trouble.attempts += !isOwn                                            ? node.episode
                            : node.failures.rounds() > node.slowness.rounds() ? node.failures.attempts()
                                                                              : node.slowness.attempts();
        isOlderOnNode |= isOwn && node.rounds() > m_all.rounds() + 1;
    }
    if (ofAll != Proof::None && (trouble.nodes.empty() || (spared < 3 && !isOlderOnNode)))
        trouble = {.nodes = {}, .attempts = m_reading.recent};
    trouble.isLikely = true;
    trouble.isProven = strongest == Proof::Full;
    return trouble;
}

void WayTracker::findTroubles(double limit, bool isLast)
{
    const ActivityWay &way = *m_reading.way;
    const auto proofOfFailure = [&](const Tracks &each) {
        const Attempts &run = each.failures.attempts();
        const bool isLikely = way.isPublic
                                  ? &each == &m_all && each.failures.inARow() >= 5
                                  : each.failures.inARow() >= 3 || run.failed() >= std::max(5.0, 4 * run.worked);
        return each.failures.isFailing() ? Proof::Full : isLikely ? Proof::Some : Proof::None;
    };
    const auto proofOfSlowness = [](const Tracks &each) {
        return each.slowness.isSlow()                                               ? Proof::Full
               : each.slowness.attempts().worked >= 3 && each.slowness.rounds() > 1 ? Proof::Some
                                                                                    : Proof::None;
    };
    m_reading.failing = troubleBy(proofOfFailure, [](const Attempts &each) {
        return each.broken > each.count() / 10 || each.refused > each.count() / 3;
    });
    m_reading.slow =
        troubleBy(proofOfSlowness, [limit](const Attempts &each) { return each.meanSeconds() > limit / 2; });
    if (m_reading.slow.nodes.empty())
        m_reading.slow.attempts = m_all.slowness.attempts();
    const Attempts &recent = m_reading.recent;
    const bool maySlowDown = way.activity->isTransfer ? m_all.slowness.rounds() > 0 && recent.meanSeconds() > limit
                                                      : m_all.slowness.rounds() > 0 || m_reading.slow.isLikely;
    m_reading.isInDoubt = maySlowDown || proofOfFailure(m_all) != Proof::None ||
                          m_reading.failing.attempts.failed() >= 5 || m_all.failures.hasFallenSilent() ||
                          (m_all.failures.rounds() > 0 && (way.isPublic && !isLast ? recent.broken : recent.failed()) >
                                                              recent.worked / (way.isPublic ? 1 : 2));
}

LoggedAttempts WayTracker::attemptsIn(const ActivityRound &round)
{
    LoggedAttempts all;
    Attempts &sum = all.attempts;
    m_reading.isLogged = round.logged != nullptr;
    if (!round.logged) {
        for (const auto &[id, node] : round.nodes)
            sum += node.added.value(m_index);
        if (m_reading.hasEverWorked)
            sum.refused += std::max(0.0, sum.begun - sum.count());
        if (sum.worked == 0 && m_reading.way->counted.isEmpty()) // counters do not tell the order
            std::tie(all.lastBroken, all.lastRefused) = std::tie(sum.broken, sum.refused);
    } else if (round.logged->ways.contains(m_index)) {
        all = round.logged->ways.at(m_index);
        const bool isHanging = m_all.failures.isFailing() ? all.givenUp > sum.worked / 4
                                                          : !m_reading.way->activity->isTransfer && all.crowd >= 3 &&
                                                                all.givenUp > 2 + sum.worked * (0.25 + 2 * usualLoss());
        if (isHanging || sum.worked == 0)
            (isHanging ? sum.broken : m_reading.givenUp) += all.givenUp;
        // Failures that a success has followed were harmless. A flood of them teaches no more than a few.
        const Streak &ended = m_reading.streak;
        const double lost = ended.count() - ended.broken - ended.expired + sum.refused - all.lastRefused + all.givenUp -
                            all.lastGivenUp;
        if (sum.worked > 0 && !m_all.failures.isFailing() && !isHanging)
            m_dropped += std::clamp(lost, 0.0, 3 + sum.worked / 5);
        if (all.status > 0) {
            m_reading.status = int(all.status);
            m_reading.crowd = all.isOfMostUsers() ? 3 : std::min(3, int(all.crowd));
        }
    }
    return all;
}

void WayTracker::add(const ActivityRound &round, const NodeTimers &timers)
{
    const ActivityWay &way = *m_reading.way;
    const LoggedAttempts seen = attemptsIn(round);
    const Attempts &sum = seen.attempts;
    m_reading.total += sum;
    m_reading.hasOnlyErrors = round.hasOnlyErrors;
    if (round.loggedFrom && seen.workedAfter > 0)
        m_reading.lastSuccess =
            std::min(round.at, *round.loggedFrom + Milliseconds(qint64(1000 * (seen.workedAfter - 1))));
    if (round.at < m_countsFrom)
        return;
    if (sum.count() > 0 || m_watched == 0)
        m_all.usedAt = round.at;
    else if (round.at - m_all.usedAt > 24h)
        forget();

    const bool wasTroubled = m_all.isTroubled();
    const double limit = m_limit = m_all.slowness.limitFor(*way.activity, round.noticed);
    // Anybody can knock at a public way, and at any hour, so the usual mix of activities tells nothing of it.
    const double due = way.isPublic ? 0 : round.worked * m_worked / std::max(m_allWorked - m_worked, 20.0);
    FailureTrack::Context context = contextOf(way, round, round.seconds, due);
    context.isOnePerson = round.logged && m_reading.crowd < 3;
    m_all.failures.add(sum, context);
    m_reading.streak.add(seen, round.at);
    m_hasCanaryFailed = m_hasCanaryFailed && sum.worked == 0;
    // The log shows that the last attempt worked, although its round had failures too.
    if (round.logged && m_all.failures.isFailing() && m_reading.streak.count() == 0 &&
        m_reading.workedAt == m_all.usedAt && round.at - m_all.usedAt > 1min && round.at - m_all.usedAt < 15min)
        m_all.failures.reset();
    m_all.slowness.add(*way.activity, sum, limit, round.isLast);
    Attempts slow = addToNodes(round, sum, limit);
    // One slow node must not raise the usual time of all. In a young watch, it would before it is proven slow.
    if (std::ranges::any_of(m_nodes, [this](const auto &each) {
            const SlownessTrack &own = each.second.slowness;
            return own.isSlow() || (m_watched < 120 && own.rounds() > 1);
        }))
        m_all.slowness.unlearn(m_calm);
    else if (std::ranges::none_of(m_nodes, [](const auto &each) { return each.second.slowness.rounds() > 0; }))
        m_calm = m_all.slowness;
    if (sum.broken > 0 && sum.failedSeconds > limit * sum.failed()) // they timed out
        slow += {.worked = sum.broken, .seconds = sum.failedSeconds};
    if (m_reading.failing.isProven && m_reading.failing.nodes.empty()) { // what got through late is no second trouble
        m_all.slowness.reset();
        for (auto &[id, node] : m_nodes)
            node.slowness.reset();
    }
    if (wasTroubled && !m_all.isTroubled() && m_reading.failing.nodes.empty() && m_reading.slow.nodes.empty()) {
        for (auto &[id, node] : m_nodes)
            node.reset();
    }
    if (m_all.failures.rounds() == 0) {
        const double kept = std::exp(-round.seconds / 86'400);
        m_worked = m_worked * kept + sum.worked;
        m_dropped *= kept;
        m_allWorked = m_allWorked * kept + round.worked;
    }
    if (sum.worked > 0) {
        m_reading.workedAt = round.at;
        m_reading.hasEverWorked = true;
    }
    m_reading.failing.isLikely = m_all.failures.inARow() >= 3;
    addToWindow(sum, round.seconds, wasTroubled);
    findTroubles(limit, round.isLast);
    m_reading.hasFallenSilent = m_all.failures.hasFallenSilent();
    if (m_reading.streak.provesFault(way, usualLoss()))
        prove();

    m_reading.usualSeconds = m_all.slowness.usualSeconds() < limit / 2 ? m_all.slowness.usualSeconds() : 0;
    if (slow.worked > 0)
        m_extraTime.add(*way.activity, slow.worked, slow.seconds - slow.worked * m_reading.usualSeconds, timers);
    else if (sum.count() > 0 && !m_reading.slow.isProven && (sum.failed() > 0 || !m_reading.failing.isProven))
        m_extraTime = {};
    m_reading.extraTime = m_extraTime.evidence();
}

void judgeStreaks(WayTrackers &ways, std::optional<TimePoint> changedAt)
{
    std::optional<TimePoint> workedAt;
    for (const auto &[index, each] : ways)
        workedAt = std::max(workedAt, each.reading().way->activity->isOutage ? each.reading().workedAt : std::nullopt);
    // Whoever waits for each answer makes few attempts at any one thing.
    const auto isStalled = [workedAt](const WayReading &each) {
        return each.way->activity->isOutage && each.streak.broken > 0 && !each.streak.lacksNode() &&
               each.streak.first > workedAt;
    };
    int stalled = 0;
    for (const auto &[index, each] : ways)
        stalled += isStalled(each.reading()) ? each.reading().streak.rounds : 0;
    for (auto &[index, each] : ways) {
        const WayReading &reading = each.reading();
        // The look that the first failure starts may be what finds the change.
        const auto reach = reading.workedAt < changedAt ? 30min : 5min; // nobody may have tried since
        const bool followsChange = reading.hasEverWorked && changedAt > reading.streak.first - reach &&
                                   changedAt < reading.streak.first + 1min;
        if ((stalled >= 3 && isStalled(reading) && reading.streak.hasLasted) ||
            reading.streak.provesLockout(*reading.way, each.usualLoss(), followsChange))
            each.prove();
    }
}

} // namespace rollcall
