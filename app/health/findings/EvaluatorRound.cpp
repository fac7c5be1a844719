// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// From facts to findings: what the rules get to see, and which of their findings count by now.
#include "health/findings/DatabaseRechecks.h"
#include "health/findings/EvaluatorPrivate.h"
#include "health/findings/consistency/PendingMigrations.h"
#include "health/findings/nodes/HostCauses.h"
#include "health/model/WorkInProgress.h"

#include "cluster/Roles.h"
#include "health/findings/components/PartRules.h"
#include "health/findings/load/ActivityRules.h"
#include "health/findings/proxy/RequestPath.h"
#include "health/findings/proxy/UserPath.h"
#include "health/model/Healthy.h"
#include "health/wording/Regression.h"

#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

Evaluator::Private::Private(ClusterFile theFile, Options theOptions)
    : file(std::move(theFile)),
      options(theOptions),
      settings([this] {
          std::vector<TargetSettings> result;
          result.reserve(std::size_t(file.targetCount()));
          for (int i = 0; i < file.targetCount(); ++i)
              result.push_back(file.settings(TargetId{i}));
          return result;
      }()),
      nameRanks(nameRanksOf(file)),
      targets(settings.size()),
      match(settings),
      proxyDistribution(settings, targets),
      views(settings.size()),
      gossipViews(settings.size()),
      rows(settings.size()),
      rowHashes(settings.size())
{
    for (std::size_t i = 0; i < settings.size(); ++i) {
        if (!settings[i].isNode())
            continue;
        const auto known = std::ranges::find_if(peerGroups, [&](const std::vector<TargetId> &group) {
            return arePeers(settings[group.front().index()], settings[i]);
        });
        auto &members = known != peerGroups.end() ? *known : peerGroups.emplace_back();
        members.push_back(TargetId{static_cast<int>(i)});
    }
    input.file = &file;
    input.attempts = options.attempts;
    input.proxyDistribution = &proxyDistribution;
    input.nodeOfId = [this](const QString &id) { return match.nodeOfId(id); };
    input.targets.resize(settings.size());
    input.peers.resize(peerGroups.size());
    for (std::size_t i = 0; i < settings.size(); ++i) {
        input.targets[i].id = TargetId{static_cast<int>(i)};
        input.targets[i].settings = &settings[i];
        input.targets[i].facts = &targets[i].facts;
        input.targets[i].requests = &targets[i].requests;
        input.targets[i].view = &views[i];
        input.targets[i].gossip = &gossipViews[i];
    }
}

void Evaluator::Private::resolveLists()
{
    // Who is who may also depend on versions and on which nodes answer.
    const bool isAnyOpen = std::any_of(targets.begin(), targets.end(),
                                       [](const TargetTracker &target) { return target.facts.isUnidentified; });
    if (areListsNew || isAnyOpen) {
        areListsNew = false;
        std::vector<const MembershipFact *> lists;
        std::vector<const std::vector<gossip::Member> *> gossipLists;
        std::vector<NodeStatus> nodes;
        lists.reserve(targets.size());
        gossipLists.reserve(targets.size());
        nodes.reserve(targets.size());
        for (const TargetTracker &target : targets) {
            const TargetFacts &facts = target.facts;
            // Includes lists that are no longer current, because they are still shown.
            lists.push_back(facts.membership ? &facts.membership->value : nullptr);
            gossipLists.push_back(facts.gossipList ? &facts.gossipList->value : nullptr);
            const bool isLive = facts.reachability.isLive();
            const IdentityFact *identity = isLive ? current(facts.identity) : nullptr;
            nodes.push_back({.isLive = isLive,
                             .hasList = isLive && current(facts.membership),
                             .hasGossipList = isLive && current(facts.gossipList),
                             .version = identity ? identity->version : QString()});
        }
        match.match(lists, nodes, views); // does not resize `views`, so the addresses in `input` stay valid
        match.matchGossip(gossipLists, nodes, gossipViews);
        noteUnidentified();
    }
    const auto date = []<class T>(MemberView &view, const Boxed<Known<T>> &list) {
        view.isKnown = list && list->isCurrent;
        if (list)
            view.at = list->at;
    };
    for (std::size_t i = 0; i < targets.size(); ++i) {
        date(views[i], targets[i].facts.membership);
        date(gossipViews[i], targets[i].facts.gossipList);
    }
}

