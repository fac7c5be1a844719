// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "incidents/Recovery.h"
#include "cluster/LastingAddress.h"
#include "cluster/RuleSettings.h"
#include "health/model/ActivityCauses.h"
#include "health/model/Databases.h"
#include "health/model/Entry.h"
#include "health/model/Sources.h"
#include "health/tracking/activities/ActivityLedger.h"
#include "health/wording/summary/Doubts.h"

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

/// A maintenance page, or another program on its port, does not bring a server back.
bool isAnsweredByStranger(const TargetFault &fault, const TargetFacts &facts)
{
    const Outcome *answer = lastResultOf(facts, true);
    const Outcome::Kind last = answer ? answer->kind : Outcome::Kind::Failed;
    return (familyOf(fault.code) == Family::Nodes || entryOf(fault.code).scope == Scope::Proxy) &&
           facts.reachability.isLive() &&
           (last == Outcome::Kind::Unexpected || last == Outcome::Kind::Malformed || last == Outcome::Kind::Absent);
}

} // namespace

Recovery::Recovery(const ClusterState &state) : m_state(state)
{
    for (const TargetStatePtr &target : state.targets)
        m_byName.insert(target->settings.name, target.get());
    const auto index = [this](const std::vector<Finding> &findings) {
        for (const Finding &finding : findings) {
            // Turning a fault into a note does not mend it.
            const bool isNote = finding.severity == Severity::Info && !finding.isPlanned &&
                                entryOf(finding.code).stageOf != StageOf::Versions;
            for (const TargetFault &fault : faultsOf(*m_state.file, finding)) {
                Proof &proof = m_present[fault.kin()];
                proof = std::max(proof, isNote ? Proof::Unseen : Proof::Faulty);
            }
        }
    };
    index(state.findings);
    if (state.confirmed)
        index(state.confirmed->findings);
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
    QStringList sources = target ? evidenceFor(fault, *target, m_state.utc) : QStringList();
    const bool hasAccessLog = m_state.activities && m_state.activities->log;
    if (sources.isEmpty() && isOfActivity(fault.code) && hasAccessLog)
        sources << u"metrics"_s; // the access log stands in for them
    const bool hasCanary =
        target && target->facts.reachability.isLive() && target->facts.expectations.contains(CanaryPost);
    if (sources.isEmpty() && fault.code == Code::ActivitySlow && hasCanary)
        sources << CanaryPost;
    if (const auto present = m_present.find(fault.kin()); present != m_present.end()) {
        fault.sources += sources;
        fault.sources.removeDuplicates();
        return *present;
    }
    if (entryOf(fault.code).shownIn == ShownIn::Itself)
        return Proof::Well;
    if (fault.target.isEmpty()) {
        const auto shows = [&](const TargetStatePtr &each) {
            return !evidenceFor(fault, *each, m_state.utc).isEmpty();
        };
        return !sources.isEmpty() || std::ranges::any_of(m_state.targets, shows) ? Proof::Well : Proof::Unseen;
    }
    if (!target)
        return m_state.file->kubernetes && fault.address.isEmpty() ? ofReplacedPod() : Proof::Removed;
    if (isAnsweredByStranger(fault, target->facts))
        return Proof::Faulty;
    const bool isRead = !sources.isEmpty() && std::ranges::all_of(fault.sources, [&sources](const QString &source) {
        return sources.contains(source);
    });
    return isRead && canBeCompared(fault, *target, m_state) ? Proof::Well : Proof::Unseen;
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

} // namespace rollcall
