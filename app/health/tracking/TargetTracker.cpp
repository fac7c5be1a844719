// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/tracking/TargetTracker.h"

#include "cluster/RuleSettings.h"
#include "health/model/Databases.h"
#include "health/model/Replication.h"
#include "health/tracking/PartUses.h"
#include "health/tracking/UserTraffic.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <utility>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr std::chrono::minutes trendLength{30};
/// Offsets that differ by less are considered equal, because `Date` has whole seconds. A smaller value would make the
/// rules run constantly with many nodes; a drifting clock is still noticed by the next evaluation.
constexpr Milliseconds sameOffset{1000};

/// The rounds give the log's status, unless the log was searched for the cause of a problem.
void fillLogStatus(TargetFacts &facts)
{
    if (!facts.logReadAt.isValid())
        facts.log.status = facts.logSurvey.orEmpty().status;
}

/// False if the fact is of another type.
template <class T>
bool keepRead(Boxed<T> &slot, const Fact &fact, bool &isRelevant)
{
    const T *found = std::get_if<T>(&fact);
    if (!found)
        return false;
    isRelevant = *found != slot.orEmpty();
    if (*found == T())
        slot.reset();
    else
        slot = *found;
    return true;
}

/// Index of a type within Fact.
template <class T, std::size_t I = 0>
constexpr std::size_t placeOf()
{
    if constexpr (std::is_same_v<T, std::variant_alternative_t<I, Fact>>)
        return I;
    else
        return placeOf<T, I + 1>();
}
template <class T>
constexpr std::size_t kindOf = placeOf<T>();

/// Stores a fact and notes whether the rules must run again.
template <class T>
void keep(Boxed<Known<T>> &slot, const T &value, const Observation &observation, TimePoint at, bool &isRelevant)
{
    if (slot && slot->isCurrent && slot->value == value) {
        // If several probes report the same value, the primary one stays its source, so that a failing secondary
        // endpoint does not invalidate it.
        if (observation.spec->isPrimary)
            slot->probe = observation.spec->id;
        slot->at = at;
        return;
    }
    isRelevant = true;
    slot = Known<T>{value, at, observation.spec->id, true};
}

/// Like keep(), for facts that are stored per probe.
template <class T>
void keepOf(std::map<QString, Known<T>> &slots, const QString &probe, const T &value, TimePoint at, bool &isRelevant)
{
    Known<T> &slot = slots[probe];
    if (!slot.isCurrent || slot.probe.isEmpty() || slot.value != value)
        isRelevant = true;
    slot = Known<T>{value, at, probe, true};
}

template <class T>
void outdateOf(std::map<QString, Known<T>> &slots, const QString &probe, bool isSaid, bool &isRelevant)
{
    if (isSaid)
        return;
    if (const auto slot = slots.find(probe); slot != slots.end() && slot->second.isCurrent) {
        slot->second.isCurrent = false;
        isRelevant = true;
    }
}

template <class T>
void outdate(Boxed<Known<T>> &slot, const QString &probe, bool isSaid, bool &isRelevant)
{
    if (!isSaid && slot && slot->isCurrent && slot->probe == probe) {
        slot->isCurrent = false;
        isRelevant = true;
    }
}

/// Gives failures that still prove contact a more specific kind.
Outcome normalized(const Outcome &outcome)
{
    Outcome result = outcome;
    if (outcome.kind != Outcome::Kind::Failed)
        return result;
    if (outcome.failure == NetFailure::TooLarge)
        result.kind = Outcome::Kind::TooLarge;
    else if (outcome.failure == NetFailure::NotHttp)
        result.kind = Outcome::Kind::Unexpected;
    return result;
}

bool sameToRules(const Outcome &a, const Outcome &b, Milliseconds slow)
{
    return a.kind == b.kind && a.failure == b.failure && a.status == b.status && a.detail == b.detail &&
           a.tlsFault == b.tlsFault && a.permission == b.permission && a.redirectTo == b.redirectTo &&
           a.firstBytes == b.firstBytes && (a.latency > slow) == (b.latency > slow);
}

/// The part of all requests that failed; zero if unknown. Coarse, only to notice changes.
double errorRatioOf(const std::vector<ApiRound> &rounds)
{
    double requests = 0;
    double errors = 0;
    for (const ApiRound &each : rounds) {
        requests += each.requests;
        errors += each.errors;
    }
    return requests > 0 ? errors / requests : 0;
}

