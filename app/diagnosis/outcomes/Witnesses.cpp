// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "diagnosis/outcomes/Witnesses.h"

#include "cluster/Roles.h"
#include "cluster/RuleSettings.h"
#include "health/findings/proxy/UserPath.h"
#include "health/model/PartKind.h"
#include "health/model/Sources.h"
#include "health/wording/summary/ActivityStates.h"

#include <algorithm>
#include <set>

using namespace std::chrono_literals;

namespace rollcall {
namespace {

qint64 utcMsOf(const ClusterState &state, TimePoint at)
{
    return state.utc.toMSecsSinceEpoch() + (at - state.at) / 1ms;
}

bool isServingNode(const TargetStatePtr &each)
{
    return servesUsers(each->settings) && each->facts.reachability.failure == NetFailure::None &&
           !isBehindDeadEnd(each->facts);
}

/// When the first node was found missing, of those that went together.
TimePoint allAwaySince(const ClusterState &state)
{
    std::set<TimePoint> times;
    for (const TargetStatePtr &each : state.targets) {
        if (servesUsers(each->settings) && !each->facts.reachability.isLive())
            times.insert(each->facts.reachability.silentSince);
    }
    return times.empty() ? state.at : *times.lower_bound(*times.rbegin() - state.file->interval);
}

void countFailure(const Outcome &answer, UserOutcome &outcome)
{
    using enum NetFailure;
    const NetFailure how = answer.failure;
    const bool isBroken =
        answer.status >= 500 || std::ranges::contains(std::array{Refused, Reset, Closed, TlsExpired}, how);
    const bool isUnanswered = std::ranges::contains(std::array{Timeout, NoRoute, NameNotFound}, how);
    ++(isBroken ? outcome.failed : isUnanswered ? outcome.givenUp : outcome.refused);
}

} // namespace

bool UserOutcome::isOfRequests() const
{
    const Activity *activity = activityNamed(subject);
    const bool isOurOwn = witness == Witness::Canary || witness == Witness::Probe;
    return !isOurOwn && (!activity || isMadeOfRequests(*activity));
}

std::vector<UserOutcome> Witnesses::take(const ClusterState &state)
{
    readAttempts(state);
    if (state.file->hasProxy() && !state.targets.empty())
        readProxy(state);
    readNodes(state);
    readLogs(state);
    return std::exchange(m_outcomes, {});
}

/// Null if that answer, or a later one, was reported already.
UserOutcome *Witnesses::addAnswer(const ClusterState &state, const QString &subject, TimePoint at, qint64 waited)
{
    TimePoint &last = m_readAt.try_emplace(subject, m_since).first->second;
    if (at <= last || at - Milliseconds(waited) < m_since) // one that was asked for before proves nothing
        return nullptr;
    last = at;
    return &m_outcomes.emplace_back(
        UserOutcome{subject, UserOutcome::Witness::Probe, utcMsOf(state, at) - waited, utcMsOf(state, at)});
}

void Witnesses::readAttempts(const ClusterState &state)
{
    const std::shared_ptr<const ActivityReadings> &now = state.activities;
    if (now && now->counters && (!m_counted || m_counted->counters->at != now->counters->at)) {
        readRound(state, *now->counters, m_counted ? &*m_counted->counters : nullptr);
        m_counted = now;
    }
    if (!now || !now->log || !state.file->hasProxy())
        return;
    const Outcome *atProxy = lastResultOf(state.target(state.file->proxyId()).facts);
    if (std::ranges::none_of(state.targets, isServingNode) || (atProxy && isOfSilentNode(atProxy->status)))
        m_awayAt = state.at;
    // The first reading reaches back to before the watch.
    if (const auto before = std::exchange(m_logged, now); before && before->log->at != now->log->at)
        readRound(state, *now->log, &*before->log);
}

void Witnesses::readRound(const ClusterState &state, const WitnessReadings &round, const WitnessReadings *before)
{
    const TimePoint from = before ? std::min(before->to, round.from) : round.from;
    if (from < m_since)
        return;
    const qint64 until = utcMsOf(state, round.to);
    std::map<const Activity *, UserOutcome> outcomes;
    QSet<const Activity *> endedBadly;
    const bool isLog = state.activities->log && &round == &*state.activities->log;
    const auto witness = isLog ? UserOutcome::Witness::AccessLog : UserOutcome::Witness::Metrics;
    // If a reading was missed, earlier ones may have failed.
    const qint64 runFrom =
        round.failedFrom && from == round.from ? std::min(until, utcMsOf(state, *round.failedFrom)) : 0;
    const qint64 failedFrom = runFrom > 0 ? std::max(runFrom, utcMsOf(state, from - 1s)) : 0;
    double worked = 0;
    double turnedAway = 0; // for lack of a node
    Attempts other;
    bool countsOthers = isLog == state.activities->isLogNearest;
    for (const WayReading &each : round.ways) {
        const QString &id = each.way->activity->id;
        const WayReading *known = before ? before->find(each.way) : nullptr;
        Attempts added = known ? each.total - known->total : each.total;
        if (std::ranges::find(state.activities->ways, each.way, &WayReading::way)->isLogged != each.isLogged) {
            // No node counts what the proxy could not pass on.
            if ((each.status == 502 || each.status == 503) && added.broken > 0) {
                (m_awayAt >= from ? turnedAway : other.broken) += added.broken;
                worked += added.worked;
                countsOthers = true;
            }
            continue;
        }
        double givenUp = std::max(0.0, each.givenUp - (known ? known->givenUp : 0));
        if (each.way->isUnproven && std::exchange(added.worked, 0) > 0 && !m_unproven.contains(id))
            m_unproven[id] = utcMsOf(state, from);
        worked += added.worked;
        if (isOfSilentNode(each.status) && m_awayAt >= from)
            turnedAway += std::exchange(added.broken, 0) + std::exchange(givenUp, 0);
        const bool isInconclusive = each.way->isUnproven && !each.failing.isLikely;
        other.broken += isInconclusive && isMadeOfRequests(*each.way->activity) ? added.broken : 0;
        if (added.count() + givenUp == 0 || isInconclusive)
            continue;
        UserOutcome &outcome =
            outcomes.try_emplace(each.way->activity, UserOutcome{id, witness, utcMsOf(state, from), until})
                .first->second;
        outcome.worked += added.worked;
        outcome.failed += added.broken;
        outcome.refused += added.refused;
        outcome.givenUp += givenUp;
        outcome.failedFrom = outcome.refused > 0                             ? 0
                             : each.way->activity->row.contains(u"onlyRuns") ? runFrom
                                                                             : failedFrom;
        // Where the log has no times, users may have waited since the last success.
        const double waited = each.status == LoggedAttempts::LeftEarly || each.status == 504 ? 30 : 0;
        outcome.waited = std::max(
            outcome.waited,
            qint64(1000 * std::min(600.0, added.failedSeconds > 0 ? added.failedSeconds / std::max(1.0, added.failed())
                                                                  : waited)));
        outcome.isConfirmed |=
            each.failing.isLikely ||
            (!each.way->isPublic && added.refused > (each.crowd > 2 ? added.worked / 4 : added.worked + 2));
        outcome.isProven |= each.failing.isProven;
        if (!each.isLogged || each.streak.count() > 0)
            endedBadly << each.way->activity;
        m_attemptedAt[id] = until;
    }
    for (const auto &[activity, outcome] : outcomes) {
        m_outcomes.push_back(outcome);
        // The last of a few attempts has worked, and no other may follow for hours.
        const bool areFewAndMixed = outcome.worked > 0 && outcome.lost() > 0 && outcome.worked + outcome.lost() < 6;
        if (areFewAndMixed && !endedBadly.contains(activity))
            m_outcomes.push_back({outcome.subject, outcome.witness, outcome.to, outcome.to, 1});
    }
    if (countsOthers)
        other += round.other - (before ? before->other : Attempts());
    if (other.failed() > 0)
        m_outcomes.push_back(
            {UserOutcome::Other, witness, utcMsOf(state, from), until, 0, other.broken, other.refused});
    if (turnedAway > 0) {
        // Attempts come evenly, and those that worked came first unless the round saw the outage end.
        const qint64 begin = utcMsOf(state, from);
        const double spared = round.servedFrom ? 0 : worked / (worked + turnedAway);
        qint64 first = failedFrom > 0 ? failedFrom : begin + qint64(spared * double(until - begin));
        // The last reading may have ended with them, before our own request failed.
        const bool hadEndedBadly = before && before->failedFrom && !before->servedFrom;
        if (hadEndedBadly && worked == 0)
            first = std::min(first, utcMsOf(state, std::max(before->from, *before->failedFrom)));
        m_outcomes.push_back({UserOutcome::Service, witness, first, until, 0, turnedAway});
    }
    if (round.servedFrom)
        m_outcomes.push_back({UserOutcome::Service, witness, utcMsOf(state, *round.servedFrom), until, 1});
}

void Witnesses::readProxy(const ClusterState &state)
{
    const Outcome *last = lastResultOf(state.target(state.file->proxyId()).facts);
    if (!last || last->failure == NetFailure::BadRequest || last->failure == NetFailure::ProxyFailed)
        return;
    UserOutcome *outcome = addAnswer(state, UserOutcome::Service, last->at, last->latency / 1ms);
    if (outcome && (last->answered() || last->isFromNode))
        outcome->worked = 1;
    else if (outcome)
        countFailure(*last, *outcome);
    // The nodes are asked at other moments, so they date an outage of them all more exactly.
    if (!state.file->nodes.empty() && std::ranges::none_of(state.targets, isServingNode))
        m_nodesBackAt = TimePoint::max();
    else if (m_nodesBackAt == TimePoint::max())
        m_nodesBackAt = state.at;
    if (outcome && outcome->worked > 0 && m_nodesBackAt < last->at && m_nodesBackAt > last->at - state.file->interval)
        outcome->from = utcMsOf(state, m_nodesBackAt);
}

void Witnesses::readNodes(const ClusterState &state)
{
    static const PartKind &database = *partNamed(UserOutcome::Database);
    const bool isAnyServing = std::ranges::any_of(state.targets, isServingNode);
    if (!isAnyServing && !state.file->nodes.empty())
        m_outcomes.push_back({.subject = UserOutcome::Service,
                              .from = utcMsOf(state, std::max(m_since, allAwaySince(state))),
                              .isConfirmed = true});
    for (const TargetStatePtr &node : state.targets) {
        const TargetFacts &facts = node->facts;
        if (!servesUsers(node->settings))
            continue;
        const Outcome *last =
            state.file->hasProxy() || isAnyServing != isServingNode(node) ? nullptr : lastResultOf(facts, isAnyServing);
        if (UserOutcome *outcome =
                last ? addAnswer(state, UserOutcome::Service, last->at, last->latency / 1ms) : nullptr) {
            outcome->isConfirmed = !isAnyServing;
            isAnyServing ? void(++outcome->worked) : countFailure(*last, *outcome);
        }
        if (const HealthFact *health = current(facts.deepHealth)) {
            const auto own = std::ranges::find_if(
                health->components, [](const Component &each) { return database.components.contains(each.name); });
            if (UserOutcome *outcome = own == health->components.end()
                                           ? nullptr
                                           : addAnswer(state, UserOutcome::Database, facts.deepHealth->at))
                ++(own->ok ? outcome->worked : outcome->failed);
        }
        if (state.file->canary)
            readCanary(state, facts);
    }
}

void Witnesses::readCanary(const ClusterState &state, const TargetFacts &node)
{
    for (const Activity &activity : allActivities()) {
        bool hasWorked = false;
        const Outcome *last = canaryAttemptAt(activity, node, hasWorked);
        if (!last || utcMsOf(state, last->at - 3 * state.file->interval) < m_attemptedAt.value(activity.id))
            continue;
        // It goes straight to a node, with its own rights, so it may pass where users do not.
        if (hasWorked && state.activities &&
            std::ranges::any_of(state.activities->ways, [&activity](const WayReading &each) {
                return each.way->activity == &activity && each.streak.count() > 0 && !each.streak.isExcused;
            }))
            continue;
        if (UserOutcome *outcome = addAnswer(state, activity.id, last->at, last->latency / 1ms)) {
            outcome->witness = UserOutcome::Witness::Canary;
            hasWorked ? void(++outcome->worked) : countFailure(*last, *outcome);
        }
    }
}

void Witnesses::readLogs(const ClusterState &state)
{
    const auto node = std::ranges::find_if(state.targets, [](const TargetStatePtr &each) {
        return each->settings.isNode() && each->facts.logSurvey.orEmpty().status == LogFact::Status::Read;
    });
    if (node == state.targets.end())
        return;
    for (const LoggedOutcome &each : (*node)->facts.logSurvey->outcomes) {
        const Activity *activity = activityNamed(each.activity);
        const qint64 to = std::clamp<qint64>(each.to, 0, state.utc.addSecs(60).toMSecsSinceEpoch());
        const qint64 from = std::clamp<qint64>(each.from, 0, to);
        const double failed = std::clamp(double(each.failed), 0.0, 1e9);
        if (!activity || to <= m_loggedAt.value(activity->id))
            continue;
        m_loggedAt[activity->id] = to;
        m_unproven.remove(activity->id);
        const bool isRouted =
            state.activities && state.activities->log && activity->row[u"ways"][0][u"routes"].isArray();
        const bool isCounted = m_counted || isRouted || (*node)->facts.traffic;
        if (!isCounted || activity->row[u"ways"][0][u"unproven"].toBool())
            m_outcomes.push_back({activity->id, UserOutcome::Witness::Log, from, to, failed > 0 ? 0.0 : 1.0, failed});
    }
    // An attempt that is only counted has worked once the logs of that time were read, and had no error.
    const qint64 read = utcMsOf(state, state.at - state.file->rules->logInterval - 2 * state.file->interval - 30s);
    m_unproven.removeIf([&](const auto &each) {
        if (each.value() < read && each.value() > m_loggedAt.value(each.key()))
            m_outcomes.push_back({each.key(), UserOutcome::Witness::Log, each.value(), each.value(), 1});
        return each.value() < read;
    });
}

} // namespace rollcall
