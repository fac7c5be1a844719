// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "diagnosis/checks/Leads.h"
#include "cluster/Operations.h"
#include "cluster/ProductProfile.h"
#include "health/findings/load/Starvation.h"
#include "health/model/ConfigDifference.h"
#include "health/model/Entry.h"
#include "health/model/PartKind.h"
#include "health/wording/summary/PartStates.h"

using namespace Qt::StringLiterals;

namespace rollcall {

QStringList Leads::commandsFor(const TargetState &node) const
{
    if (node.settings.isPod())
        return process ? QStringList{u"events"_s} : QStringList();
    const bool isContainer = node.settings.install.kind == InstallSettings::Kind::Docker;
    const bool hasSettings = profileOf(node.settings.product).hasSettingsAudit;
    const bool hasFolder = files && hasSettings;
    QStringList names;
    if (process) {
        names << u"unit"_s << u"details"_s << u"listener"_s << u"memory-kills"_s;
        if (node.facts.reachability.failure != NetFailure::Refused)
            names << u"files"_s;
        else if (!isContainer && hasSettings)
            names << u"sockets"_s;
        if (hasSettings)
            names << u"hold"_s;
        const ProductProfile &profile = profileOf(node.settings.product);
        if (!isContainer)
            names << u"journal"_s;
        if (!node.settings.install.composeFiles.isEmpty())
            names << u"projects"_s;
        if (!isContainer && !profile.host.status.isEmpty())
            names << u"services"_s << u"data-disks"_s;
        if (Operations::ofService(node.settings.install).reading.contains(u"age."_s + profile.family))
            names << u"age"_s;
    }
    if (process || hasFolder)
        names << (isContainer && hasFolder ? u"container-disks"_s : u"disks"_s);
    if (hasFolder && !isContainer)
        names << u"mounts"_s << u"owner"_s;
    if (settings && hasSettings)
        names << u"variables"_s;
    if (limits)
        names << u"limits"_s;
    return names;
}

Leads leadsOf(const ClusterState &state, const Problem &problem)
{
    constexpr std::size_t MostNodes = 3;
    const Finding &cause = problem.cause();
    Traits traits = entryOf(cause.code).traits;
    for (const Finding &effect : problem.effects)
        traits |= entryOf(effect.code).traits;
    Leads leads;
    for (const TargetId id : problem.affected().empty() ? cause.targets : problem.affected()) {
        if (leads.nodes.size() < MostNodes && id.index() < state.targets.size() && state.file->isNode(id))
            leads.nodes.push_back(&state.target(id));
    }
    leads.limits = problem.find(Code::AnswerSlow) || cause.code == Code::ActivitySlow ||
                   cause.evidence->answer.kind == "timeout"_L1;
    if (isStarved(cause))
        return leads;
    const QString component = *cause.evidence->subject.component;
    const Family family = codeFamilies[std::size_t(cause.code)];
    const bool isOddMember =
        family == Family::Membership && !leads.nodes.empty() && !isUrlWell(leads.nodes.front()->facts);
    const bool isUnwell = traits.testFlag(Trait::OfProcess) || cause.code == Code::NodeUnhealthy || isOddMember;
    const bool cannotStart = cause.evidence->log->evidence->logged.known == "port"_L1 ||
                             problem.find(Code::LogPortTaken) || problem.find(Code::LogStartFailed);
    const bool answersOddly = problem.find(Code::AnswerUnexpected) || problem.find(Code::AnswerMalformed);
    const bool mayBeImpostor = answersOddly && component.isEmpty() && cause.code != Code::ErrorsHigh;
    leads.process = isUnwell || cannotStart || mayBeImpostor;
    leads.requests = traits.testFlag(Trait::OfRequests);
    // Without a part, all that the requests need are suspects.
    const QStringList checks = problem.part ? problem.part->checks : QStringList();
    const bool isUnclear = !problem.part && cause.evidence->answer.timeoutMs && !component.isEmpty();
    const bool mayWaitForDatabase = problem.part ? checks.contains(u"database") && family != Family::Database
                                                 : leads.requests && entryOf(cause.code).rank >= Rank::Requests;
    leads.database = isUnclear || traits.testFlag(Trait::OfDatabase) || mayWaitForDatabase;
    leads.files = (isUnclear || checks.contains(u"files") || problem.find(Code::LogDiskFull)) &&
                  std::ranges::none_of(partKinds(), [&state](const PartKind &driver) {
                      return driver.replaces == u"files" && !driver.settingsIn(settingsOf(state)).isEmpty();
                  });
    leads.settings = !differingKeys(cause).isEmpty();
    leads.membership = !leads.process &&
                       (family == Family::Membership || family == Family::Gossip || cause.code == Code::DeliveryFailed);
    leads.goroutines = hasTrait(cause.code, Trait::OfGoroutines);
    return leads;
}

QStringList differingKeys(const Finding &finding)
{
    if (finding.code == Code::ConfigMismatch)
        return tellingFirst(*finding.evidence->compared.keys);
    const QString setting = *finding.evidence->subject.setting;
    return finding.code == Code::SettingMismatch && setting.contains(u'.') ? QStringList{setting} : QStringList();
}

} // namespace rollcall
