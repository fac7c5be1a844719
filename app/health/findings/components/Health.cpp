// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/findings/Rules.h"
#include "health/model/Blockages.h"

#include "cluster/ProductProfile.h"
#include "cluster/RuleSettings.h"
#include "health/model/PartKind.h"

#include <algorithm>
#include <array>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// Whether the node's last report is recent enough to count. A single failed attempt does not invalidate it.
bool speaks(const TargetInput &target)
{
    const Reachability::Kind kind = target.facts->reachability.kind;
    return target.settings->isNode() && (kind == Reachability::Kind::Answers || kind == Reachability::Kind::Doubtful);
}

const HealthFact *healthOf(const TargetFacts &facts)
{
    const Known<HealthFact> *newest = newestHealth(facts);
    return newest ? &newest->value : nullptr;
}

/// The components in the node's health report; the deep check takes precedence if it has any.
const std::vector<Component> *componentsOf(const TargetFacts &facts)
{
    if (const HealthFact *deep = current(facts.deepHealth); deep && !deep->components.empty())
        return &deep->components;
    if (const HealthFact *plain = current(facts.health); plain && !plain->components.empty())
        return &plain->components;
    return nullptr;
}

bool hasFailed(const std::vector<Component> &components)
{
    return std::any_of(components.begin(), components.end(), [](const Component &c) { return !c.ok; });
}

bool hasFailedComponent(const TargetFacts &facts)
{
    const auto *components = componentsOf(facts);
    return components && hasFailed(*components);
}

/// Whether components are known and all of them are healthy.
bool areComponentsFine(const TargetFacts &facts)
{
    const auto *components = componentsOf(facts);
    return components && !hasFailed(*components);
}

/// Whether components reported by a single probe count: a closed port means nothing while the node itself is in doubt.
bool isHeard(const TargetInput &target, const QString &probe)
{
    if (target.isLive())
        return true;
    const auto outcome = target.facts->outcomes.find(probe);
    return outcome != target.facts->outcomes.end() && outcome->second.answered();
}

/// The check of the migrations also fails without the database or the cache, which its control asks.
bool lacksControl(const TargetFacts &facts, const QString &probe)
{
    if (probe != u"migrations")
        return false;
    const auto control = facts.outcomes.find(u"migrations.control"_s);
    return control == facts.outcomes.end() || control->second.status != 200 || hasFailedComponent(facts);
}

std::optional<double> goroutinesOf(const TargetFacts &facts)
{
    const MetricsFact *metrics = current(facts.metrics);
    return metrics ? metrics->goroutines : std::nullopt;
}

bool isOverThreshold(const TargetInput &target, const Rules &rules)
{
    const auto threshold = goroutineThresholdOf(*target.facts, rules);
    const auto goroutines = goroutinesOf(*target.facts);
    if (threshold && goroutines && *goroutines > *threshold)
        return true;
    // Mattermost only reports itself unhealthy because of its database, its file store or its goroutines.
    if (!profileOf(target.settings->product).hasEnhancedPing)
        return false;
    const HealthFact *health = healthOf(*target.facts);
    return health && health->healthy == false && areComponentsFine(*target.facts);
}

/// Whether the node is within its grace period after an observed start.
bool isStarting(const TargetInput &target, TimePoint now)
{
    const Reachability &reachability = target.facts->reachability;
    return reachability.beganWhileWatched && now - reachability.answersSince < target.settings->startupGrace;
}

bool isStuckDraining(const TargetInput &target, TimePoint now)
{
    return target.facts->drainingSince && now - *target.facts->drainingSince > LongestDrain;
}

/// Whether the port is still closed during the grace period; a node opens its ports one after the other.
bool isStillClosed(const TargetInput &target, const QString &probe, TimePoint now)
{
    const auto outcome = target.facts->outcomes.find(probe);
    return isStarting(target, now) && outcome != target.facts->outcomes.end() && !outcome->second.answered();
}

bool hasClosedPort(const TargetInput &target, TimePoint now)
{
    return std::any_of(target.facts->components.begin(), target.facts->components.end(), [&](const auto &entry) {
        const auto &[probe, known] = entry;
        return known.isCurrent && hasFailed(known.value.components) && isStillClosed(target, probe, now);
    });
}

/// A server error in answer to the url, if it is newer than the node's health report; null if there is none.
const Outcome *serverErrorOf(const TargetFacts &facts)
{
    TimePoint healthAt = TimePoint::min();
    for (const auto *health : {&facts.health, &facts.deepHealth}) {
        if (current(*health))
            healthAt = std::max(healthAt, (*health)->at);
    }
    for (const auto &[probe, outcome] : facts.outcomes) {
        if (outcome.kind != Outcome::Kind::Unexpected || outcome.status < 500 || outcome.at < healthAt)
            continue;
        const auto spec = facts.specs.find(probe);
        if (spec != facts.specs.end() && spec->second->isPrimary)
            return &outcome;
    }
    return nullptr;
}

