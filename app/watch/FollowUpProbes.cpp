// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/FollowUpProbes.h"

#include "cluster/RuleSettings.h"
#include "diagnosis/Diagnosis.h"
#include "health/model/Balancer.h"
#include "health/model/Healthy.h"
#include "health/wording/summary/Doubts.h"
#include "products/Upstream.h"
#include "watch/TimeSlice.h"

#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr std::size_t ManyTargets = 100;

/// Whether the node wants a gossip key. Each query without one leaves an error in its log.
bool needsGossipKey(const TargetFacts &facts, const QString &probe)
{
    return facts.gossip && facts.gossip->probe == probe && facts.gossip->value.access == GossipFact::Access::NeedsKey;
}

/// If nothing is listening, probing disturbs nobody, and a return should be noticed soon.
Scheduler::Rest restAfter(const Observation &observation)
{
    if (observation.isPointless)
        return Scheduler::Rest::ForGood;
    const Outcome &outcome = observation.outcome;
    const bool isUnheard = outcome.failure == NetFailure::Refused || outcome.failure == NetFailure::NoRoute ||
                           outcome.failure == NetFailure::NameNotFound;
    return outcome.answered() || isUnheard ? Scheduler::Rest::None : Scheduler::Rest::Growing;
}

/// Whether the probe's last result was late, refused or unusable. A port that is closed has other rules.
bool isFaulty(const TargetFacts &facts, const QString &probe)
{
    const auto found = facts.outcomes.find(probe);
    if (found == facts.outcomes.end())
        return false;
    const Outcome &outcome = found->second;
    const WebsocketFact *websocket = current(facts.websocket);
    if (facts.lateRuns.contains(probe) || (websocket && websocket->isRefused && facts.websocket->probe == probe))
        return true;
    if (outcome.kind == Outcome::Kind::Absent || outcome.kind == Outcome::Kind::Failed)
        return false;
    return !outcome.answered() || outcome.status >= 500;
}

} // namespace

static std::optional<Restart> newestRestart(const TargetFacts &facts)
{
    return facts.restarts.empty() ? std::nullopt : std::optional(facts.restarts.back());
}

void FollowUpProbes::observe(const Observation &observation, const Answer &answer)
{
    const TargetId id = observation.spec->target;
    WatchedTarget &target = m_targets[id.index()];
    const TargetFacts &facts = *m_snapshots.builder().facts()[id.index()];
    const Reachability::Kind before = facts.reachability.kind;
    const std::optional<Restart> lastRestart = newestRestart(facts);
    const bool wasFaulty = isFaulty(facts, answer.spec->id);
    if (target.settings.isNode() &&
        std::ranges::any_of(observation.facts, [&facts](const Fact &each) { return showsChange(each, facts); }))
        m_looks.noteChange();
    m_snapshots.builder().observe(observation);
    const Reachability::Kind after = facts.reachability.kind;

    tellHealth(observation);
    if (observation.isPointless && needsGossipKey(facts, answer.spec->id))
        m_scheduler.setRest(answer.spec, Scheduler::Rest::Barred);
    else if (answer.spec->isSparing)
        m_scheduler.setRest(answer.spec, restAfter(observation));
    const bool wasAway = before != Reachability::Kind::Answers && before != Reachability::Kind::Unknown;
    if (wasAway && after == Reachability::Kind::Answers)
        askAgainAfterReturn(target);
    const bool hasJustStopped =
        before == Reachability::Kind::Answers && after != before && observation.outcome.failure == NetFailure::Refused;
    if (!m_options.isOneRound) { // these only hasten what a later interval would show
        if (hasJustStopped || newestRestart(facts) != lastRestart)
            askAfterRestart(target);
        askAboutFaults(target, answer.spec, wasFaulty);
        if (after != Reachability::Kind::Answers && answer.spec->isPrimary && !answer.spec->isThorough)
            askOtherPorts(target, facts);
    }
    // If only its thorough health check got no answer, it is being asked plainly. After a 429, the primary probe may
    // have to wait for minutes.
    const bool isLimited = observation.outcome.kind == Outcome::Kind::RateLimited;
    const bool isJudged = after != Reachability::Kind::Unknown &&
                          (observation.spec->isSlowByNature ||
                           (observation.spec->isPrimary && !awaitsSlowHealth(target.settings, facts)));
    if (isJudged || isLimited)
        m_targets.markAsked(target);
    const int place = target.placeOf(answer.spec);
    if (place >= 0)
        target.askedAt[static_cast<std::size_t>(place)] = answer.at;
    if (!target.isConcerned && target.hasOnDemand) {
        target.isConcerned = true;
        m_concerned.push_back(id.index());
    }
}