/// Whether the node said last that something it depends on, such as its database, fails.
bool hasFailedComponent(const TargetFacts &facts)
{
    return facts.deepHealth && std::ranges::any_of(facts.deepHealth->value.components,
                                                   [](const Component &each) { return !each.ok && !each.isOptional; });
}

bool differs(std::optional<double> now, std::optional<double> seen, double part)
{
    if (now.has_value() != seen.has_value())
        return true;
    return now && std::abs(*now - *seen) > part * std::max(std::abs(*now), std::abs(*seen));
}

} // namespace

std::optional<double> goroutineThresholdOf(const TargetFacts &facts, const Rules &rules)
{
    std::optional<double> lowest;
    const auto consider = [&lowest](int threshold) {
        if (threshold > 0 && (!lowest || threshold < *lowest))
            lowest = threshold;
    };
    if (rules.goroutineThreshold)
        consider(*rules.goroutineThreshold);
    for (const auto &[probe, known] : facts.settings) {
        if (known.isCurrent && known.value.goroutineThreshold)
            consider(*known.value.goroutineThreshold);
    }
    return lowest;
}

FoldResult TargetTracker::fold(const Observation &observation, const TargetSettings &settings, const FoldSettings &how)
{
    FoldResult result;
    // Cancelled by this program, so it says nothing about the target.
    if (observation.outcome.kind == Outcome::Kind::Failed && observation.outcome.failure == NetFailure::Cancelled)
        return result;
    if (observation.facts.size() == 1) {
        // There was no exchange with the target, so this does not affect its reachability.
        if (const auto *secrets = std::get_if<SecretsFact>(&observation.facts.front())) {
            result.isRelevant = facts.missingSecrets != secrets->missing;
            facts.missingSecrets = secrets->missing;
            return result;
        }
        const auto keepIn = [&](auto &...each) {
            return (keepRead(each, observation.facts.front(), result.isRelevant) || ...);
        };
        if (keepIn(facts.logSurvey, facts.host, facts.proxy, facts.accessLog, facts.dump, facts.settingsFile,
                   facts.machine)) {
            fillLogStatus(facts);
            return result;
        }
        if (const auto *log = std::get_if<LogFact>(&observation.facts.front())) {
            facts.log = *log;
            facts.logReadAt = log->status == LogFact::Status::Unread ? QDateTime() : observation.outcome.utc;
            result.isRelevant = true;
            fillLogStatus(facts);
            return result;
        }
    }
    const Outcome outcome = normalized(observation.outcome);
    const QString &probe = observation.spec->id;

    auto known = facts.outcomes.find(probe);
    if (known == facts.outcomes.end()) {
        facts.outcomes.emplace(probe, outcome);
        facts.specs.insert_or_assign(probe, observation.spec);
        result.isRelevant = true;
    } else {
        result.isRelevant = !sameToRules(known->second, outcome, how.rules.slow);
        if (settings.isNode() && observation.spec->isPrimary && !observation.spec->isThorough && outcome.answered() &&
            known->second.kind == Outcome::Kind::Unexpected && known->second.status < 500)
            forgetStranger();
        const Outcome before = std::exchange(known->second, outcome);
        if (settings.isNode() && observation.spec->isPrimary && !observation.spec->isThorough)
            endGatewayErrors(before, outcome);
        if (auto &spec = facts.specs[probe]; !spec || *spec != *observation.spec)
            spec = observation.spec;
    }
    foldLateness(observation, outcome, how, result);
    if (!observation.software.isEmpty())
        facts.software = observation.software;
    if (observation.spec->kind == ProbeInfo::Kind::Http && !observation.spec->isIndependent) {
        ++facts.requests;
        facts.failedRequests += !outcome.isContact() || outcome.status >= 500 ? 1 : 0;
    }
    if (!observation.peerAddress.isEmpty() && observation.peerAddress != facts.peerAddress &&
        observation.spec->isPrimary) {
        facts.peerAddress = observation.peerAddress;
        result.isNewAddress = true;
    }
    if (QStringList &served = facts.servedAt;
        observation.spec->isPrimary && outcome.answered() && !served.endsWith(facts.peerAddress)) {
        served.removeOne(facts.peerAddress);
        served = served.last(std::min<qsizetype>(3, served.size())) << facts.peerAddress;
    }
    facts.hasPageLoaded |= probe == u"page" && outcome.status == 200;
    if (observation.certificate && (!facts.certificate || *facts.certificate != *observation.certificate)) {
        facts.certificate = observation.certificate;
        result.isRelevant = true;
    }
    if (settings.isProxy && outcome.kind == Outcome::Kind::Unexpected)
        facts.parts[u"proxy"_s].failedAt = outcome.at;
    if (outcome.status >= 400)
        counters.noteOwnError();
    foldReach(observation, outcome, settings, how, result);
    const bool hadFailedComponent = hasFailedComponent(facts);
    foldFacts(observation, outcome, settings, how, result);
    if (hadFailedComponent && !hasFailedComponent(facts))
        forgetErrors();
    result.isRelevant = notePartUses(facts, observation) || result.isRelevant;
    judgeOrigin(result);
    foldDrain();
    foldSigns(observation, outcome, result);
    if (result.isNewList || result.isNewAddress || result.isNewHostname)
        result.isRelevant = true;
    return result;
}

