// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/wording/summary/Coverage.h"

#include "cluster/ExtraSettings.h"
#include "cluster/ProductProfile.h"
#include "cluster/Roles.h"
#include "health/model/Databases.h"
#include "health/model/LagUnits.h"
#include "health/wording/summary/Judgement.h"

#include <algorithm>
#include <array>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

using Needs = ProductProfile::Needs;

/// The probe that tells of one aspect of a product.
struct Source
{
    Aspect aspect;
    QString probe = {};
    Needs needs = Needs::Nothing;
};

/// Besides its health and its proxy, which every product has.
const std::vector<Source> &sourcesOf(const QString &product)
{
    static const auto products = [] {
        const std::map<QString, Aspect> aspects{{u"version"_s, Aspect::Version},
                                                {u"membership"_s, Aspect::Membership},
                                                {u"configuration"_s, Aspect::Configuration},
                                                {u"metrics"_s, Aspect::Metrics},
                                                {u"database"_s, Aspect::Database},
                                                {u"logs"_s, Aspect::Logs}};
        std::map<QString, std::vector<Source>> all;
        for (const ProductProfile &profile : productProfiles()) {
            for (const ProductProfile::AspectProbe &row : profile.coverage) {
                all[profile.name].push_back({aspects.at(row.aspect), row.probe, row.needs});
            }
        }
        return all;
    }();
    static const std::vector<Source> none;
    const auto found = products.find(product);
    return found == products.end() ? none : found->second;
}

bool isOnThisSide(NetFailure failure)
{
    return failure == NetFailure::BadRequest || failure == NetFailure::ProxyFailed;
}

Gap gapOf(const Outcome &outcome)
{
    switch (outcome.kind) {
    case Outcome::Kind::Answered: // but says nothing of this aspect
    case Outcome::Kind::Absent:
        return Gap::NotOffered;
    case Outcome::Kind::Rejected:
        return Gap::Rejected;
    case Outcome::Kind::Forbidden:
    case Outcome::Kind::NotAllowed:
        return Gap::Forbidden;
    case Outcome::Kind::Failed:
        return isOnThisSide(outcome.failure) ? Gap::NotSent : Gap::NoUsableAnswer;
    case Outcome::Kind::Malformed:
    case Outcome::Kind::Unexpected:
    case Outcome::Kind::TooLarge:
    case Outcome::Kind::RateLimited:
        break;
    }
    return Gap::NoUsableAnswer;
}

/// A target that is down has been checked, too.
std::optional<Gap> healthGap(const TargetState &target)
{
    const TargetFacts &facts = target.facts;
    if (facts.reachability.kind == Reachability::Kind::Unknown)
        return Gap::NotAskedYet;
    if (!facts.reachability.isLive() && isOnThisSide(facts.reachability.failure))
        return Gap::NotSent;
    if (facts.reachability.kind == Reachability::Kind::Doubtful)
        return Gap::NoUsableAnswer;
    // Much of what is asked of a proxy goes over WebSockets, which an HTTP proxy on this side may refuse.
    if (facts.reachability.isLive() && target.settings.isProxy &&
        std::ranges::any_of(facts.outcomes, [](const auto &entry) { return isOnThisSide(entry.second.failure); }))
        return Gap::NotSent;
    if (!facts.reachability.isLive() || target.settings.isProxy || newestHealth(facts) ||
        target.state == State::Critical)
        return std::nullopt;
    for (const auto &[probe, outcome] : facts.outcomes) {
        const auto spec = facts.specs.find(probe);
        if (spec != facts.specs.end() && spec->second->isPrimary && !outcome.answered())
            return gapOf(outcome);
    }
    return Gap::NoUsableAnswer;
}

bool isDatabaseKnown(const TargetState &node, const Source &source)
{
    const auto isDatabase = [](const Component &component) { return component.name == "database"_L1; };
    for (const HealthFact *health : {current(node.facts.deepHealth), current(node.facts.health)}) {
        if (health && std::ranges::any_of(health->components, isDatabase))
            return true;
    }
    const auto listed = node.facts.components.find(source.probe); // only failures are listed there
    return (listed != node.facts.components.end() && listed->second.isCurrent) ||
           std::ranges::any_of(node.findings, [](const Finding &finding) {
               return finding.code == Code::ComponentFailed && finding.evidence->subject.component == "database"_L1;
           });
}