/// A process that crashes on start is up and down within a few seconds, which would look like a single restart.
void FollowUpProbes::askAfterRestart(const WatchedTarget &target)
{
    if (!m_options.retries)
        return;
    for (const ProbeSpecPtr &spec : target.specs) {
        const bool showsRestarts = (spec->isPrimary && !spec->isThorough) || spec->id == "metrics"_L1;
        for (const Milliseconds delay : {2s, 4s, 6s}) {
            if (showsRestarts && delay < spec->interval)
                m_scheduler.probeAt(spec, m_clock.now() + delay);
        }
    }
}

/// Some probes run only every few minutes, and their faults would stand for that long. So one that gets a broken answer
/// has a second attempt, and all that had a fault are repeated once another probe of the target recovers.
void FollowUpProbes::askAboutFaults(const WatchedTarget &target, const ProbeSpecPtr &answered, bool wasFaulty)
{
    const TargetFacts &facts = *m_snapshots.builder().facts()[answered->target.index()];
    const TimePoint now = m_clock.now();
    if (!facts.reachability.isLive() || now < target.limitedUntil || wasFaulty == isFaulty(facts, answered->id))
        return;
    const auto isRare = [&target](const ProbeSpec &spec) { return target.isOnDemand(spec) && !spec.isSparing; };
    if (!wasFaulty) {
        const Outcome::Kind kind = facts.outcomes.at(answered->id).kind;
        if (isRare(*answered) && (kind == Outcome::Kind::Unexpected || kind == Outcome::Kind::Malformed))
            m_scheduler.probeAt(answered, now + target.settings.retryAfter);
        return;
    }
    for (std::size_t i = 0; i < target.specs.size(); ++i) {
        const ProbeSpecPtr &spec = target.specs[i];
        if (!isRare(*spec) || !isFaulty(facts, spec->id))
            continue;
        // The thorough health check writes to the database, so it runs at most once per interval.
        const TimePoint rested = target.askedAt[i] + target.settings.interval;
        if (spec->isThorough && rested > now)
            m_scheduler.probeAt(spec, rested);
        else
            m_scheduler.probeNow(std::span(&spec, 1));
    }
}

/// Probes of a node that is down run less and less often. Those that still get answers keep their interval, because
/// they are the proof that the process is alive and the network works.
void FollowUpProbes::askOtherPorts(const WatchedTarget &target, const TargetFacts &facts)
{
    if (facts.reachability.kind == Reachability::Kind::NoTls)
        return;
    for (const ProbeSpecPtr &spec : target.specs) {
        const auto last = facts.outcomes.find(spec->id);
        if (!spec->isPrimary && !spec->isIndependent && !target.isOnDemand(*spec) && last != facts.outcomes.end() &&
            last->second.answered() && m_clock.now() - last->second.at >= spec->interval / 2)
            m_scheduler.probeNow(std::span(&spec, 1));
    }
}

void FollowUpProbes::tellHealth(const Observation &observation)
{
    const Outcome &outcome = observation.outcome;
    const TargetId id = observation.spec->target;
    if (outcome.kind == Outcome::Kind::RateLimited) {
        const Milliseconds wait = std::max(outcome.retryAfter, m_targets[id.index()].settings.interval);
        m_scheduler.setHealth(id, true, wait);
        m_targets[id.index()].limitedUntil = m_clock.now() + wait;
    } else if (observation.spec->isPrimary) {
        const bool isIll = !outcome.isContact() || (!outcome.answered() && outcome.status >= 500);
        m_scheduler.setHealth(id, isIll, Milliseconds::zero());
    }
}

/// When a target answers again, immediately repeats the probes that failed during the outage.
void FollowUpProbes::askAgainAfterReturn(WatchedTarget &target)
{
    std::vector<ProbeSpecPtr> probes;
    for (std::size_t i = 0; i < target.specs.size(); ++i) {
        const ProbeSpecPtr &spec = target.specs[i];
        if (spec->isPrimary || spec->interval == Milliseconds::zero())
            continue;
        const TargetFacts &facts = *m_snapshots.builder().facts()[spec->target.index()];
        if (const auto last = facts.outcomes.find(spec->id); m_options.isOneRound) {
            if (last != facts.outcomes.end() && last->second.kind != Outcome::Kind::Failed)
                continue;
        } else if (needsGossipKey(facts, spec->id)) {
            m_scheduler.setRest(spec, Scheduler::Rest::ForGood); // a restart may have turned encryption off
        }
        target.askedAt[i] = m_clock.now();
        probes.push_back(spec);
    }
    m_scheduler.probeNow(probes);
}

