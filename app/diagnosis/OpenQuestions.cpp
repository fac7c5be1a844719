// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "diagnosis/OpenQuestions.h"
#include "diagnosis/Blame.h"
#include "health/activities/ActivityLedger.h"
#include <algorithm>
#include <set>

using namespace Qt::StringLiterals;

namespace rollcall {

bool isListLate(const TargetStatePtr &target)
{
    const TargetFacts &facts = target->facts;
    if (!facts.reachability.isLive() || !facts.membership)
        return false;
    const auto outcome = facts.outcomes.find(facts.membership->probe);
    return outcome != facts.outcomes.end() && !outcome->second.answered();
}

bool isAskedAgain(const TargetState &target)
{
    const Reachability &reachability = target.facts.reachability;
    return reachability.kind == Reachability::Kind::Doubtful ||
           (reachability.kind == Reachability::Kind::Unknown && reachability.lastContactUtc.isValid());
}

TimePoint lastRun(const TargetState &target, bool ProbeInfo::*mark)
{
    TimePoint last = TimePoint::min();
    for (const auto &[probe, outcome] : target.facts.outcomes) {
        const auto spec = target.facts.specs.find(probe);
        if (spec != target.facts.specs.end() && (*spec->second).*mark)
            last = std::max(last, outcome.at);
    }
    return last;
}

TimePoint reportedAt(const TargetState &target)
{
    const TimePoint thorough = lastRun(target, &ProbeInfo::isThorough);
    return thorough == TimePoint::min() ? lastRun(target, &ProbeInfo::isPrimary) : thorough;
}

bool isRetried(const TargetState &target)
{
    return std::any_of(target.facts.failedRuns.begin(), target.facts.failedRuns.end(), [&](const auto &entry) {
        const auto spec = target.facts.specs.find(entry.first);
        return !entry.second.isSure && spec != target.facts.specs.end() && spec->second->isThorough;
    });
}

double countedFailures(const ClusterState &state)
{
    double failed = 0;
    for (std::size_t i = 0; state.activities && i < state.activities->ways.size(); ++i)
        failed += state.activities->ways[i].total.failed();
    return failed;
}

bool doHashesDiffer(const ClusterState &state, const Finding &mismatch)
{
    std::set<QString> hashes;
    for (const QStringList &group : *mismatch.evidence->compared.hashes) {
        for (const TargetId id : targetsNamed(*state.file, group)) {
            if (const TargetState &node = state.target(id); node.facts.reachability.isLive() && node.configHash)
                hashes.insert(*node.configHash);
        }
    }
    return hashes.size() > 1;
}

} // namespace rollcall