bool isConfigurationKnown(const ClusterState &state, const TargetState &node, const Source &source)
{
    const MembershipFact *list = current(node.facts.membership);
    if (!list) {
        const auto settings = node.facts.settings.find(source.probe);
        return node.configHash || (settings != node.facts.settings.end() && settings->second.isCurrent);
    }
    // A single server has nothing to differ from.
    return node.configHash || state.file->nodes.size() == 1 ||
           std::ranges::count_if(list->members, [](const Member &row) { return !row.configHash.isEmpty(); }) > 1;
}

bool isKnown(const ClusterState &state, const TargetState &node, const Source &source)
{
    switch (source.aspect) {
    case Aspect::Version:
        return node.version.has_value();
    case Aspect::Membership:
        return node.sees.has_value();
    case Aspect::Configuration:
        return isConfigurationKnown(state, node, source);
    case Aspect::Metrics:
        return current(node.facts.metrics) && !node.facts.metrics->value.isProfile;
    case Aspect::Database:
        return isDatabaseKnown(node, source);
    case Aspect::Health:
    case Aspect::Proxy:
    case Aspect::Jobs:
    case Aspect::Logs:
    case Aspect::AccessLog:
        break;
    }
    return false;
}

bool lacksLagUnit(const ClusterState &state, const TargetState &node)
{
    const MetricsFact *metrics = current(node.facts.metrics);
    return metrics && std::ranges::any_of(metrics->lags, [&](const LagFigures &lag) {
               return lag.seconds && !lagUnitsOf(*state.file, node.facts).canJudge(lag);
           });
}

/// For a node that answers.
std::optional<Gap> gapOf(const ClusterState &state, const TargetState &node, const Source &source)
{
    if (source.aspect == Aspect::Database && lacksLagUnit(state, node))
        return Gap::NoLagUnit;
    if (isKnown(state, node, source))
        return std::nullopt;
    const TargetSettings &settings = node.settings;
    if (source.aspect == Aspect::Version && !servesUsers(settings))
        return Gap::NotOffered;
    if (source.needs == Needs::Token && !settings.token)
        return Gap::NoToken;
    if (!settings.login && (source.needs == Needs::Login || (source.needs == Needs::TokenOrLogin && !settings.token)))
        return Gap::NoLogin;
    if (std::ranges::any_of(node.facts.missingSecrets,
                            [&source](const MissingSecret &secret) { return secret.probes.contains(source.probe); }))
        return Gap::SecretWithheld;
    if (source.aspect == Aspect::Configuration && current(node.facts.membership))
        return Gap::NoMembers;
    if (const auto outcome = node.facts.outcomes.find(source.probe); outcome != node.facts.outcomes.end())
        return gapOf(outcome->second);
    if (source.aspect != Aspect::Metrics)
        return Gap::NotAskedYet;
    const std::optional<MetricsSettings> &own = state.file->nodes[node.id.index()].metrics;
    const std::optional<MetricsSettings> &written = own ? own : state.file->metrics;
    return written && !written->enabled ? Gap::SwitchedOff : Gap::NotAskedYet;
}

std::optional<Gap> logGap(const TargetFacts &facts)
{
    switch (facts.log.status) {
    case LogFact::Status::Read:
        return facts.logSurvey.orEmpty().hasMissed ? std::optional(Gap::LinesMissed) : std::nullopt;
    case LogFact::Status::NoAccess:
        return Gap::NoLogAccess;
    case LogFact::Status::Forbidden:
        return Gap::Forbidden;
    case LogFact::Status::Failed:
        return Gap::NoUsableAnswer;
    case LogFact::Status::Unread:
        break;
    }
    return Gap::OnDemand;
}

std::optional<Gap> serverGap(const ClusterState &state, const TargetState &server)
{
    const DatabaseFact *fact = current(server.facts.database);
    if (!fact)
        return server.state == State::Unknown && !healthGap(server) ? Gap::NotSent : healthGap(server);
    if (fact->access == DatabaseFact::Access::NoLogin)
        return server.settings.login ? Gap::SecretWithheld : Gap::NoDatabaseLogin;
    if (!fact->unread.isEmpty())
        return Gap::PartUnreadable;
    const auto mayBePrimary = [fact](const TargetStatePtr &other) {
        const DatabaseFact *status = statusOf(other->facts);
        return !status || (!status->isReplica && status->system == fact->system);
    };
    if (fact->access == DatabaseFact::Access::Read)
        return std::ranges::any_of(databasesOf(state), mayBePrimary) ? std::nullopt : std::optional(Gap::NoPrimary);
    return fact->access == DatabaseFact::Access::NoRights ? Gap::Forbidden : Gap::NoUsableAnswer;
}

QStringList unreadParts(const ClusterState &state)
{
    QStringList parts;
    for (const TargetStatePtr &server : databasesOf(state)) {
        if (const DatabaseFact *status = statusOf(server->facts))
            parts += status->unread;
    }
    parts.removeDuplicates();
    return parts;
}