void FollowUpProbes::askAgain(const std::vector<Recheck> &rechecks, TimePoint endOfRound)
{
    for (const Recheck &recheck : rechecks) {
        const bool isPlain = recheck.probe.isEmpty();
        const bool isWanted = m_options.retries || recheck.isReading || isPlain;
        if (!isWanted || recheck.target.index() >= m_targets.size())
            continue;
        // In a single round, skip repeats that would finish too late.
        if (recheck.at >= endOfRound)
            continue;
        const WatchedTarget &target = m_targets[recheck.target.index()];
        const auto spec = std::ranges::find_if(target.specs, [&](const ProbeSpecPtr &known) {
            return isPlain ? known->isPrimary && !known->isThorough : known->id == recheck.probe;
        });
        if (spec == target.specs.end())
            continue;
        // A single server's gossip port is closed, and no reason to wait.
        const bool isAlone = m_targets.size() == 1 || !m_targets[1].settings.isNode();
        if (!m_options.isOneRound || !isAlone || target.settings.gossipIsWritten || !(*spec)->isTcp() ||
            !(*spec)->tcp().question)
            m_scheduler.probeAt(*spec, recheck.at);
    }
}

/// Runs the additional probes that the product wants, based on the current facts. If the answer does not settle the
/// matter, the probe is repeated once per interval, but not within a single round.
void FollowUpProbes::askWanted(const ClusterFile &file, bool isOfAll)
{
    const TimePoint now = m_clock.now();
    std::vector<ProbeSpecPtr> probes;
    const bool isOfMany = m_targets.size() >= ManyTargets;
    const auto look = [&](WatchedTarget &target) {
        target.isConcerned = false;
        if (now < target.limitedUntil || (isOfMany && !isOfAll && target.lookedAt != TimePoint::min() &&
                                          now - target.lookedAt < target.settings.interval))
            return;
        target.lookedAt = now;
        for (std::size_t i = 0; i < target.specs.size(); ++i) {
            const ProbeSpecPtr &spec = target.specs[i];
            if (!target.isOnDemand(*spec))
                continue;
            const TimePoint asked = target.askedAt[i];
            if (asked != TimePoint::min() && (m_options.isOneRound || now - asked < target.settings.interval))
                continue;
            const auto &facts = m_snapshots.builder().facts();
            if (spec->id == upstream::ProbeId ? upstream::isDue(*facts[spec->target.index()])
                                              : target.product->wanted(*spec, file, facts)) {
                target.askedAt[i] = now;
                probes.push_back(spec);
            }
        }
    };
    if (isOfAll) {
        for (WatchedTarget &target : m_targets)
            look(target);
        m_concerned.clear();
    } else {
        // For each target, the product looks at all the others. With many targets, this is done once
        // per interval and in slices.
        while (!m_concerned.empty() && m_clock.now() - now < LongestSlice) {
            look(m_targets[m_concerned.back()]);
            m_concerned.pop_back();
        }
    }
    if (!probes.empty())
        m_scheduler.probeNow(probes);
}

/// Runs all scheduled probes once, for all targets or only for those without a result.
void FollowUpProbes::askFirstRound(bool isOfAll, const QStringList &alsoOf)
{
    std::vector<ProbeSpecPtr> round;
    for (WatchedTarget &target : m_targets) {
        if (target.isAsked && !isOfAll && !alsoOf.contains(target.settings.name))
            continue;
        for (std::size_t i = 0; i < target.specs.size(); ++i) {
            const ProbeSpecPtr &spec = target.specs[i];
            const bool isOnDemand = spec->interval == Milliseconds::zero() &&
                                    !(m_options.isOneRound && m_options.alsoAsked.contains(spec->id));
            // A single round asks for the node's health plainly, too: if the thorough question hangs, there would be no
            // time left to find out whether the node does.
            const bool isReplaced = spec->isReplacedInCheck && !(m_options.isOneRound && spec->isPrimary);
            if (isReplaced || isOnDemand)
                continue;
            target.askedAt[i] = m_clock.now();
            round.push_back(spec);
        }
    }
    m_scheduler.probeNow(round);
}

void FollowUpProbes::probeNow(TargetId id)
{
    std::vector<ProbeSpecPtr> probes;
    for (std::size_t i = 0; i < m_targets.size(); ++i) {
        if (id.isValid() && id.index() != i)
            continue;
        WatchedTarget &target = m_targets[i];
        // Repeating a test with a wrong password could lock the account that the server uses.
        std::ranges::copy_if(target.specs, std::back_inserter(probes), [&](const ProbeSpecPtr &spec) {
            return !spec->id.startsWith(u"test.") &&
                   (spec->id != upstream::ProbeId || m_snapshots.builder().facts()[i]->namesUpstreams);
        });
        std::ranges::fill(target.askedAt, m_clock.now());
    }
    m_scheduler.probeNow(probes);
}

