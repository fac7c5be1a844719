// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "history/incidents/Recovery.h"
#include "cluster/RuleSettings.h"
#include "health/catalogue/Entry.h"
#include "health/state/Databases.h"
#include "history/incidents/RecoveryEvidence.h"

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

/// One fault passes from one code of a row to another without being over.
constexpr Codes FaultStages[] = {
    {Code::NodeUnreachable, Code::NodeStarting, Code::NodeUnhealthy, Code::NodeRestarting, Code::PodFailing},
    {Code::ProxyUnreachable, Code::ProxyError},
    {Code::GossipSuspect, Code::GossipDead, Code::NodeMissingFromCluster, Code::ClusterAlone},
    {Code::GoroutinesRising, Code::GoroutinesAbovePeers, Code::GoroutinesWaiting, Code::NodeGoroutinesOverThreshold},
    {Code::VersionMismatch, Code::UpgradeMixedVersions},
    {Code::DatabaseReplicaLag, Code::DatabaseReplicaDisconnected},
    {Code::ActivityFailing, Code::ActivitySlow},
    {Code::DeliveryFailed, Code::DeliverySlow},
    {Code::JobFailed, Code::JobStuck},
};

bool isComparison(Code code)
{
    return (familyOf(code) == Family::Consistency && code != Code::PluginFailed) ||
           familyOf(code) == Family::Membership || code == Code::GoroutinesAbovePeers || code == Code::ErrorsAbovePeers;
}

/// A maintenance page, or another program on its port, does not bring a server back.
bool isAnsweredByStranger(const TargetFault &fault, const TargetFacts &facts)
{
    const Outcome::Kind last = lastAnswerOf(facts);
    return (familyOf(fault.code) == Family::Nodes || entryOf(fault.code).scope == Scope::Proxy) &&
           facts.reachability.isLive() &&
           (last == Outcome::Kind::Unexpected || last == Outcome::Kind::Malformed || last == Outcome::Kind::Absent);
}

QString lastingAddressOf(const TargetSettings &target)
{
    if (target.isPod()) // another pod may get its address
        return {};
    return target.url.toString(QUrl::RemoveUserInfo | QUrl::RemoveQuery) + target.connectTo;
}

} // namespace

QString TargetFault::key() const
{
    return codeName(code) + u'\n' + target + u'\n' + subject;
}

QString TargetFault::kin() const
{
    const QString owner = isShared(code) || entryOf(code).scope == Scope::Pair ? QString() : target;
    for (const Codes &stages : FaultStages) {
        if (stages.contains(code))
            return QString::number(&stages - FaultStages) + u'\n' + (owner.isEmpty() ? subject : owner);
    }
    return codeName(code) + u'\n' + owner + u'\n' + subject;
}

std::vector<TargetFault> faultsOf(Code code, const QStringList &targets, const QJsonObject &evidence)
{
    TargetFault fault{.code = code, .subject = entryOf(code).scope == Scope::Pair ? QString() : subjectOf(evidence)};
    for (const QLatin1StringView key : {"probes"_L1, "probe"_L1, "setting"_L1, "name"_L1})
        fault.probes += evidence[key].toVariant().toStringList();
    std::vector<TargetFault> faults;
    for (const QString &target : targets.isEmpty() || code == Code::SelfOffline ? QStringList{QString()} : targets)
        faults.emplace_back(fault).target = target;
    return faults;
}

std::vector<TargetFault> faultsOf(const ClusterFile &file, const Finding &finding)
{
    QStringList names;
    for (const TargetId id : finding.targets)
        names << file.targetName(id);
    return faultsOf(finding.code, names, finding.evidence);
}

Recovery::Recovery(const ClusterState &state) : m_state(state)
{
    for (const TargetStatePtr &target : state.targets)
        m_byName.insert(target->settings.name, target.get());
    const auto index = [this](const ClusterState &some) {
        for (const Finding &finding : some.findings) {
            // Turning a fault into a note does not mend it.
            const bool isNote =
                finding.severity == Severity::Info && !finding.isPlanned && finding.code != Code::UpgradeMixedVersions;
            for (const TargetFault &fault : faultsOf(*some.file, finding)) {
                Proof &proof = m_present[fault.kin()];
                proof = std::max(proof, isNote ? Proof::Unseen : Proof::Faulty);
                if (!some.stable && finding.severity != Severity::Info)
                    m_shown.insert(fault.key());
            }
        }
    };
    index(state);
    if (state.stable)
        index(*state.stable);
}

const TargetState *Recovery::targetOf(const TargetFault &fault) const
{
    const TargetState *named = m_byName.value(fault.target);
    if (fault.address.isEmpty() || (named && lastingAddressOf(named->settings) == fault.address))
        return named;
    const auto moved = std::ranges::find(m_state.targets, fault.address,
                                         [](const TargetStatePtr &each) { return lastingAddressOf(each->settings); });
    return moved == m_state.targets.end() ? named : moved->get();
}

