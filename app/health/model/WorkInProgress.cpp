// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/model/WorkInProgress.h"

#include <QSet>
#include <algorithm>

namespace rollcall {

std::vector<TargetId> nodesInForce(const std::vector<PlannedWork::Work> &works, const ClusterFile &file,
                                   const QDateTime &utc)
{
    QSet<QString> names;
    for (const PlannedWork::Work &work : works) {
        if (utc < work.until)
            names.insert(work.node);
    }
    std::vector<TargetId> nodes;
    for (TargetId id{0}; !names.isEmpty() && id.value < file.targetCount(); ++id.value) {
        if (!file.isProxy(id) && names.contains(file.targetName(id)))
            nodes.push_back(id);
    }
    return nodes;
}

WorkInProgress WorkInProgress::of(const ClusterState &state)
{
    WorkInProgress work;
    if (state.plannedWork.isEmpty())
        return work;
    for (const Finding &finding : state.confirmedFindings()) {
        work.isMixed = work.isMixed || finding.code == Code::UpgradeMixedVersions;
        if (finding.isPlanned && (finding.code == Code::NodeUnreachable || finding.code == Code::DatabaseUnreachable))
            work.stopped.insert(work.stopped.end(), finding.targets.begin(), finding.targets.end());
    }
    std::ranges::sort(work.stopped);
    std::vector<TargetId> all;
    std::ranges::set_union(nodesInForce(state.plannedWork.works, *state.file, state.utc),
                           nodesInForce(state.plannedWork.drains, *state.file, state.utc), std::back_inserter(all));
    std::ranges::set_difference(all, work.stopped, std::back_inserter(work.running));
    return work;
}

bool isOnlyPlanned(const ClusterState &state)
{
    return state.confirmedState() == State::Ok && !state.isOffline && !WorkInProgress::of(state).isEmpty();
}

bool isOnlyPlanned(const ClusterState &state, const TargetState &target)
{
    const PlannedWork &planned = state.plannedWork;
    if (planned.isEmpty() || state.isOffline ||
        std::ranges::any_of(target.findings, [](const Finding &finding) { return finding.severity != Severity::Info; }))
        return false;
    if (target.settings.isProxy)
        return target.state != State::Ok && std::ranges::any_of(target.findings, &Finding::isPlanned);
    const auto isOfTarget = [&](const PlannedWork::Work &work) {
        return work.node == target.settings.name && state.utc < work.until;
    };
    return std::ranges::any_of(planned.works, isOfTarget) || std::ranges::any_of(planned.drains, isOfTarget);
}

} // namespace rollcall
