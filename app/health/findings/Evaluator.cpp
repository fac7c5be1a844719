// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/findings/EvaluatorPrivate.h"

#include "cluster/RuleSettings.h"
#include "health/findings/DatabaseRechecks.h"
#include "health/model/Entry.h"
#include "health/model/OwnRequests.h"
#include "health/wording/summary/Doubts.h"

#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// Merges a finding that both the API's and the gossip layer's lists yield into the API's, and
/// adds the gossip evidence.
std::vector<ProposedFinding> merged(std::vector<ProposedFinding> proposed)
{
    std::vector<ProposedFinding> result;
    result.reserve(proposed.size());
    for (ProposedFinding &said : proposed) {
        const auto isSame = [&said](const ProposedFinding &other) {
            // A split concerns the whole product, whichever lists were available.
            return other.finding.code == said.finding.code && other.variant == said.variant &&
                   other.source == BeliefSource::Api &&
                   (said.finding.code == Code::ClusterSplit || other.finding.targets == said.finding.targets);
        };
        const auto twin =
            said.source == BeliefSource::Gossip ? std::find_if(result.begin(), result.end(), isSame) : result.end();
        if (twin == result.end()) {
            result.push_back(std::move(said));
            continue;
        }
        said.finding.evidence.edit().details.remove("source");
        twin->finding.evidence.edit().links.byGossip = said.finding.evidence;
        std::vector<TargetId> both;
        std::set_union(twin->finding.targets.begin(), twin->finding.targets.end(), said.finding.targets.begin(),
                       said.finding.targets.end(), std::back_inserter(both));
        twin->finding.targets = std::move(both);
    }
    return result;
}

} // namespace

Evaluator::Evaluator(ClusterFile file, Options options) : m(std::make_unique<Private>(std::move(file), options)) {}

Evaluator::Evaluator(const Evaluator &other) : Evaluator(other.m->file, other.m->options)
{
    std::vector<TargetId> same;
    for (std::size_t i = 0; i < m->targets.size(); ++i)
        same.push_back(TargetId{static_cast<int>(i)});
    // Everything is copied in place, because `input` and `proxyDistribution` hold addresses of these members.
    m->plannedWork = other.m->plannedWork;
    m->drained = other.m->drained;
    m->targets = other.m->targets;
    m->match = other.m->match;
    m->activities = other.m->activities;
    m->starvation = other.m->starvation;
    m->proxyDistribution.adopt(other.m->proxyDistribution, same, same);
    m->views = other.m->views;
    m->gossipViews = other.m->gossipViews;
    m->rows = other.m->rows;
    m->rowHashes = other.m->rowHashes;
    m->lasting = other.m->lasting;
    m->pending = other.m->pending;
    m->rechecks = other.m->rechecks;
    m->isDirty = other.m->isDirty;
    m->areListsNew = other.m->areListsNew;
    m->reviewAt = other.m->reviewAt;
    m->last = other.m->last;
    m->hasLast = other.m->hasLast;
    m->wasOffline = other.m->wasOffline;
}

Evaluator::~Evaluator() = default;

static bool doesPageFail(const TargetFacts &facts)
{
    const auto page = facts.expectations.find(QStringLiteral("page"));
    return page != facts.expectations.end() && page->second.value.level != ExpectationFact::Level::Holds;
}

static bool refusesWebsockets(const TargetFacts &facts)
{
    const WebsocketFact *fact = current(facts.websocket);
    return fact && fact->isRefused;
}

