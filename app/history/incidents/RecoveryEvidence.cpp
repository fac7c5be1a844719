// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "history/incidents/RecoveryEvidence.h"
#include "health/state/Databases.h"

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

QStringList databaseSources(Code code, const TargetState &target)
{
    const TargetFacts &facts = target.facts;
    if (!target.settings.isDatabase) {
        const MetricsFact *metrics = current(facts.metrics);
        return sourceIf(metrics &&
                            (code == Code::DatabaseConnections ? !metrics->pools.isEmpty() : !metrics->lags.isEmpty()),
                        "metrics");
    }
    switch (code) {
    case Code::DatabaseUnreachable:
        return sourceIf(true, "answer");
    case Code::DatabaseBlocked:
        return sourceIf(statusOf(facts, statusPart::Locks), "status");
    case Code::DatabaseConnections:
        return sourceIf(statusOf(facts, statusPart::Connections), "status");
    case Code::DatabaseInvalidIndex:
    case Code::DatabaseWraparound:
        return sourceIf(statusOf(facts, statusPart::Tables), "status");
    case Code::DatabaseReplicaLag:
    case Code::DatabaseReplicaDisconnected:
    case Code::DatabaseSlot:
        return sourceIf(statusOf(facts, statusPart::Replication), "status");
    default:
        return sourceIf(statusOf(facts), "status");
    }
}

QStringList consistencySources(const TargetFault &fault, const TargetFacts &facts)
{
    const MembershipFact *list = current(facts.membership);
    const bool listsOthers = list && list->members.size() > 1;
    switch (fault.code) {
    case Code::ConfigMismatch:
        return sourceIf(listsOthers, "members");
    case Code::SchemaMismatch:
        return sourceIf(listsOthers || current(facts.schema), "schema");
    case Code::PluginMismatch:
    case Code::PluginFailed:
        return sourceIf(current(facts.plugins), "plugins");
    case Code::ClockSkew:
        return sourceIf(current(facts.clock), "clock");
    case Code::SettingMismatch: {
        const QString key = fault.probes.value(0);
        return sourceIf(key.startsWith("licence"_L1) && current(facts.license), "licence") +
               sourceIf(key == "searchBackend"_L1 && newestHealth(facts), "health") +
               sourcesIn(facts.settings, [&key](const SettingsFact &each) { return each.values.contains(key); });
    }
    default:
        return sourceIf(current(facts.identity), "version");
    }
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

Outcome::Kind lastAnswerOf(const TargetFacts &facts)
{
    const Outcome *newest = nullptr;
    for (const auto &[probe, outcome] : facts.outcomes) {
        const auto spec = facts.specs.find(probe);
        if (spec != facts.specs.end() && spec->second->isPrimary && outcome.isContact() &&
            (!newest || outcome.at > newest->at))
            newest = &outcome;
    }
    return newest ? newest->kind : Outcome::Kind::Failed;
}

QStringList evidenceFor(const TargetFault &fault, const TargetState &target)
{
    const TargetFacts &facts = target.facts;
    if (target.settings.isWorkload)
        return sourceIf(familyOf(fault.code) == Family::Pods && current(facts.workload), "pods");
    if (!facts.reachability.isLive())
        return {};
    switch (fault.code) {
    case Code::ProbeFailed:
        return sourcesIn(facts.expectations,
                         [&](const ExpectationFact &each) { return fault.probes.contains(each.name); });
    case Code::NodeWebsocketRefused:
    case Code::ProxyWebsocketRefused:
    case Code::ProxyOriginRefused:
        return sourceIf(current(facts.websocket), "websocket");
    case Code::ProxyMisconfigured:
        return facts.inspected[u"proxy"][u"read"].toVariant().toStringList();
    case Code::NodeUnhealthy:
        return sourceIf(newestHealth(facts), "health");
    case Code::NodeGoroutinesOverThreshold:
    case Code::SearchFallback:
        return sourceIf(newestHealth(facts), "health") + sourceIf(current(facts.metrics), "metrics");
    case Code::GossipUnreachable:
        return sourceIf(current(facts.gossip), "gossip");
    case Code::LicenseExpires:
        return sourceIf(current(facts.license), "licence");
    default:
        break;
    }
    switch (familyOf(fault.code)) {
    case Family::Components:
        return componentSources(fault, facts);
    case Family::Membership:
    case Family::Gossip:
        return sourceIf(current(facts.membership), "members") + sourceIf(current(facts.gossipList), "gossip");
    case Family::Consistency:
        return consistencySources(fault, facts);
    case Family::Access:
    case Family::Answers:
        return answerSources(fault, facts);
    case Family::Load:
        return sourceIf(current(facts.metrics), "metrics");
    case Family::Delivery:
        return sourceIf(current(facts.delivery), "canary");
    case Family::Database:
        return databaseSources(fault.code, target);
    case Family::Jobs:
        return sourcesIn(facts.jobs, [&fault](const JobFact &each) { return fault.probes.contains(each.type); });
    case Family::Certificates:
        return sourceIf(facts.certificate != nullptr, "certificate");
    case Family::Pods:
        return sourceIf(!fault.target.isEmpty(), "answer");
    case Family::Nodes:
    case Family::Proxy:
        return sourceIf(lastAnswerOf(facts) == Outcome::Kind::Answered, "answer");
    case Family::Settings:
        return sourceIf(current(facts.config), "settings");
    case Family::Logs:
        return sourceIf(facts.inspected[u"logs"][u"status"] == int(LogFact::Status::Read), "log");
    case Family::Computer:
        break;
    }
    return sourceIf(true, "answer");
}

} // namespace rollcall
