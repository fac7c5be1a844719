// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/Edition.h"
#include "cluster/Roles.h"
#include "cluster/RuleSettings.h"
#include "health/findings/Rules.h"
#include "health/model/PlannedWork.h"
#include "health/model/WorkInProgress.h"

#include <QVersionNumber>
#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

bool isWithin(const std::vector<TargetId> &targets, const std::vector<TargetId> &expected)
{
    return !targets.empty() && std::all_of(targets.begin(), targets.end(), [&expected](TargetId id) {
        return std::find(expected.begin(), expected.end(), id) != expected.end();
    });
}

/// Whether the nodes run only the two versions of the upgrade.
bool isOfUpgrade(const Finding &finding, const PlannedWork::Upgrade &upgrade)
{
    const QStringList versions = finding.evidence->compared.versions->keys();
    return std::all_of(versions.begin(), versions.end(), [&upgrade](const QString &version) {
        const QString bare = withoutEdition(version);
        return bare == withoutEdition(fit(upgrade.from)) || bare == withoutEdition(fit(upgrade.to));
    });
}

void expect(Finding &finding)
{
    finding.severity = Severity::Info;
    finding.isPlanned = true;
}

/// Whether the finding says that its node is not up.
bool isOfFailedStart(const Finding &finding)
{
    const Family family = codeFamilies[static_cast<std::size_t>(finding.code)];
    return finding.severity >= Severity::Warning && finding.evidence->subject.component != "migrations"_L1 &&
           (family == Family::Nodes || family == Family::Components);
}

std::vector<TargetId> overdueNodes(std::vector<PlannedWork::Work> works, const ClusterFile &file, const QDateTime &utc)
{
    std::erase_if(works, [&utc](const PlannedWork::Work &work) { return !work.dueAt.isValid() || utc < work.dueAt; });
    return nodesInForce(works, file, utc);
}

/// Whether the node already failed to start in the procedure that is being rolled back.
bool wasOverdueBefore(const PlannedWork &planned, const ClusterFile &file, TargetId node)
{
    const auto work = std::ranges::find(planned.works, file.targetName(node), &PlannedWork::Work::node);
    return planned.isRollback && work->dueAt.msecsTo(work->until) >= file.rules->upgradeLimit.count();
}

/// Whether it is normal while pods join and leave.
bool followsPods(Code code)
{
    static constexpr Code Usual[] = {Code::VersionMismatch,    Code::SchemaMismatch,         Code::PluginMismatch,
                                     Code::ConfigMismatch,     Code::ConfigClientMismatch,   Code::SettingMismatch,
                                     Code::NodeUnexpected,     Code::NodeMissingFromCluster, Code::NodeUnasked,
                                     Code::ClusterSplit,       Code::ClusterAlone,           Code::ProxyStranger,
                                     Code::ProxyNodeNotReached};
    return std::ranges::count(Usual, code) > 0;
}

void expectOfRollout(Finding &finding)
{
    expect(finding);
    const QStringList versions = finding.evidence->compared.versions->keys();
    if (finding.code != Code::VersionMismatch || versions.size() != 2)
        return;
    const auto [from, to] = std::ranges::minmax(versions, std::less{},
                                                [](const QString &text) { return QVersionNumber::fromString(text); });
    finding.code = Code::UpgradeMixedVersions;
    finding.evidence.edit().subject.from = from;
    finding.evidence.edit().subject.to = to;
}

} // namespace

void applyPlannedWork(const PlannedWork &expectations, const ClusterFile &file, const QDateTime &utc,
                      std::vector<ProposedFinding> &findings)
{
    if (expectations.isEmpty())
        return;
    std::vector<TargetId> worked = nodesInForce(expectations.works, file, utc);
    std::vector<TargetId> drained = nodesInForce(expectations.drains, file, utc);
    const bool arePodsChanging = file.kubernetes && std::ranges::any_of(expectations.works, [&utc](const auto &work) {
                                     return utc < work.until;
                                 });
    if (std::ranges::count(worked, file.workloadId()) > 0) {
        for (TargetId id{0}; file.isNode(id); ++id.value) {
            if (file.isPod(id) && std::ranges::count(worked, id) == 0)
                worked.push_back(id);
        }
    }
    const auto hasAllNodes = [&file](const std::vector<TargetId> &ids) {
        return std::cmp_equal(std::ranges::count_if(ids, [&file](TargetId id) { return countsForUsers(file, id); }),
                              servingNodeCount(file));
    };
    const auto isOnProxy = [&](const PlannedWork::Work &work) {
        return utc < work.until && work.node == file.targetName(file.proxyId());
    };
    if (!expectations.isRolling && file.hasProxy() &&
        (hasAllNodes(worked) || hasAllNodes(drained) || std::ranges::any_of(expectations.works, isOnProxy)))
        worked.push_back(file.proxyId()); // during planned downtime it is stopped, or has no node to lead to
    if (!drained.empty() && file.hasProxy())
        drained.push_back(file.proxyId()); // the finding names the proxy, too
    const std::vector<TargetId> overdue = overdueNodes(expectations.works, file, utc);
    const auto &upgrade = expectations.upgrade;
    const bool isUpgrading = upgrade && utc < upgrade->since.addMSecs(file.rules->upgradeLimit.count());
    const bool isReconfiguring = expectations.reconfiguringUntil.isValid() && utc < expectations.reconfiguringUntil;
    for (ProposedFinding &each : findings) {
        Finding &finding = each.finding;
        if (finding.severity == Severity::Unknown)
            continue; // trouble on this computer is no part of the work
        if (finding.code == Code::DatabaseTwoPrimaries || finding.code == Code::PodFailing ||
            finding.code == Code::RolloutStuck)
            continue;
        const bool followsVersion = finding.code == Code::SchemaMismatch || finding.code == Code::PluginMismatch ||
                                    (finding.code == Code::ConfigMismatch && finding.evidence->file) ||
                                    finding.evidence->subject.setting == "revision"_L1 ||
                                    finding.evidence->subject.component == "migrations"_L1;
        const bool followsSettings = finding.code == Code::ConfigMismatch ||
                                     finding.code == Code::ConfigClientMismatch ||
                                     finding.code == Code::SettingMismatch;
        if (isUpgrading && finding.code == Code::VersionMismatch && isOfUpgrade(finding, *upgrade)) {
            finding.code = Code::UpgradeMixedVersions;
            finding.evidence.edit().subject.from = fit(upgrade->from);
            finding.evidence.edit().subject.to = fit(upgrade->to);
            if (expectations.isRollback)
                finding.evidence.edit().details.set({"rollback", true});
            expect(finding);
        } else if (isOfFailedStart(finding) && isWithin(finding.targets, overdue)) {
            finding.severity = Severity::Warning;
            if (!wasOverdueBefore(expectations, file, finding.targets.front()))
                finding.evidence.edit().work.isStalled = true;
        } else if (arePodsChanging && followsPods(finding.code) && !each.outlastsChurn) {
            expectOfRollout(finding);
        } else if ((isUpgrading && followsVersion) || (isReconfiguring && followsSettings) ||
                   isWithin(finding.targets, worked) ||
                   (finding.code == Code::ProxyNodeNotReached && isWithin(finding.targets, drained))) {
            expect(finding);
        }
    }
}

} // namespace rollcall
