// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/model/Sources.h"
#include "cluster/RuleSettings.h"
#include "health/model/Databases.h"
#include "health/model/Entry.h"
#include "health/model/FileSettings.h"

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

QStringList sourceIf(bool isRead, const char *name)
{
    return isRead ? QStringList{QString::fromLatin1(name)} : QStringList();
}

/// The probes whose current fact fits.
template <class Value, class Fits>
QStringList sourcesIn(const std::map<QString, Known<Value>> &facts, Fits fits)
{
    QStringList probes;
    for (const auto &[probe, known] : facts) {
        if (known.isCurrent && fits(known.value))
            probes << probe;
    }
    return probes;
}

QStringList componentSources(const TargetFault &fault, const TargetFacts &facts)
{
    // No health check knows of a part that shows only in counters.
    const QString counted = fault.subject.section(u'=', 1);
    if (facts.parts.contains(counted) || fault.sources.contains(u"counters"))
        return sourceIf(current(facts.metrics) && (facts.parts[counted].workedAt || facts.parts[counted].failures > 0),
                        "counters");
    const HealthFact *plain = current(facts.health);
    const HealthFact *deep = current(facts.deepHealth);
    QStringList sources = sourceIf(deep || (plain && !plain->isOnlyAlive), "health");
    // Some probes list only failures, so one that has listed this one is asked for again.
    for (const auto &[probe, known] : facts.components) {
        const bool hasFailure = !std::ranges::all_of(known.value.components, &Component::ok);
        if (known.isCurrent && (hasFailure || sources.isEmpty() || fault.sources.contains(probe)))
            sources << probe;
    }
    // The plain check knows nothing of what the thorough one reported.
    return facts.deepHealth && !deep ? QStringList() : sources;
}

bool isComparison(Code code)
{
    return (familyOf(code) == Family::Consistency && code != Code::PluginFailed) ||
           familyOf(code) == Family::Membership || code == Code::GoroutinesAbovePeers || code == Code::ErrorsAbovePeers;
}

/// One bad answer in place of another is no recovery, and neither is a request that is no longer made.
QStringList answerSources(const TargetFault &fault, const TargetFacts &facts)
{
    const auto isGood = [&facts](const QString &probe) {
        const auto last = facts.outcomes.find(probe);
        return last != facts.outcomes.end() && (last->second.answered() || last->second.kind == Outcome::Kind::Absent);
    };
    return sourceIf(fault.probes.isEmpty() || std::ranges::any_of(fault.probes, isGood), "answer");
}

} // namespace

const Outcome *lastResultOf(const TargetFacts &facts, bool onlyContact)
{
    const Outcome *newest = nullptr;
    for (const auto &[probe, outcome] : facts.outcomes) {
        const auto spec = facts.specs.find(probe);
        if (spec != facts.specs.end() && spec->second->isPrimary && (outcome.isContact() || !onlyContact) &&
            (!newest || outcome.at > newest->at))
            newest = &outcome;
    }
    return newest;
}