void Evaluator::observe(const Observation &observation)
{
    const TargetId id = observation.spec->target;
    if (!id.isValid() || id.index() >= m->targets.size())
        return;
    if (const QString &probe = observation.spec->id; probe.startsWith(OwnRequestPrefix))
        return m->targets[id.index()].counters.noteOwn(probe.mid(OwnRequestPrefix.size()), observation.outcome);
    m->firstAnswerAt = std::min(m->firstAnswerAt, observation.outcome.at);
    const Fact *told = observation.facts.empty() ? nullptr : observation.facts.data();
    if (const auto *recalled = std::get_if<RecalledFact>(told))
        return m->activities.recall(recalled->stored);
    if (const auto *access = std::get_if<AccessFact>(told))
        m->isDirty |= m->activities.log().add(*access, observation.outcome.at,
                                              std::chrono::duration<double>(m->file.rules->slow).count());
    if (m->file.isNode(id) &&
        std::ranges::any_of(observation.facts, [&](const Fact &each) { return showsChange(each, facts(id)); }))
        m->activities.changedAt = observation.outcome.at;
    // The network is back, and what failed without it says nothing of the others.
    const auto isOfWay = [](const Finding &each) {
        return each.code == Code::SelfPath && each.evidence->answer.worksThroughProxy;
    };
    if (observation.spec->isPrimary && observation.outcome.isContact() &&
        (std::exchange(m->wasOffline, false) ||
         (facts(id).reachability.attempts > 0 && m->file.isNode(id) && std::ranges::any_of(m->last.findings, isOfWay))))
        forgetFailures();
    TargetTracker &target = m->targets[id.index()];
    const std::optional<int> condition =
        target.facts.database ? std::optional(databaseCondition(target.facts)) : std::nullopt;
    const bool didPageFail = m->file.isNode(id) && m->file.hasProxy() && doesPageFail(target.facts);
    const bool refusedWebsockets = refusesWebsockets(target.facts);
    const FoldResult result =
        target.fold(observation, m->settings[id.index()], FoldSettings{*m->file.rules, m->options.attempts});
    // The proxy may only pass on a refusal that a node began after it was last asked.
    if (m->file.isProxy(id) && !refusedWebsockets && refusesWebsockets(target.facts) && !m->options.isOneRound) {
        for (const TargetInput &node : m->input.targets) {
            if (node.isLive() && node.facts->websocket && !refusesWebsockets(*node.facts))
                m->rechecks.push_back(Recheck{node.id, node.facts->websocket->probe, observation.outcome.at, true});
        }
    }
    if (TargetFacts *proxy = didPageFail ? &m->targets[m->file.proxyId().index()].facts : nullptr;
        proxy && !doesPageFail(target.facts) && doesPageFail(*proxy))
        proxy->expectations.erase(QStringLiteral("page")); // it had only passed on the node's fault
    // Any node may have answered through the proxy, whose own errors (502 to 504) are in no node's counters.
    if (m->file.isProxy(id) && observation.outcome.status >= 400 && observation.outcome.status <= 501) {
        for (TargetTracker &each : m->targets)
            each.counters.noteOwnError();
    }
    if (condition && condition != databaseCondition(target.facts))
        std::ranges::move(rechecksAfterChange(m->input, id, observation.outcome.at), std::back_inserter(m->rechecks));
    if (result.isNewAddress) {
        m->match.setPeerAddress(id, target.facts.peerAddress);
        m->areListsNew = true;
    }
    if (result.isNewHostname)
        m->match.setHostname(id, target.facts.hostname->value.name);
    if (result.isNewList || result.isNewHostname)
        m->areListsNew = true;
    if (result.askAgain)
        m->rechecks.push_back(Recheck{id, observation.spec->id, *result.askAgain});
    if (result.isPlainWanted)
        m->rechecks.push_back(Recheck{id, {}, observation.outcome.at});
    // An unchanged list still matters to findings that wait for confirmation.
    const bool isAwaited = result.isListRead && !m->pending.empty();
    const bool isReviewDue = observation.outcome.at >= m->reviewAt;
    m->isDirty = m->isDirty || result.isRelevant || isAwaited || isReviewDue;
    for (const Fact &fact : observation.facts) {
        if (const auto *metrics = std::get_if<MetricsFact>(&fact);
            metrics && result.round && m->activities.add(id, *metrics, *result.round, m->file, m->options.isOneRound))
            m->noteRoundOfActivities();
        if (const auto *connection = std::get_if<ProxyConnectionFact>(&fact);
            connection && m->file.isProxy(id) &&
            m->proxyDistribution.add(*connection, observation.spec->id, observation.outcome.at))
            m->isDirty = true;
    }
}

void Evaluator::expect(PlannedWork work)
{
    if (m->plannedWork == work)
        return;
    m->plannedWork = std::move(work);
    m->isDirty = true;
}

const PlannedWork &Evaluator::plannedWork() const
{
    return m->plannedWork;
}

Evaluation Evaluator::evaluate(TimePoint now, const QDateTime &utc)
{
    runRules(now, utc);
    return conclude();
}

void Evaluator::runRules(TimePoint now, const QDateTime &utc)
{
    m->resolveLists();
    m->describeRows();
    m->proxyDistribution.setHostnames(m->rows);
    m->proxyDistribution.review(now, *m->file.rules);
    m->noteReturns(now, utc);
    m->fillInput(now, utc);
    m->readAgain(now);
    m->proposals = m->runRules(m->wasOffline);
}

Evaluation Evaluator::conclude()
{
    Evaluation evaluation;
    evaluation.isOffline = m->wasOffline;
    evaluation.activities = m->activities.readings(m->input.now, m->file);
    for (auto &[key, entry] : m->lasting)
        entry.isSeen = false;
    evaluation.findings.reserve(m->proposals.size());
    for (ProposedFinding &said : merged(m->told(std::exchange(m->proposals, {})))) {
        Lasting &entry = m->lasting.try_emplace(said.id(), Lasting{m->input.utc, false}).first->second;
        entry.isSeen = true;
        said.finding.since = entry.since;
        evaluation.findings.push_back(std::move(said.finding));
    }
    std::erase_if(m->lasting, [](const auto &entry) { return !entry.second.isSeen; });
    sortFindings(evaluation.findings, m->nameRanks);
    evaluation.areListsOpen =
        std::any_of(m->pending.begin(), m->pending.end(), [](const auto &entry) { return !entry.second.isConfirmed; });
    m->judge(evaluation);
    evaluation.hasChanged = m->isChange(evaluation);

    for (TargetTracker &target : m->targets)
        target.markEvaluated();
    m->isDirty = false;
    m->last = evaluation;
    m->hasLast = true;
    return evaluation;
}