/// A difference also vanishes when there is nothing left to differ from.
bool Recovery::hasPeers(const TargetFault &fault, const TargetState *target) const
{
    if (fault.code == Code::DatabaseReplicaLag && target && target->settings.isDatabase) {
        return std::ranges::any_of(m_state.targets, [](const TargetStatePtr &other) {
            const DatabaseFact *status = statusOf(other->facts);
            return status && !status->isReplica;
        });
    }
    if (!isComparison(fault.code) || !target)
        return true;
    const bool isOfOneVersion = fault.code == Code::ConfigMismatch || fault.code == Code::ConfigClientMismatch;
    int lead = 0;
    for (const TargetStatePtr &peer : m_state.targets) {
        if (peer->settings.isNode() && peer->settings.product == target->settings.product &&
            peer->settings.role == target->settings.role)
            lead +=
                evidenceFor(fault, *peer).isEmpty() || (isOfOneVersion && peer->version != target->version) ? -1 : 1;
    }
    return lead > 0;
}

/// A pod is mended by another one taking its place.
Recovery::Proof Recovery::ofReplacedPod() const
{
    const auto isRead = [](const TargetStatePtr &each) { return current(each->facts.workload) != nullptr; };
    if (std::ranges::none_of(m_state.targets, isRead) ||
        std::ranges::count(m_state.findings, Code::KubernetesAccess, &Finding::code) > 0)
        return Proof::Unseen;
    const auto isOfPods = [](const Finding &each) { return familyOf(each.code) == Family::Pods; };
    const auto isSilent = [](const TargetStatePtr &each) {
        return each->settings.isPod() && !each->facts.reachability.isLive();
    };
    if (std::ranges::any_of(m_state.findings, isOfPods) || std::ranges::any_of(m_state.targets, isSilent))
        return Proof::Faulty;
    return m_state.file->nodes.empty() ? Proof::Removed : Proof::Well;
}

Recovery::Proof Recovery::check(TargetFault &fault) const
{
    const TargetState *target = targetOf(fault);
    if (target) {
        fault.target = target->settings.name;
        fault.address = lastingAddressOf(target->settings);
    }
    const QStringList sources = target ? evidenceFor(fault, *target) : QStringList();
    if (const auto present = m_present.find(fault.kin()); present != m_present.end()) {
        fault.sources += sources;
        fault.sources.removeDuplicates();
        return *present;
    }
    if (entryOf(fault.code).scope == Scope::Computer || fault.code == Code::UpgradeHeld)
        return Proof::Well;
    if (fault.target.isEmpty()) {
        const auto shows = [&fault](const TargetStatePtr &each) { return !evidenceFor(fault, *each).isEmpty(); };
        return std::ranges::any_of(m_state.targets, shows) ? Proof::Well : Proof::Unseen;
    }
    if (!target)
        return m_state.file->kubernetes && fault.address.isEmpty() ? ofReplacedPod() : Proof::Removed;
    if (isAnsweredByStranger(fault, target->facts))
        return Proof::Faulty;
    const bool isRead = !sources.isEmpty() && std::ranges::all_of(fault.sources, [&sources](const QString &source) {
        return sources.contains(source);
    });
    return isRead && hasPeers(fault, target) ? Proof::Well : Proof::Unseen;
}

bool Recovery::hasEnded(const Incident &incident) const
{
    std::vector<TargetFault> faults = faultsOf(incident.code, incident.targets, incident.evidence);
    return std::ranges::all_of(faults, [this](TargetFault &fault) {
        return check(fault) == Proof::Well || m_present.value(fault.kin()) == Proof::Faulty;
    });
}

QString Recovery::obstacleTo(const TargetFault &fault) const
{
    const TargetState *target = targetOf(fault);
    if (m_present.contains(fault.kin()))
        return u"It now counts only as a note"_s;
    if (!target && !fault.target.isEmpty())
        return u"%1 is no longer watched"_s.arg(fault.target);
    if (target && !target->facts.reachability.isLive())
        return u"%1 does not answer"_s.arg(fault.target);
    return u"Rollcall can no longer read what showed it"_s;
}

Milliseconds Recovery::warmUpOf(Code code, const ClusterFile &file)
{
    switch (code) {
    case Code::GoroutinesRising:
        return std::chrono::minutes(30);
    case Code::NodeRestarting:
        return std::chrono::minutes(10);
    case Code::ProxyNodeNotReached:
    case Code::ProxyStranger:
    case Code::ActivityFailing:
    case Code::ActivitySlow:
    case Code::ErrorsHigh:
    case Code::ErrorsAbovePeers:
    case Code::GoroutinesWaiting:
        return 20 * file.interval;
    case Code::DatabaseReplicaLag:
    case Code::DatabaseBlocked:
        return file.rules->replicaLag + 2 * file.interval;
    default:
        return familyOf(code) == Family::Logs ? file.rules->logInterval + std::chrono::minutes(15) : Milliseconds();
    }
}

} // namespace rollcall