/// A node is unidentified while the lists that were read leave open which member it is.
void Evaluator::Private::noteUnidentified()
{
    std::vector<bool> isOpen(targets.size(), false);
    std::vector<bool> isFound(targets.size(), false);
    for (const std::vector<MemberView> *all : {&views, &gossipViews}) {
        for (const MemberView &view : *all) {
            for (const auto &[node, row] : view.rows)
                isFound[node.index()] = true;
            if (view.unclear.empty())
                continue;
            for (const std::vector<TargetId> *nodes : {&view.nodes, &view.maybe}) {
                for (const TargetId node : *nodes)
                    isOpen[node.index()] = true;
            }
        }
    }
    for (std::size_t i = 0; i < targets.size(); ++i)
        targets[i].facts.isUnidentified = isOpen[i] && !isFound[i];
}

void Evaluator::Private::describeRows()
{
    std::fill(rows.begin(), rows.end(), std::nullopt);
    // The node's own list takes precedence, then the first peer's list that has a configuration hash.
    for (const bool isOwn : {true, false}) {
        for (std::size_t viewer = 0; viewer < targets.size(); ++viewer) {
            if (!views[viewer].isKnown || !targets[viewer].facts.reachability.isLive())
                continue;
            const auto &members = targets[viewer].facts.membership->value.members;
            for (const auto &[node, index] : views[viewer].rows) {
                std::optional<Member> &row = rows[node.index()];
                if ((node.index() == viewer) != isOwn || (row && !row->configHash.isEmpty()))
                    continue;
                const Reachability &reachability = targets[node.index()].facts.reachability;
                if (isOwn)
                    targets[viewer].noteOwnRow(members[index]);
                const bool isFromBefore =
                    reachability.beganWhileWatched && views[viewer].at < reachability.answersSince;
                if (!isFromBefore && (!row || !members[index].configHash.isEmpty()))
                    row = members[index];
            }
        }
    }
    for (std::size_t i = 0; i < targets.size(); ++i) {
        if (!rows[i] || rows[i]->configHash.isEmpty() || rows[i]->configHash == rowHashes[i])
            continue;
        // The configuration has changed, so the one that was read no longer explains differences.
        if (!rowHashes[i].isEmpty() && targets[i].facts.config)
            targets[i].facts.config->isCurrent = false;
        rowHashes[i] = rows[i]->configHash;
    }
}

/// Connections from while a node was out of the proxy on purpose are no sign that it is still left out.
void Evaluator::Private::noteReturns(TimePoint now, const QDateTime &utc)
{
    const std::vector<TargetId> before = std::exchange(drained, nodesInForce(plannedWork.drains, file, utc));
    for (const TargetId node : before) {
        if (!std::ranges::binary_search(drained, node))
            proxyDistribution.noteReturn(node, now);
    }
}

void Evaluator::Private::fillInput(TimePoint now, const QDateTime &utc)
{
    input.now = now;
    input.utc = utc;
    // Certificates expire and clocks drift without any new answer.
    reviewAt = now + std::chrono::minutes(1);
    for (const PlannedWork::Work &work : plannedWork.works) {
        if (work.dueAt.isValid() && work.dueAt > utc)
            reviewAt = std::min<TimePoint>(reviewAt, now + Milliseconds(utc.msecsTo(work.dueAt)));
    }
    const std::vector<TargetId> worked = nodesInForce(plannedWork.works, file, utc);
    for (std::size_t i = 0; i < targets.size(); ++i) {
        TargetInput &target = input.targets[i];
        targets[i].noteWork(!file.kubernetes && std::ranges::binary_search(worked, target.id), now);
        target.plannedRestarts = targets[i].plannedRestarts;
        target.row = rows[i] ? &*rows[i] : nullptr;
        const Reachability &reachability = targets[i].facts.reachability;
        const TimePoint graceEnd = reachability.answersSince + settings[i].startupGrace;
        if (reachability.beganWhileWatched && graceEnd > now)
            reviewAt = std::min(reviewAt, graceEnd);
        if (const auto &since = targets[i].facts.drainingSince; since && *since + LongestDrain >= now)
            reviewAt = std::min<TimePoint>(reviewAt, *since + LongestDrain + Milliseconds(1));
    }
    for (std::size_t p = 0; p < peerGroups.size(); ++p) {
        auto &peers = input.peers[p];
        peers.clear();
        for (const TargetId id : peerGroups[p]) {
            if (targets[id.index()].facts.reachability.isLive())
                peers.push_back(id);
        }
        compareGoroutines(peers);
    }
    for (std::size_t i = 0; i < targets.size(); ++i) {
        const GoroutineTracker *past = targets[i].goroutines.get();
        input.targets[i].climb = past && past->told() ? &*past->told() : nullptr;
    }
}