void TargetTracker::foldSigns(const Observation &observation, const Outcome &outcome, FoldResult &result)
{
    if (observation.spec->isPrimary && outcome.isContact())
        m_restarts.takeAnswer(outcome.at, outcome.utc);
    else if (observation.spec->isPrimary && outcome.failure == NetFailure::Refused)
        m_restarts.takeRefusal();
    for (const Fact &fact : observation.facts) {
        const auto *metrics = std::get_if<MetricsFact>(&fact);
        if (metrics && metrics->startTime)
            m_restarts.takeStartTime(*metrics->startTime, outcome.at, outcome.utc);
        else if (metrics && metrics->httpRequests)
            m_restarts.takeCounter(*metrics->httpRequests, outcome.at, outcome.utc);
    }
    if (facts.restarts != m_restarts.restarts()) {
        if (facts.restarts.empty() || m_restarts.restarts().empty() ||
            facts.restarts.back().at != m_restarts.restarts().back().at)
            facts.log.newPatterns.clear();
        facts.restarts = m_restarts.restarts();
        result.isRelevant = true;
    }
}

void TargetTracker::noteWork(bool isWorkedOn, TimePoint now)
{
    if (isWorkedOn && m_workEnd != TimePoint::max())
        m_workBegin = now;
    m_workEnd = isWorkedOn ? TimePoint::max() : std::min(m_workEnd, now);
    // A watch in another process may notice the restart only after the work has ended.
    const std::vector<TimePoint> known = std::exchange(plannedRestarts, {});
    for (const Restart &restart : facts.restarts) {
        if ((restart.at > m_workBegin && restart.after < m_workEnd) || std::ranges::count(known, restart.at) > 0)
            plannedRestarts.push_back(restart.at);
    }
}

void TargetTracker::noteOwnRow(const Member &row)
{
    m_restarts.takeClusterId(row.id, facts.membership->at, facts.outcomes[facts.membership->probe].utc);
    facts.restarts = m_restarts.restarts();
}

/// Tracks how long the node has been draining. A real drain ends within seconds.
void TargetTracker::foldDrain()
{
    const Known<HealthFact> *newest = newestHealth(facts);
    if (!newest || newest->value.phase != HealthFact::Phase::Draining)
        facts.drainingSince.reset();
    else if (!facts.drainingSince)
        facts.drainingSince = newest->at;
}