/// The error status of a generic node's url, which is all that such a node says about its health; 0 if there is none.
int genericErrorOf(const TargetInput &target)
{
    const auto outcome = target.facts->outcomes.find(u"http"_s);
    const bool isKnown = profileOf(target.settings->product).isAnyServer && outcome != target.facts->outcomes.end();
    return isKnown && outcome->second.status >= 400 ? outcome->second.status : 0;
}

/// A request needs several parts, so only some of its errors prove that this one failed.
bool namesItsPart(const Component &failed)
{
    const PartKind *part = partWith(&PartKind::components, failed.name);
    return part &&
           std::ranges::any_of(part->errors, [&failed](const QString &id) { return failed.message.contains(id); });
}

bool isTimeout(const Outcome &outcome)
{
    return outcome.kind == Outcome::Kind::Failed && outcome.failure == NetFailure::Timeout;
}

/// A node that answers, but not when it has to check its components first: one of them hangs.
struct HangingCheck
{
    enum class Part { NotKnownYet, Database, Filestore, Either };
    TargetId node;
    bool isSure = false; ///< there was no answer twice
    Part part = Part::NotKnownYet;
};

/// A client configuration that is late points to the database. One that arrives may come from memory, so only a schema
/// version, which the server has to query, clears the database.
std::optional<HangingCheck> hangingCheckOf(const TargetInput &target)
{
    if (!target.isLive() || !profileOf(target.settings->product).hasEnhancedPing)
        return std::nullopt;
    const TargetFacts &facts = *target.facts;
    using Part = HangingCheck::Part;
    const auto config = facts.outcomes.find(u"config.client"_s);
    const bool isConfigLate = config != facts.outcomes.end() && isTimeout(config->second);
    for (const auto &[probe, run] : facts.failedRuns) {
        const auto spec = facts.specs.find(probe);
        const auto outcome = facts.outcomes.find(probe);
        if (spec == facts.specs.end() || !spec->second->isThorough || outcome == facts.outcomes.end() ||
            !isTimeout(outcome->second))
            continue;
        const TimePoint asked = run.first - spec->second->timeout;
        HangingCheck check{target.id, run.isSure};
        if (config == facts.outcomes.end() || config->second.at < asked)
            return check;
        if (isConfigLate)
            check.part = Part::Database;
        else if (!current(facts.schema))
            check.part = Part::Either;
        else if (facts.schema->at >= asked)
            check.part = Part::Filestore;
        return check;
    }
    return isConfigLate ? std::optional(HangingCheck{target.id, false, Part::Database}) : std::nullopt;
}

/// The nodes that wait for a component. Once it is sure that one node does, a single timeout is enough for the others.
std::vector<TargetId> nodesWaitingFor(HangingCheck::Part part, const std::vector<HangingCheck> &checks)
{
    using Part = HangingCheck::Part;
    std::vector<TargetId> nodes;
    bool isSure = false;
    for (const HangingCheck &check : checks) {
        if (check.part != part && check.part != Part::NotKnownYet && check.part != Part::Either)
            continue;
        nodes.push_back(check.node);
        isSure = isSure || (check.isSure && check.part == part);
    }
    return isSure ? nodes : std::vector<TargetId>{};
}

} // namespace

static void ruleHangingComponent(const RuleInput &input, Findings &findings)
{
    using Part = HangingCheck::Part;
    // The check also writes to the database. While commits wait, reads that pass do not single out the file store.
    bool areWaiting = false;
    TimePoint unlockedAt = TimePoint::min();
    for (const TargetInput &target : input.targets) {
        const DatabaseTrail &trail = target.facts->databaseTrail;
        areWaiting = areWaiting || doCommitsWait(trail);
        unlockedAt = std::max(unlockedAt, trail.unlockedAt);
    }
    std::vector<HangingCheck> checks;
    for (const TargetInput &target : input.targets) {
        std::optional<HangingCheck> check = hangingCheckOf(target);
        if (check && areWaiting)
            check->part = Part::Database;
        const bool isFromBefore = check && check->part != Part::Database &&
                                  std::ranges::any_of(target.facts->outcomes, [&](const auto &each) {
                                      return target.facts->specs.at(each.first)->isThorough &&
                                             each.second.at - each.second.latency < unlockedAt;
                                  });
        if (check && !isFromBefore)
            checks.push_back(*check);
    }
    bool isNamed = false;
    for (const auto &[part, name] : {std::pair{Part::Database, u"database"_s},
                                     {Part::Filestore, u"filestore"_s},
                                     {Part::Either, u"database or filestore"_s}}) {
        std::vector<TargetId> nodes = nodesWaitingFor(part, checks);
        if (nodes.empty() || (part == Part::Either && isNamed))
            continue;
        isNamed = true;
        const auto timeout = input.target(nodes.front()).settings->timeout;
        findings.add(Code::ComponentFailed, std::move(nodes),
                     Evidence{.subject = {.component = name},
                              .answer = {.kind = u"timeout"_s, .timeoutMs = static_cast<qint64>(timeout.count())}},
                     name + u" hangs"_s);
        findings.proposed.back().finding.certainty = Finding::Certainty::Confirmed;
    }
}