/// Requests a second reading of the counters that give users' rates, or with which two nodes can be compared.
void Evaluator::Private::readCountersAgain()
{
    constexpr std::chrono::seconds Apart{1};
    for (const auto &peers : input.peers) {
        std::vector<TargetId> counted;
        std::copy_if(peers.begin(), peers.end(), std::back_inserter(counted), [this](TargetId id) {
            const MetricsFact *metrics = current(targets[id.index()].facts.metrics);
            return metrics && (!metrics->users.isEmpty() || (metrics->httpRequests && metrics->httpErrors));
        });
        for (const TargetId id : counted) {
            const Known<MetricsFact> &metrics = *targets[id.index()].facts.metrics;
            if ((counted.size() > 1 || !metrics.value.users.isEmpty()) && readAgainForRates.insert(id).second)
                rechecks.push_back(Recheck{id, metrics.probe, metrics.at + Apart, true});
        }
    }
}

/// A single round in doubt reads the counters again and again, but leaves one timeout for a look at the logs.
void Evaluator::Private::keepSampling()
{
    const TimePoint next = input.now + std::chrono::seconds(2);
    if (options.attempts < 2 || input.now < sampledAt || next - file.timeout - file.retryAfter > firstAnswerAt)
        return;
    sampledAt = next;
    activities.awaitAnotherRound();
    for (const TargetId id : readAgainForRates)
        rechecks.push_back(Recheck{id, targets[id.index()].facts.metrics->probe, next, true});
}

/// Once an activity works on a node again, its failures no longer set that node apart from its peers.
void Evaluator::Private::noteRoundOfActivities()
{
    isDirty = true;
    for (const Finding &finding : last.findings) {
        if (finding.code != Code::ActivityFailing ||
            std::ranges::any_of(activities.ways(), [&finding](const auto &each) {
                const WayReading &now = each.second.reading();
                return now.failing.isLikely && finding.evidence->subject.activity == now.way->activity->id;
            }))
            continue;
        for (const TargetId id : finding.targets)
            targets[id.index()].forgetErrors();
    }
}

/// One failure through the proxy may be an accident: the same probe tells after `retryAfter`.
void Evaluator::Private::askProxyAgain()
{
    constexpr std::size_t Recent = 32;
    const ProxyDistribution::Exchange *failure = nullptr;
    const std::vector<ProxyDistribution::Exchange> exchanges = proxyDistribution.exchanges(Recent);
    for (const ProxyDistribution::Exchange &exchange : exchanges) {
        if (exchange.end == ProxyConnectionFact::End::Node)
            continue;
        if (failure)
            return;
        failure = &exchange;
    }
    if (!failure || failure->at <= proxyFailureAskedAt)
        return;
    proxyFailureAskedAt = failure->at;
    rechecks.push_back(Recheck{file.proxyId(), failure->probe, failure->at + file.retryAfter});
}

/// Requests what settles a suspicion, rather than waiting for the next regular run.
void Evaluator::Private::readAgain(TimePoint now)
{
    if (file.hasProxy()) {
        targets[file.proxyId().index()].facts.isShareDoubtful = proxyDistribution.isDoubtful();
        askProxyAgain();
    }
    if (!options.isOneRound)
        return;
    for (const Recheck &reading : secondDatabaseReadings(input)) {
        if (readAgainForDatabase.insert(reading.target).second)
            rechecks.push_back(reading);
    }
    readCountersAgain();
    if (hasAskedIdentitiesAgain || !proxyDistribution.isStrangerSuspected())
        return;
    hasAskedIdentitiesAgain = true;
    for (const auto &peers : input.peers) {
        for (const TargetId id : peers) {
            if (const auto &identity = targets[id.index()].facts.identity)
                rechecks.push_back(Recheck{id, identity->probe, now, true});
        }
    }
}

void Evaluator::Private::compareGoroutines(const std::vector<TargetId> &peers)
{
    std::vector<ClimbingNode> nodes;
    for (const TargetId id : peers) {
        TargetTracker &target = targets[id.index()];
        const MetricsFact *metrics = current(target.facts.metrics);
        if (metrics && metrics->goroutines && !target.facts.trend.empty())
            nodes.push_back({&target.goroutines.made(), target.facts.trend});
    }
    tellClimbs(nodes);
}