void TargetTracker::foldFacts(const Observation &observation, const Outcome &outcome, const TargetSettings &settings,
                              const FoldSettings &how, FoldResult &result)
{
    if (isHeldBack(observation, outcome, settings, how, result))
        return;
    const TimePoint at = outcome.at;
    const QString &probe = observation.spec->id;
    const bool hadList = facts.membership && facts.membership->isCurrent && facts.membership->probe == probe;
    std::array<bool, std::variant_size_v<Fact>> isSaid{}; // indexed by kind of fact
    bool isPlainSaid = false;
    bool isDeepSaid = false;
    for (const Fact &fact : observation.facts) {
        isSaid[fact.index()] = true;
        if (const auto *health = std::get_if<HealthFact>(&fact)) {
            (health->isDeep ? isDeepSaid : isPlainSaid) = true;
            auto &slot = health->isDeep ? facts.deepHealth : facts.health;
            // If two probes report on the same thing, the unhealthy report stands: one healthy port
            // does not prove the other.
            const bool isOthersIllness =
                slot && slot->isCurrent && slot->probe != probe && slot->value.healthy == false;
            if (!isOthersIllness || health->healthy == false)
                keep(slot, *health, observation, at, result.isRelevant);
        } else if (const auto *identity = std::get_if<IdentityFact>(&fact)) {
            // The primary probe's identity takes precedence while it is current. Otherwise a slow answer from before a
            // restart could overwrite it.
            const auto giver = facts.identity && facts.identity->isCurrent ? facts.specs.find(facts.identity->probe)
                                                                           : facts.specs.end();
            // A label in the metrics only stands in for the API's word.
            if (!observation.spec->isPrimary && giver != facts.specs.end() &&
                (giver->second->isPrimary || (probe == u"metrics" && giver->first != probe)))
                continue;
            if (facts.identity && facts.identity->value.version != identity->version)
                facts.log.newPatterns.clear(); // another version logged them
            keep(facts.identity, *identity, observation, at, result.isRelevant);
        } else if (const auto *list = std::get_if<MembershipFact>(&fact)) {
            keep(facts.membership, *list, observation, at, result.isNewList);
            result.isListRead = true;
        } else if (const auto *metrics = std::get_if<MetricsFact>(&fact)) {
            // A profile only replaces missing metrics.
            if (metrics->isProfile && current(facts.metrics) && !facts.metrics->value.isProfile)
                continue;
            foldMetrics(*metrics, outcome, how.rules, result);
            result.isRelevant = extendTrail(facts, *metrics, at) || result.isRelevant;
            facts.metrics = Known<MetricsFact>{*metrics, at, probe, true};
        } else if (const auto *written = std::get_if<SettingsFact>(&fact)) {
            keepOf(facts.settings, probe, *written, at, result.isRelevant);
        } else if (const auto *config = std::get_if<ConfigFact>(&fact)) {
            if (facts.config && facts.config->value.digests != config->digests)
                facts.configChangedAt = at;
            keep(facts.config, *config, observation, at, result.isRelevant);
            result.isRelevant = true; // it may be the last reading that a comparison waits for
        } else if (const auto *license = std::get_if<LicenseFact>(&fact)) {
            keep(facts.license, *license, observation, at, result.isRelevant);
        } else if (const auto *schema = std::get_if<SchemaFact>(&fact)) {
            // The client configuration gives the number alone, and says nothing of the list that another probe gave.
            const bool isPoorer = schema->migrations.empty() && facts.schema && facts.schema->isCurrent &&
                                  facts.schema->probe != probe && !facts.schema->value.migrations.empty();
            if (!isPoorer)
                keep(facts.schema, *schema, observation, at, result.isRelevant);
        } else if (const auto *database = std::get_if<DatabaseFact>(&fact)) {
            if (isAnotherServer(facts, *database))
                m_restarts = {};
            extendTrail(facts, *database, at);
            keep(facts.database, *database, observation, at, result.isRelevant);
        } else if (const auto *statements = std::get_if<StatementsFact>(&fact)) {
            facts.statements = *statements;
        } else if (std::holds_alternative<UpstreamFact>(fact)) {
            facts.namesUpstreams = true;
        } else if (const auto *workload = std::get_if<WorkloadFact>(&fact)) {
            keep(facts.workload, *workload, observation, at, result.isRelevant);
        } else if (const auto *job = std::get_if<JobFact>(&fact)) {
            keepOf(facts.jobs, probe, *job, at, result.isRelevant);
        } else if (const auto *migrations = std::get_if<BackgroundMigrationsFact>(&fact)) {
            keepOf(facts.backgroundMigrations, probe, *migrations, at, result.isRelevant);
        } else if (const auto *balancer = std::get_if<BalancerFact>(&fact)) {
            keep(facts.balancer, *balancer, observation, at, result.isRelevant);
        } else if (const auto *plugins = std::get_if<PluginsFact>(&fact)) {
            keep(facts.plugins, *plugins, observation, at, result.isRelevant);
        } else if (const auto *clock = std::get_if<ClockFact>(&fact)) {
            bool isOther = false;
            keep(facts.clock, *clock, observation, at, isOther);
            if (!m_seenOffset || std::chrono::abs(clock->offset - *m_seenOffset) >= sameOffset)
                result.isRelevant = true;
        } else if (const auto *components = std::get_if<ComponentsFact>(&fact)) {
            keepOf(facts.components, probe, *components, at, result.isRelevant);
        } else if (const auto *expectation = std::get_if<ExpectationFact>(&fact)) {
            keepOf(facts.expectations, probe, *expectation, at, result.isRelevant);
        } else if (const auto *delivery = std::get_if<DeliveryFact>(&fact)) {
            keep(facts.delivery, *delivery, observation, at, result.isRelevant);
        } else if (const auto *websocket = std::get_if<WebsocketFact>(&fact)) {
            foldWebsocket(*websocket, observation, at, result);
        } else if (const auto *hostname = std::get_if<HostnameFact>(&fact)) {
            // Kept although later runs of the probe may not ask for it: the name of a machine lasts.
            keep(facts.hostname, *hostname, observation, at, result.isNewHostname);
        } else if (const auto *gossip = std::get_if<GossipFact>(&fact)) {
            foldGossip(*gossip, observation, at, result);
        }
    }
    // Facts that this probe yielded before but not this time become outdated.
    const auto said = [&isSaid]<class T>(const Boxed<Known<T>> &) { return isSaid[kindOf<T>]; };
    bool isListLost = false;
    bool isClockLost = false;
    outdate(facts.health, probe, isPlainSaid, result.isRelevant);
    outdate(facts.deepHealth, probe, isDeepSaid, result.isRelevant);
    outdate(facts.identity, probe, said(facts.identity), result.isRelevant);
    outdate(facts.membership, probe, said(facts.membership), isListLost);
    outdate(facts.metrics, probe, said(facts.metrics), result.isRelevant);
    outdate(facts.config, probe, said(facts.config), result.isRelevant);
    outdate(facts.license, probe, said(facts.license), result.isRelevant);
    outdate(facts.schema, probe, said(facts.schema), result.isRelevant);
    outdate(facts.workload, probe, said(facts.workload), result.isRelevant);
    outdate(facts.database, probe, said(facts.database), result.isRelevant);
    outdate(facts.balancer, probe, said(facts.balancer), result.isRelevant);
    outdate(facts.plugins, probe, said(facts.plugins), result.isRelevant);
    outdate(facts.delivery, probe, said(facts.delivery), result.isRelevant);
    outdate(facts.websocket, probe, said(facts.websocket), result.isRelevant);
    outdate(m_refusedOrigin, probe, said(facts.websocket), result.isRelevant);
    outdate(facts.gossip, probe, said(facts.gossip), result.isRelevant);
    if (!facts.gossip || !facts.gossip->isCurrent)
        loseGossipList(probe, result);
    outdate(facts.clock, probe, said(facts.clock), isClockLost);
    if (isClockLost && m_seenOffset)
        result.isRelevant = true;
    if (hadList && isListLost) {
        result.isNewList = true;
        result.isListRead = true;
    }
    outdateOf(facts.backgroundMigrations, probe, isSaid[kindOf<BackgroundMigrationsFact>], result.isRelevant);
    outdateOf(facts.jobs, probe, isSaid[kindOf<JobFact>], result.isRelevant);
    outdateOf(facts.settings, probe, isSaid[kindOf<SettingsFact>], result.isRelevant);
    outdateOf(facts.components, probe, isSaid[kindOf<ComponentsFact>], result.isRelevant);
    outdateOf(facts.expectations, probe, isSaid[kindOf<ExpectationFact>], result.isRelevant);
}

