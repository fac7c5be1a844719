// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "diagnosis/ProblemFaults.h"

#include <algorithm>
#include <set>

namespace rollcall {

std::vector<TargetFault> causesOf(const ClusterFile &file, const Problem &problem)
{
    // The sum of all requests rises with any fault, so the activities that fail tell more.
    const bool isSum = problem.cause().code == Code::ErrorsHigh && problem.find(Code::ActivityFailing);
    std::vector<TargetFault> faults;
    for (const Finding &each : isSum ? problem.effects : problem.roots) {
        if (!isSum || each.code == Code::ActivityFailing)
            std::ranges::move(faultsOf(file, each), std::back_inserter(faults));
    }
    return faults;
}

QSet<QString> kinOf(const std::vector<TargetFault> &faults)
{
    QSet<QString> kin;
    for (const TargetFault &each : faults)
        kin.insert(each.kin());
    return kin;
}

Finding leadOf(const Problem &problem)
{
    Finding lead = problem.cause();
    lead.severity = problem.severity;
    std::set<TargetId> targets;
    for (const Finding &root : problem.roots) {
        targets.insert(root.targets.begin(), root.targets.end());
        lead.since = std::min(lead.since, root.since);
    }
    if (lead.code == Code::ClusterSplit)
        lead.targets = problem.blamed;
    else if (lead.targets.size() == 1)
        lead.targets.assign(targets.begin(), targets.end());
    return lead;
}

} // namespace rollcall