std::vector<Recheck> Evaluator::takeRechecks()
{
    return std::exchange(m->rechecks, {});
}

void Evaluator::rememberGoroutines(TargetId target, std::span<const GoroutineTracker::Remembered> values)
{
    if (values.empty())
        return;
    GoroutineTracker &past = m->targets[target.index()].goroutines.made();
    for (const GoroutineTracker::Remembered &value : values)
        past.remember(value);
    past.resume(values);
}

const GoroutineTracker *Evaluator::goroutines(TargetId target) const
{
    return m->targets[target.index()].goroutines.get();
}

void Evaluator::takeGoroutines(TargetId target, GoroutineTracker::Memory memory)
{
    GoroutineTracker &past = m->targets[target.index()].goroutines.made();
    // If the result is the same, the rules need not run again.
    if (memory.candidates != past.candidates() || memory.told != past.told())
        m->isDirty = true;
    past.setMemory(std::move(memory));
}

void Evaluator::markUnfinished(TargetId target)
{
    m->targets[target.index()].facts.isUnfinished = true;
    m->isDirty = true;
}

void Evaluator::forgetFailures()
{
    for (TargetTracker &target : m->targets)
        target.forgetFailures();
    m->pending.clear();
    m->rechecks.clear();
    m->isDirty = true;
}

void Evaluator::endProbes(TargetId target, const std::function<bool(const QString &probe)> &isEnded)
{
    m->targets[target.index()].endProbes(isEnded);
    m->areListsNew = true;
    m->isDirty = true;
}

void Evaluator::adopt(const Evaluator &old, const std::vector<TargetId> &origins)
{
    m->plannedWork = old.m->plannedWork;
    std::vector<TargetId> successors(old.m->targets.size());
    for (std::size_t i = 0; i < std::min(origins.size(), m->targets.size()); ++i) {
        const std::size_t origin = origins[i].isValid() ? origins[i].index() : successors.size();
        if (origin >= successors.size())
            continue;
        successors[origin] = TargetId{static_cast<int>(i)};
        m->targets[i] = old.m->targets[origin];
        m->rowHashes[i] = old.m->rowHashes[origin];
        if (!m->targets[i].facts.peerAddress.isEmpty())
            m->match.setPeerAddress(TargetId{static_cast<int>(i)}, m->targets[i].facts.peerAddress);
        if (m->targets[i].facts.hostname)
            m->match.setHostname(TargetId{static_cast<int>(i)}, m->targets[i].facts.hostname->value.name);
    }
    m->proxyDistribution.adopt(old.m->proxyDistribution, origins, successors);
    m->activities = old.m->activities;
    m->activities.renumber(successors);
    m->starvation = old.m->starvation;
    // Findings keep their start time, unless they name a target that no longer exists.
    const auto carryOver = [&successors](const auto &from, auto &to) {
        for (const auto &[key, entry] : from) {
            FindingId moved = key;
            for (TargetId &id : moved.targets)
                id = successors[id.index()];
            if (std::all_of(moved.targets.begin(), moved.targets.end(), [](TargetId id) { return id.isValid(); }))
                to.insert_or_assign(std::move(moved), entry);
        }
    };
    carryOver(old.m->lasting, m->lasting);
    if (m->file.kubernetes) // pods may change faster than a finding is confirmed
        carryOver(old.m->pending, m->pending);
    m->areListsNew = true;
    m->isDirty = true;
}

const ClusterFile &Evaluator::file() const
{
    return m->file;
}

const TargetFacts &Evaluator::facts(TargetId target) const
{
    return m->targets[target.index()].facts;
}

const TargetSettings &Evaluator::settings(TargetId target) const
{
    return m->settings[target.index()];
}

const MemberView &Evaluator::view(TargetId target) const
{
    return m->views[target.index()];
}

const MemberView &Evaluator::gossipView(TargetId target) const
{
    return m->gossipViews[target.index()];
}

const Member *Evaluator::row(TargetId target) const
{
    const auto &row = m->rows[target.index()];
    return row ? &*row : nullptr;
}

TargetId Evaluator::reachedByProxy() const
{
    return m->reachedNode();
}

const ProxyDistribution &Evaluator::proxyDistribution() const
{
    return m->proxyDistribution;
}

bool Evaluator::isDirty() const
{
    return m->isDirty;
}

} // namespace rollcall