void TargetTracker::foldWebsocket(const WebsocketFact &websocket, const Observation &observation, TimePoint at,
                                  FoldResult &result)
{
    if (!websocket.refusedOrigin.isEmpty()) {
        // If they used to open, all WebSockets may be refused by now. So one without an origin must have opened since.
        const auto run = facts.failedRuns.find(observation.spec->id);
        const TimePoint begin = run == facts.failedRuns.end() ? at : run->second.first;
        const bool isFromTheStart =
            !facts.reachability.isLive() || begin <= facts.reachability.answersSince + observation.spec->timeout;
        if (isFromTheStart || (facts.websocket && facts.websocket->at >= begin))
            keep(m_refusedOrigin, websocket.refusedOrigin, observation, at, result.isRelevant);
        return;
    }
    // While all WebSockets were refused, a refusal said nothing about the origin.
    if (facts.websocket && facts.websocket->value.isRefused)
        m_refusedOrigin.reset();
    keep(facts.websocket, websocket, observation, at, result.isRelevant);
}

void TargetTracker::judgeOrigin(FoldResult &result)
{
    if (!facts.websocket)
        return;
    WebsocketFact &plain = facts.websocket->value;
    const QString origin = current(m_refusedOrigin) && !plain.isRefused ? m_refusedOrigin->value : QString();
    if (std::exchange(plain.refusedOrigin, origin) != origin)
        result.isRelevant = true;
}