/// A single server has no hash that would show a changed setting, so its settings are read when a problem begins.
void FollowUpProbes::askWhatChanged(const ClusterState &state)
{
    if (state.isPaused || state.file->nodes.size() != 1 || state.state < State::Warning ||
        !state.file->rules->investigate)
        return;
    const TargetFacts &facts = *m_snapshots.builder().facts().front();
    WatchedTarget &target = m_targets[0];
    const auto spec = std::ranges::find(target.specs, u"config"_s, &ProbeSpec::id);
    if (spec == target.specs.end() || !current(facts.config) || !facts.reachability.isLive() ||
        state.at < target.limitedUntil)
        return;
    TimePoint &askedAt = target.askedAt[std::size_t(spec - target.specs.begin())];
    const DiagnosisPtr diagnosis = diagnosisOf(state);
    if (std::ranges::any_of(diagnosis->problems, [&](const Problem &each) {
            return askedAt < state.at - Milliseconds(std::max<qint64>(0, each.cause().since.msecsTo(state.utc))) -
                                 state.file->interval;
        })) {
        askedAt = m_clock.now();
        m_scheduler.probeNow(std::span(&*spec, 1));
    }
}

bool FollowUpProbes::lookIfInDoubt(const ClusterState &state)
{
    askWhatChanged(state);
    if (!m_looks.takeTurn(state))
        return false;
    constexpr int MostNodes = 5;
    static const QStringList telling{u"config"_s,    u"config.client"_s,    u"plugins.statuses"_s,
                                     u"websocket"_s, u"websocket.origin"_s, u"page"_s};
    const TimePoint now = m_clock.now();
    std::vector<ProbeSpecPtr> probes;
    int nodes = 0;
    for (std::size_t index = 0; index < m_targets.size(); ++index) {
        WatchedTarget &target = m_targets[index];
        const TargetFacts &facts = *m_snapshots.builder().facts()[index];
        if (!facts.reachability.isLive() || now < target.limitedUntil ||
            (!target.settings.isProxy && ++nodes > MostNodes))
            continue;
        for (std::size_t i = 0; i < target.specs.size(); ++i) {
            const ProbeSpecPtr &spec = target.specs[i];
            const auto last = facts.outcomes.find(spec->id);
            if ((spec->isThorough || telling.contains(spec->id)) && last != facts.outcomes.end() &&
                last->second.answered() && now - last->second.at >= 2s) {
                target.askedAt[i] = now;
                probes.push_back(spec);
            }
        }
    }
    m_scheduler.probeNow(probes);
    return true;
}

void FollowUpProbes::askPrimary(TargetId id)
{
    for (const ProbeSpecPtr &spec : m_targets[id.index()].specs) {
        if (!spec->isPrimary)
            continue;
        if (m_options.isOneRound)
            m_scheduler.probeNow(std::span(&spec, 1));
        else // a run that is in flight may have missed the news
            m_scheduler.probeAt(spec, m_clock.now());
    }
}

void FollowUpProbes::endRound(bool isCutShort)
{
    Evaluator &evaluator = m_snapshots.builder().evaluator();
    const bool areListsOpen = isCutShort && evaluator.evaluate(m_clock.now(), m_clock.utc()).areListsOpen;
    for (const WatchedTarget &target : m_targets) {
        for (std::size_t i = 0; i < target.specs.size(); ++i) {
            const ProbeSpec &spec = *target.specs[i];
            if (spec.isTcp() && spec.tcp().question) // the gossip port is often closed to this computer
                continue;
            const TargetFacts &facts = evaluator.facts(spec.target);
            const auto run = facts.failedRuns.find(spec.id);
            const bool isAwaited =
                isCutShort && target.askedAt[i] != TimePoint::min() && !facts.outcomes.contains(spec.id);
            if (isAwaited || (run != facts.failedRuns.end() && !run->second.isSure) ||
                (areListsOpen && target.settings.isNode()))
                evaluator.markUnfinished(spec.target);
        }
    }
}

void FollowUpProbes::askUnsentAgain()
{
    for (const WatchedTarget &target : m_targets) {
        for (const ProbeSpecPtr &spec : target.specs) {
            const auto &outcomes = m_snapshots.builder().facts()[spec->target.index()]->outcomes;
            const auto last = outcomes.find(spec->id);
            if (target.settings.isPod() && last != outcomes.end() && last->second.failure == NetFailure::ProxyFailed &&
                m_clock.now() - last->second.at >= target.settings.interval)
                m_scheduler.probeNow(std::span(&spec, 1));
        }
    }
}

} // namespace rollcall
