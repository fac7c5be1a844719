// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// What nodes report of their connection pools, replicas, jobs and search engine.
#include "cluster/RuleSettings.h"
#include "health/findings/Rules.h"
#include "health/findings/jobs/JobRule.h"
#include "health/model/Databases.h"
#include "health/model/LagUnits.h"
#include "health/wording/Wording.h"

#include <set>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

void rulePools(const RuleInput &input, Findings &findings)
{
    for (const TargetInput &node : input.targets) {
        const MetricsFact *metrics = node.isLive() ? current(node.facts->metrics) : nullptr;
        if (!metrics)
            continue;
        for (const auto &[name, pool] : metrics->pools.asKeyValueRange()) {
            const PoolFigures before = node.facts->databaseTrail.poolsBefore.value(name);
            if (!isNearlyFull(pool) || !isNearlyFull(before))
                continue;
            const bool isFull = pool.used >= pool.most && pool.waits > before.waits;
            findings.add(
                isFull ? Severity::Critical : Severity::Warning, Code::DatabaseConnections, {node.id},
                Evidence{
                    .subject = {.name = fit(name)},
                    .details = {{"connections", pool.used, Details::Figure}, {"most", pool.most}, {"full", isFull}}});
        }
    }
}

/// Null unless the gauges are alive and show a lag.
EvidencePtr gaugedLag(const RuleInput &input, const TargetInput &node, const TargetFacts &known, const QString &name)
{
    const Known<MetricsFact> &metrics = *node.facts->metrics;
    const LagFigures lag = metrics.value.lags.value(name);
    const DatabaseTrail::Lag trail = node.facts->databaseTrail.lags.value(name);
    const Milliseconds limit = input.rules().replicaLag;
    const LagUnits units = lagUnitsOf(*input.file, node.facts->config ? *node.facts : known);
    const bool isTimed = lag.seconds && units.seconds > 0;
    if (!units.canJudge(lag) || !trail.movedAt || metrics.at - *trail.movedAt > 2 * node.settings->interval)
        return {};
    // The time also grows while the primary is idle.
    const auto isLate = [limit, units](const LagFigures &each) {
        return each.bytes != 0.0 && each.seconds.value_or(0) * units.seconds * 1000 > double(limit.count());
    };
    if (isTimed ? !isLate(lag) || !isLate(trail.before) : !trail.farSince || metrics.at - *trail.farSince <= limit)
        return {};
    Evidence evidence{.subject = {.name = name.isEmpty() ? u"?"_s : fit(name)}};
    if (isTimed)
        evidence.details.set({"lagSeconds", std::round(lag.seconds.value_or(0) * units.seconds), Details::Figure});
    if (lag.bytes && units.isBytes)
        evidence.details.set({"bytes", *lag.bytes, Details::Figure});
    return evidence;
}

void ruleGaugedLag(const RuleInput &input, Findings &findings)
{
    if (std::ranges::any_of(findings.proposed, [](const ProposedFinding &each) {
            return each.finding.code == Code::DatabaseReplicaLag ||
                   each.finding.code == Code::DatabaseReplicaDisconnected;
        }))
        return; // the server itself has said it
    const auto known =
        std::ranges::find_if(input.targets, [](const TargetInput &each) { return bool(each.facts->config); });
    std::set<QString> told;
    for (const TargetInput &node : input.targets) {
        if (!node.isLive() || !current(node.facts->metrics))
            continue;
        for (const QString &name : node.facts->metrics->value.lags.keys()) {
            if (const EvidencePtr evidence =
                    gaugedLag(input, node, known == input.targets.end() ? *node.facts : *known->facts, name);
                evidence && told.insert(name).second)
                findings.add(Code::DatabaseReplicaLag, {}, evidence);
        }
    }
}

void ruleJobs(const RuleInput &input, Findings &findings)
{
    std::map<QString, const Known<JobFact> *> newest;
    for (const TargetInput &node : input.targets) {
        for (const auto &[probe, known] : node.facts->jobs) {
            if (!newest.contains(probe) || known.at > newest[probe]->at)
                newest[probe] = &known;
        }
    }
    for (const auto &[probe, known] : newest) {
        if (const auto found = known->isCurrent ? jobFinding(known->value, input.utc) : std::nullopt)
            findings.add(found->code, {}, found->evidence, probe);
    }
}

void ruleSearch(const RuleInput &input, Findings &findings)
{
    const auto backendOf = [&input](TargetId id) {
        const Known<HealthFact> *health = newestHealth(*input.target(id).facts);
        return health ? health->value.searchBackend.value_or(QString()) : QString();
    };
    for (const std::vector<TargetId> &peers : input.peers) {
        const bool isEngineUsed =
            std::ranges::any_of(peers, [&](TargetId id) { return backendOf(id).endsWith("search"_L1); });
        const ConfigFact *common = nullptr;
        for (const TargetId id : peers)
            common = common ? common : current(input.target(id).facts->config);
        for (const TargetId id : peers) {
            const ConfigFact *own = current(input.target(id).facts->config);
            const ConfigFact *config = own ? own : common;
            const MetricsFact *metrics = current(input.target(id).facts->metrics);
            const bool isWanted =
                isEngineUsed ||
                (config && config->values.value(u"ElasticsearchSettings.EnableSearching"_s) == "true"_L1);
            if ((isWanted && backendOf(id) == "database"_L1) ||
                (metrics && metrics->series.value(u"search_engine_status"_s, 1) == 0))
                findings.add(Code::SearchFallback, {id}, {});
        }
    }
}

} // namespace

std::span<const Rule> backendRules()
{
    static constexpr Rule rules[] = {rulePools, ruleGaugedLag, ruleJobs, ruleSearch};
    return rules;
}

} // namespace rollcall