QStringList evidenceFor(const TargetFault &fault, const TargetState &target, const QDateTime &utc)
{
    const TargetFacts &facts = target.facts;
    const ShownIn shownIn = entryOf(fault.code).shownIn;
    if (target.settings.isWorkload)
        return sourceIf(shownIn == ShownIn::Pods && current(facts.workload), "pods");
    if (!facts.reachability.isLive())
        return {};
    const MetricsFact *metrics = current(facts.metrics);
    if (familyOf(fault.code) == Family::Database && !target.settings.isDatabase)
        return sourceIf(metrics &&
                            (shownIn == ShownIn::Connections ? !metrics->pools.isEmpty() : !metrics->lags.isEmpty()),
                        "metrics");
    const MembershipFact *list = current(facts.membership);
    const bool listsOthers = list && list->members.size() > 1;
    const QString key = fault.probes.value(0);
    switch (shownIn) {
    case ShownIn::Answer: {
        const Outcome *last = lastResultOf(facts, true);
        return sourceIf(last && last->answered(), "answer");
    }
    case ShownIn::Probes:
        return answerSources(fault, facts);
    case ShownIn::Expectation:
        return sourcesIn(facts.expectations,
                         [&](const ExpectationFact &each) { return fault.probes.contains(each.name); });
    case ShownIn::WebSocket:
        return sourceIf(current(facts.websocket), "websocket");
    case ShownIn::ProxySettings:
        return facts.proxy.orEmpty().read;
    case ShownIn::Health:
        return sourceIf(newestHealth(facts), "health");
    case ShownIn::HealthAndMetrics:
        return sourceIf(newestHealth(facts), "health") + sourceIf(metrics, "metrics");
    case ShownIn::Components:
        return componentSources(fault, facts);
    case ShownIn::Members:
        return sourceIf(list, "members") + sourceIf(current(facts.gossipList), "gossip");
    case ShownIn::GossipPort:
        return sourceIf(current(facts.gossip), "gossip");
    case ShownIn::Version:
        return sourceIf(current(facts.identity), "version");
    case ShownIn::Hashes:
        return sourceIf(listsOthers, "members") + sourceIf(facts.settingsFile.orEmpty().isRead, "settings");
    case ShownIn::Schema:
        return sourceIf(listsOthers || current(facts.schema), "schema");
    case ShownIn::Plugins:
        return sourceIf(current(facts.plugins), "plugins");
    case ShownIn::Clock:
        return sourceIf(current(facts.clock), "clock");
    case ShownIn::Setting:
        return sourceIf(key.startsWith("licence"_L1) && current(facts.license), "licence") +
               sourceIf(key == "searchBackend"_L1 && newestHealth(facts), "health") +
               sourcesIn(facts.settings, [&key](const SettingsFact &each) { return each.values.contains(key); });
    case ShownIn::Settings:
        return sourceIf(current(facts.config), "settings");
    case ShownIn::Licence:
        return sourceIf(current(facts.license), "licence");
    case ShownIn::Metrics:
        return sourceIf(metrics, "metrics");
    case ShownIn::Canary:
        return sourceIf(current(facts.delivery), "canary");
    case ShownIn::Status:
        return sourceIf(statusOf(facts), "status");
    case ShownIn::Locks:
        return sourceIf(statusOf(facts, statusPart::Locks), "status");
    case ShownIn::Connections:
        return sourceIf(statusOf(facts, statusPart::Connections), "status");
    case ShownIn::Tables:
        return sourceIf(statusOf(facts, statusPart::Tables), "status");
    case ShownIn::Replication:
        return sourceIf(statusOf(facts, statusPart::Replication), "status");
    case ShownIn::Jobs:
        return sourcesIn(facts.jobs, [&fault](const JobFact &each) { return fault.probes.contains(each.type); });
    case ShownIn::Certificate:
        return sourceIf(facts.certificate || target.settings.url.scheme() == u"http", "certificate");
    case ShownIn::Pods:
        return sourceIf(!fault.target.isEmpty(), "answer");
    case ShownIn::Machine:
        return sourceIf(facts.machine.orEmpty().isDiskFollowed && facts.machine.orEmpty().isRecentAt(utc), "machine");
    case ShownIn::Log:
        return sourceIf(facts.logSurvey.orEmpty().status == LogFact::Status::Read, "log");
    case ShownIn::Unstated:
    case ShownIn::Itself:
    case ShownIn::Contact:
        break;
    }
    return sourceIf(true, "answer");
}

bool canBeCompared(const TargetFault &fault, const TargetState &target, const ClusterState &state)
{
    if (fault.code == Code::DatabaseReplicaLag && target.settings.isDatabase) {
        return std::ranges::any_of(state.targets, [](const TargetStatePtr &other) {
            const DatabaseFact *status = statusOf(other->facts);
            return status && !status->isReplica;
        });
    }
    if (!isComparison(fault.code))
        return true;
    const bool isOfOneVersion = fault.code == Code::ConfigMismatch || fault.code == Code::ConfigClientMismatch;
    int lead = 0;
    for (const TargetStatePtr &peer : state.targets) {
        if (!peer->settings.isNode() || peer->settings.product != target.settings.product ||
            peer->settings.role != target.settings.role)
            continue;
        const bool isUnread = evidenceFor(fault, *peer, state.utc).isEmpty();
        lead += isUnread || (isOfOneVersion && peer->version != target.version) ? -1 : 1;
    }
    return lead > 0;
}

Milliseconds warmUpTime(Code code, const ClusterFile &file)
{
    switch (entryOf(code).warmUp) {
    case WarmUp::Readings:
        return 20 * file.interval;
    case WarmUp::Lag:
        return file.rules->replicaLag + 2 * file.interval;
    case WarmUp::Restarts:
        return std::chrono::minutes(10);
    case WarmUp::Trend:
        return std::chrono::minutes(30);
    case WarmUp::Log:
        return file.rules->logInterval + std::chrono::minutes(15);
    case WarmUp::None:
        break;
    }
    return {};
}

} // namespace rollcall