std::vector<ProposedFinding> Evaluator::Private::runRules(bool &offline)
{
    Findings findings(*file.rules);
    QString kind;
    offline = isOffline(input, &kind);
    if (offline) {
        findings.add(Code::SelfOffline, {}, Evidence{.answer = {.kind = kind}});
        return std::move(findings.proposed);
    }
    for (const Rule rule : allRules())
        rule(input, findings);
    judgeWorkload(input, findings);
    judgeUserPath(input, drained, findings);
    addActivityFindings(input, activities, findings);
    if (options.isOneRound && plannedWork.isEmpty()) {
        const std::size_t known = findings.proposed.size();
        addUnconfirmedFailures(input, activities, findings);
        if (findings.proposed.size() > known && !findings.proposed.back().finding.evidence->users.proxyStatus)
            keepSampling();
    }
    for (ProposedFinding &each : findings.proposed) {
        const auto known = lasting.find(each.id());
        each.finding.since = known == lasting.end() ? input.utc : known->second.since;
    }
    const auto readings = activities.readings(input.now, file);
    followRequest(input, readings.get(), findings);
    addLogFindings(input, readings.get(), findings);
    addHostCauses(input, findings);
    starvation.judge(input, findings);
    addPartFacts(input, findings);
    markPendingMigrations(input, findings);
    // The advice depends on it.
    if (const QString software = file.hasProxy() ? input.target(file.proxyId()).facts->software : QString();
        !software.isEmpty() && software != u"nginx") {
        for (ProposedFinding &each : findings.proposed) {
            if (std::ranges::count(each.finding.targets, file.proxyId()) > 0)
                each.finding.evidence.edit().details.set({"proxySoftware", software});
        }
    }
    for (ProposedFinding &each : findings.proposed) {
        // A pod that has left does not stay in the member lists for this long.
        if (each.finding.code == Code::NodeUnexpected)
            each.outlastsChurn = each.finding.since.secsTo(input.utc) > 600;
    }
    applyPlannedWork(plannedWork, file, input.utc, findings.proposed);
    if (plannedWork.hold)
        findings.add(Code::UpgradeHeld, Regression::nodesOf(*plannedWork.hold, file), plannedWork.hold,
                     QStringLiteral("any activity"));
    if (const EvidencePtr &stop = plannedWork.stop)
        findings.add(stop->work.cutsOff ? Severity::Critical : Severity::Warning, Code::UpgradeStopped,
                     Regression::nodesOf(*stop, file), stop);
    return std::move(findings.proposed);
}

/// Whether a finding counts already. Member lists differ for seconds after every change, so they are read again first.
bool Evaluator::Private::isConfirmed(const ProposedFinding &proposed)
{
    if (proposed.toConfirm.empty() || options.areViewsFinal)
        return true;
    if (!options.confirmViews)
        return proposed.finding.code != Code::ClusterSplit;
    TimePoint newest = TimePoint::min();
    TimePoint oldest = TimePoint::max();
    const bool isGossip = proposed.source == BeliefSource::Gossip;
    for (const TargetId id : proposed.toConfirm) {
        const MemberView &view = (isGossip ? gossipViews : views)[id.index()];
        newest = std::max(newest, view.at);
        oldest = std::min(oldest, view.at);
    }
    // A split stays the same finding while the lists change; other findings belong to a node.
    const bool isSplit = proposed.finding.code == Code::ClusterSplit;
    FindingId key{proposed.finding.code, isSplit ? std::vector<TargetId>{} : proposed.finding.targets, {}};
    if (isSplit)
        key.subject = proposed.variant;
    if (isGossip)
        key.subject += u" gossip"_s;
    const auto [entry, isNew] = pending.try_emplace(std::move(key), Pending{newest, false, true});
    Pending &wait = entry->second;
    wait.isSeen = true;
    const auto due = wait.firstSeen + file.retryAfter;
    if (isNew) {
        for (const TargetId id : proposed.toConfirm) {
            const TargetFacts &facts = targets[id.index()].facts;
            const Recheck again{id, isGossip ? facts.gossipList->probe : facts.membership->probe, due};
            const bool isAsked = std::any_of(rechecks.begin(), rechecks.end(), [&again](const Recheck &other) {
                return other.target == again.target && other.probe == again.probe && other.at == again.at;
            });
            if (!isAsked)
                rechecks.push_back(again);
        }
    }
    wait.isConfirmed = wait.isConfirmed || oldest >= due;
    return wait.isConfirmed;
}

/// The findings that count already.
std::vector<ProposedFinding> Evaluator::Private::told(const std::vector<ProposedFinding> &proposed)
{
    for (auto &[key, wait] : pending)
        wait.isSeen = false;
    std::vector<ProposedFinding> result;
    result.reserve(proposed.size());
    std::copy_if(proposed.begin(), proposed.end(), std::back_inserter(result),
                 [this](const ProposedFinding &said) { return isConfirmed(said); });
    for (ProposedFinding &said : result) {
        if (!said.toConfirm.empty())
            said.finding.certainty = Finding::Certainty::Confirmed;
    }
    std::erase_if(pending, [](const auto &entry) { return !entry.second.isSeen; });
    return result;
}