static void ruleComponents(const RuleInput &input, Findings &findings)
{
    struct Failure
    {
        std::vector<TargetId> nodes;
        QString message;
        bool isOptional = true;
        bool isSymptom = true;
    };
    // Grouped by product, component and instance, so that a database shared by all nodes gives one finding.
    std::map<std::array<QString, 3>, Failure> failures;
    const auto gather = [&failures](const TargetInput &target, const std::vector<Component> &components,
                                    bool isOfCanary) {
        for (const Component &component : components) {
            if (component.ok)
                continue;
            Failure &failure = failures[{target.settings->product, fit(component.name), fit(component.instance)}];
            const bool isSymptom = isOfCanary && !namesItsPart(component);
            if (isSymptom && !failure.isSymptom)
                continue;
            if (isSymptom != failure.isSymptom)
                failure = {{}, {}, true, false};
            if (failure.nodes.empty() || failure.nodes.back() != target.id)
                failure.nodes.push_back(target.id);
            if (failure.message.isEmpty())
                failure.message = fit(component.message);
            failure.isOptional = failure.isOptional && component.isOptional;
        }
    };
    for (const TargetInput &target : input.targets) {
        if (!speaks(target))
            continue;
        if (const auto *components = componentsOf(*target.facts))
            gather(target, *components, false);
        for (const auto &[probe, known] : target.facts->components) {
            if (known.isCurrent && !probe.startsWith(u"test.") && isHeard(target, probe) &&
                !lacksControl(*target.facts, probe) && !isStillClosed(target, probe, input.now))
                gather(target, known.value.components, probe.startsWith(u"canary."));
        }
    }
    for (const auto &[key, failure] : failures) {
        const auto &[product, name, instance] = key;
        Evidence evidence{.subject = {.component = name}};
        if (!instance.isEmpty())
            evidence.subject.instance = instance;
        if (!failure.message.isEmpty())
            evidence.said.message = failure.message;
        if (failure.isSymptom)
            evidence.answer.isSymptom = true;
        findings.add(failure.isOptional ? Severity::Warning : Severity::Critical, Code::ComponentFailed, failure.nodes,
                     evidence);
    }
}

static void ruleUnhealthy(const RuleInput &input, Findings &findings)
{
    for (const TargetInput &target : input.targets) {
        if (!speaks(target))
            continue;
        const HealthFact *health = healthOf(*target.facts);
        const bool isUnhealthy = health && health->healthy == false;
        if (isOverThreshold(target, input.rules())) {
            const auto goroutines = goroutinesOf(*target.facts);
            const auto threshold = goroutineThresholdOf(*target.facts, input.rules());
            Evidence evidence;
            if (goroutines)
                evidence.figures.goroutines = *goroutines;
            // The node may use its own, unknown threshold, so only a threshold that is exceeded is named.
            if (threshold && goroutines && *goroutines > *threshold)
                evidence.details.set({"threshold", *threshold});
            findings.add(Code::NodeGoroutinesOverThreshold, {target.id}, evidence);
            continue;
        }
        const Outcome *serverError = serverErrorOf(*target.facts);
        const bool isOpening = hasClosedPort(target, input.now);
        if ((!isUnhealthy && !serverError && !isOpening) || hasFailedComponent(*target.facts))
            continue;
        const bool isServing = !health || health->phase == HealthFact::Phase::Serving;
        if (!isServing && !isStuckDraining(target, input.now))
            continue; // covered by rulePhase()
        if (isStarting(target, input.now)) {
            const auto grace = static_cast<qint64>(target.settings->startupGrace.count());
            findings.add(Code::NodeStarting, {target.id}, Evidence{.details = {{"startupGraceMs", grace}}});
            continue;
        }
        Evidence evidence;
        if (const int status = serverError ? serverError->status : genericErrorOf(target))
            evidence.answer.status = status;
        if (health && !health->message.isEmpty())
            evidence.said.message = fit(health->message);
        else if (serverError && serverError->detail.contains(u' ') &&
                 serverError->detail != u"HTTP %1"_s.arg(serverError->status))
            evidence.said.message = fit(serverError->detail);
        findings.add(Code::NodeUnhealthy, {target.id}, evidence);
    }
}

static void rulePhase(const RuleInput &input, Findings &findings)
{
    for (const TargetInput &target : input.targets) {
        if (!speaks(target))
            continue;
        const HealthFact *health = healthOf(*target.facts);
        if (!health)
            continue;
        Evidence evidence;
        if (!health->message.isEmpty())
            evidence.said.message = fit(health->message);
        switch (health->phase) {
        case HealthFact::Phase::Serving:
            break;
        case HealthFact::Phase::Starting:
            findings.add(Code::NodeStarting, {target.id}, evidence);
            break;
        case HealthFact::Phase::Draining:
            if (!isStuckDraining(target, input.now)) // otherwise reported as unhealthy
                findings.add(Code::NodeDraining, {target.id}, evidence);
            break;
        case HealthFact::Phase::Maintenance:
            findings.add(Code::NodeMaintenance, {target.id}, evidence);
            break;
        }
    }
}

std::span<const Rule> healthRules()
{
    static constexpr Rule rules[] = {ruleComponents, ruleHangingComponent, ruleUnhealthy, rulePhase};
    return rules;
}

} // namespace rollcall