/// The newest result for each type of job, from whichever node was asked.
std::map<QString, const Outcome *> jobOutcomes(const ClusterState &state)
{
    std::map<QString, const Outcome *> newest;
    for (const TargetStatePtr &node : state.targets) {
        const auto &outcomes = node->facts.outcomes;
        for (auto it = outcomes.lower_bound(u"jobs."_s); it != outcomes.end() && it->first.startsWith("jobs."_L1);
             ++it) {
            if (!newest.contains(it->first) || it->second.at > newest[it->first]->at)
                newest[it->first] = &it->second;
        }
    }
    return newest;
}

/// Adds up the nodes for one aspect.
struct Tally
{
    bool isOffered = false;
    bool isAnyChecked = false;
    std::optional<Gap> gap;
    std::vector<TargetId> nodes;
    QStringList jobTypes;

    void add(TargetId node, std::optional<Gap> its)
    {
        isOffered = true;
        isAnyChecked = isAnyChecked || !its;
        if (!its)
            return;
        // Unread parts are listed beside any other gap.
        gap = std::ranges::min(gap.value_or(*its), *its, {},
                               [](Gap each) { return std::pair(each == Gap::PartUnreadable, each); });
        nodes.push_back(node);
    }
};

} // namespace

std::vector<Coverage> coverageOf(const ClusterState &state)
{
    if (const Judgement *made = state.judgement.made.get(); made && made->coverage)
        return *made->coverage;
    std::array<Tally, static_cast<std::size_t>(Aspect::AccessLog) + 1> tallies;
    const auto of = [&tallies](Aspect aspect) -> Tally & { return tallies[static_cast<std::size_t>(aspect)]; };
    if (!state.file->hasProxy())
        of(Aspect::Proxy).add({}, Gap::NoPublicUrl);
    if (!state.file->hasProxy() && state.file->extras->accessLog.isNamed())
        of(Aspect::AccessLog).add({}, Gap::NoPublicUrl);
    for (const TargetStatePtr &target : state.targets) {
        if (target->settings.isWorkload) {
            if (state.file->nodes.empty())
                of(Aspect::Health).add({}, Gap::NotSent);
            continue;
        }
        if (target->settings.isDatabase) {
            of(Aspect::Database).add(target->id, serverGap(state, *target));
            continue;
        }
        of(target->settings.isProxy ? Aspect::Proxy : Aspect::Health)
            .add(target->id, state.isOffline ? Gap::NotSent : healthGap(*target));
        if (target->settings.isProxy) {
            if (const auto &reading = target->facts.accessLog)
                of(Aspect::AccessLog)
                    .add({}, reading->status == AccessFact::Status::Read ? std::nullopt
                                                                         : std::optional(Gap::AccessLogStatus));
            continue;
        }
        for (const Source &source : sourcesOf(target->settings.product)) {
            if (source.aspect == Aspect::Database && !servesUsers(target->settings))
                continue;
            of(source.aspect).isOffered = true;
            if (source.aspect == Aspect::Logs)
                of(source.aspect).add(target->id, logGap(target->facts));
            else if (target->facts.reachability.isLive())
                of(source.aspect).add(target->id, gapOf(state, *target, source));
        }
    }
    for (const auto &[probe, outcome] : jobOutcomes(state)) {
        if (outcome->kind == Outcome::Kind::Absent)
            continue;
        if (!outcome->answered())
            of(Aspect::Jobs).jobTypes.append(probe.section(u'.', 1));
        of(Aspect::Jobs).add({}, outcome->answered() ? std::nullopt : std::optional(gapOf(*outcome)));
    }
    of(Aspect::Jobs).nodes.clear();
    const Tally &health = of(Aspect::Health);
    const Gap unasked = health.isAnyChecked ? Gap::NoNodeAnswers : health.gap.value_or(Gap::NotAskedYet);
    std::vector<Coverage> coverage;
    for (std::size_t i = 0; i < tallies.size(); ++i) {
        Tally &tally = tallies[i];
        if (!tally.isOffered)
            continue;
        if (tally.isAnyChecked)
            coverage.push_back({static_cast<Aspect>(i), tally.gap, std::move(tally.nodes), tally.jobTypes});
        else
            coverage.push_back({static_cast<Aspect>(i), tally.gap.value_or(unasked)});
        if (tally.gap && coverage.back().aspect == Aspect::Database)
            coverage.back().parts = unreadParts(state);
    }
    return coverage;
}

} // namespace rollcall