void TargetTracker::foldGossip(const GossipFact &gossip, const Observation &observation, TimePoint at,
                               FoldResult &result)
{
    GossipFact access = gossip;
    access.members.clear(); // stored only once, in the list
    keep(facts.gossip, access, observation, at, result.isRelevant);
    facts.hasGossipAnswered = facts.hasGossipAnswered || gossip.access != GossipFact::Access::Silent;
    if (gossip.access != GossipFact::Access::Read) {
        loseGossipList(observation.spec->id, result);
        return;
    }
    keep(facts.gossipList, gossip.members, observation, at, result.isNewList);
    result.isListRead = true;
}

void TargetTracker::loseGossipList(const QString &probe, FoldResult &result)
{
    bool isLost = false;
    outdate(facts.gossipList, probe, false, isLost);
    result.isNewList = result.isNewList || isLost;
    result.isListRead = result.isListRead || isLost;
}

void TargetTracker::foldTrend(const MetricsFact &metrics, const Outcome &outcome, const Rules &rules,
                              FoldResult &result)
{
    const std::optional<double> figure = metrics.goroutines ? metrics.goroutines : metrics.threads;
    if (!figure)
        return;
    auto &trend = facts.trend;
    trend.emplace_back(outcome.at, *figure);
    const auto firstKept = std::find_if(trend.begin(), trend.end(), [&outcome](const auto &sample) {
        return sample.first >= outcome.at - trendLength;
    });
    trend.erase(trend.begin(), firstKept);
    // Ruby and JVM threads fluctuate with their pools. Their trend is shown, but no rule uses it.
    if (!metrics.goroutines)
        return;
    GoroutineTracker &past = goroutines.made();
    const bool wasSlow = past.candidates().slow.has_value();
    const bool wasFast = past.candidates().fast.has_value();
    past.add(trend, outcome.utc.toMSecsSinceEpoch(), metrics.startTime, goroutineThresholdOf(facts, rules));
    if (past.candidates().slow.has_value() != wasSlow || past.candidates().fast.has_value() != wasFast)
        result.isRelevant = true;
}

void TargetTracker::forgetErrors()
{
    requests.clear();
    m_skipsRound = true;
}

void TargetTracker::foldRequests(const std::optional<NodeRound> &round)
{
    constexpr std::size_t MostRounds = 63; // enough for readings every five seconds
    if (std::exchange(m_skipsRound, false) || !round || !round->api)
        return requests.clear();
    requests.push_back({round->from, round->to, round->api->count, round->api->failed});
    while (requests.front().to <= round->to - FailuresLast || requests.size() > MostRounds)
        requests.erase(requests.begin());
}

void TargetTracker::foldMetrics(const MetricsFact &metrics, const Outcome &outcome, const Rules &rules,
                                FoldResult &result)
{
    foldTrend(metrics, outcome, rules, result);
    result.round = counters.take(metrics, outcome.at);
    facts.counted = counters.sum();
    const auto before = std::exchange(
        facts.traffic, result.round ? UserTraffic::after(facts.traffic.get(), metrics, *result.round) : nullptr);
    if ((before && before->isHigh()) || (facts.traffic && facts.traffic->isHigh()))
        result.isRelevant = true;
    if (before && before->isHigh() && before->failedWhileHigh() >= UserTraffic::FewestRequests / 2 && facts.traffic &&
        !facts.traffic->isHigh())
        forgetErrors(); // the errors so far were those of an outage that is over
    if ((before && before->flood().lasts(outcome.at)) || (facts.traffic && facts.traffic->flood().lasts(outcome.at))) {
        result.isRelevant = true;
        forgetErrors(); // the errors so far were those of the flood
    }
    foldRequests(result.round);
    // Crossing the threshold always counts as a change, however small the step.
    const auto threshold = goroutineThresholdOf(facts, rules);
    const bool isCrossing = threshold && m_seenGoroutines && metrics.goroutines &&
                            (*metrics.goroutines > *threshold) != (*m_seenGoroutines > *threshold);
    if (isCrossing || !facts.metrics || !facts.metrics->isCurrent ||
        differs(metrics.goroutines, m_seenGoroutines, 0.05) || differs(errorRatioOf(requests), m_seenRatio, 0.05))
        result.isRelevant = true;
}

void TargetTracker::markEvaluated()
{
    const MetricsFact *metrics = current(facts.metrics);
    m_seenGoroutines = metrics ? metrics->goroutines : std::nullopt;
    m_seenRatio = errorRatioOf(requests);
    const ClockFact *clock = current(facts.clock);
    m_seenOffset = clock ? std::optional(clock->offset) : std::nullopt;
}

} // namespace rollcall