void Evaluator::Private::judge(Evaluation &evaluation) const
{
    evaluation.targetStates.assign(targets.size(), State::Ok);
    evaluation.findingsOf.assign(targets.size(), {});
    evaluation.state = State::Ok;
    for (std::size_t f = 0; f < evaluation.findings.size(); ++f) {
        const Finding &finding = evaluation.findings[f];
        const State state = stateOf(finding.severity);
        evaluation.state = std::max(evaluation.state, state);
        for (const TargetId id : finding.targets) {
            evaluation.findingsOf[id.index()].push_back(f);
            evaluation.targetStates[id.index()] = std::max(evaluation.targetStates[id.index()], state);
        }
    }
    const std::vector<TargetId> worked = nodesInForce(plannedWork.works, file, input.utc);
    for (std::size_t i = 0; i < targets.size(); ++i) {
        State &state = evaluation.targetStates[i];
        const TargetFacts &facts = targets[i].facts;
        // An answer is enough for the proxy. A node must have reported that it is healthy, or have
        // a finding that says more.
        const bool saidSo =
            settings[i].isProxy && std::any_of(facts.outcomes.begin(), facts.outcomes.end(), [&](const auto &entry) {
                if (!entry.second.answered())
                    return false;
                const auto spec = facts.specs.find(entry.first);
                return spec != facts.specs.end() && spec->second->isPrimary;
            });
        const HealthFact *plain = current(facts.health);
        const HealthFact *deep = current(facts.deepHealth);
        const bool isKnownWell = ((plain && plain->healthy.has_value()) || (deep && deep->healthy.has_value())) &&
                                 !awaitsSlowHealth(settings[i], facts);
        const bool isKnown =
            facts.reachability.isLive() && !facts.isUnfinished && (settings[i].isProxy ? saidSo : isKnownWell);
        evaluation.isKnown.push_back(isKnown);
        const bool isJudged = facts.reachability.kind != Reachability::Kind::Unknown &&
                              facts.reachability.kind != Reachability::Kind::Doubtful;
        const auto isWaivedAt = [&evaluation](std::size_t finding) { return isWaived(evaluation.findings[finding]); };
        const bool isExcused =
            isJudged && std::any_of(evaluation.findingsOf[i].begin(), evaluation.findingsOf[i].end(), isWaivedAt);
        if (evaluation.isOffline || (state == State::Ok && !isKnown && !isExcused))
            state = State::Unknown;
        const bool isWorkedOn =
            std::ranges::binary_search(worked, TargetId{static_cast<int>(i)}) ||
            std::any_of(evaluation.findingsOf[i].begin(), evaluation.findingsOf[i].end(),
                        [&evaluation](std::size_t finding) { return evaluation.findings[finding].isPlanned; });
        if (evaluation.isOffline || !isWorkedOn) // unknown is normal during maintenance
            evaluation.state = std::max(evaluation.state, state);
    }
}

bool Evaluator::Private::isChange(const Evaluation &evaluation) const
{
    return !hasLast || evaluation.state != last.state || evaluation.isOffline != last.isOffline ||
           evaluation.targetStates != last.targetStates ||
           !std::equal(evaluation.findings.begin(), evaluation.findings.end(), last.findings.begin(),
                       last.findings.end(), isSameToPeople);
}

/// The only live node whose identity matches the proxy's last answer. Invalid if several match.
TargetId Evaluator::Private::reachedNode() const
{
    if (!file.hasProxy())
        return {};
    const TargetFacts &proxy = targets[file.proxyId().index()].facts;
    const IdentityFact *identity = current(proxy.identity);
    if (!identity || !proxy.reachability.isLive())
        return {};
    TargetId found;
    for (std::size_t i = 0; i < targets.size(); ++i) {
        if (!settings[i].isNode() || !targets[i].facts.reachability.isLive())
            continue;
        const IdentityFact *other = current(targets[i].facts.identity);
        if (!other)
            return {}; // this node may match as well
        if (other->version != identity->version || other->build != identity->build ||
            other->clientConfigHash != identity->clientConfigHash)
            continue;
        if (found.isValid())
            return {};
        found = TargetId{static_cast<int>(i)};
    }
    return found;
}

} // namespace rollcall
