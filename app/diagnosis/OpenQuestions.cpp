// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "diagnosis/OpenQuestions.h"
#include "diagnosis/Blame.h"
#include "diagnosis/Causes.h"
#include "health/model/Entry.h"
#include "health/tracking/activities/ActivityLedger.h"
#include <algorithm>
#include <set>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

/// Whether its thorough health check has failed once, and is being repeated.
bool isRetried(const TargetStatePtr &target)
{
    const TargetFacts &facts = target->facts;
    return facts.reachability.isLive() && std::ranges::any_of(facts.failedRuns, [&facts](const auto &entry) {
               const auto spec = facts.specs.find(entry.first);
               return !entry.second.isSure && spec != facts.specs.end() && spec->second->isThorough;
           });
}

} // namespace

OpenQuestions::OpenQuestions(const ClusterState &state, bool areListsOpen)
    : m_state(state), m_areListsOpen(areListsOpen)
{
    for (const TargetStatePtr &target : state.targets) {
        if (isAskedAgain(*target))
            m_asked.insert(m_asked.end(), target->id);
    }
}

bool OpenQuestions::concernTargetOf(const Finding &finding) const
{
    if (isShared(finding.code))
        return isAnyAskedAgain();
    return std::ranges::any_of(finding.targets, [this](TargetId id) { return m_asked.contains(id); });
}

bool OpenQuestions::isAnyPeerAwaited(const Finding &finding, TimePoint since) const
{
    const QString &product = m_state.target(finding.targets.front()).settings.product;
    return std::ranges::any_of(m_state.targets, [&](const TargetStatePtr &target) {
        const bool isPeer = target->settings.isNode() && target->settings.product == product &&
                            !std::ranges::contains(finding.targets, target->id);
        return isPeer && target->facts.reachability.isLive() && reportedAt(*target) < since;
    });
}

bool OpenQuestions::concern(const Finding &finding, TimePoint since) const
{
    const Entry &entry = entryOf(finding.code);
    if (entry.rank == Rank::Computer || entry.wait == Wait::Nothing)
        return false;
    if (entry.wait == Wait::Outages || entry.scope == Scope::Proxy ? isAnyAskedAgain() : concernTargetOf(finding))
        return true;
    if (m_areListsOpen && mayExplain(Code::ClusterSplit, finding.code))
        return true;
    if (mayExplain(Code::ComponentFailed, finding.code) && std::ranges::any_of(m_state.targets, isRetried))
        return true;
    if (entry.wait == Wait::Peers && !finding.targets.empty())
        return isAnyPeerAwaited(finding, since);
    if (entry.hold != Hold::Cause || finding.certainty == Finding::Certainty::Confirmed)
        return false;
    // A node that has just died still counts as live.
    return std::ranges::any_of(finding.targets, [&](TargetId id) {
        const Reachability &way = m_state.target(id).facts.reachability;
        return way.isLive() && way.lastAnswer < since;
    });
}

bool OpenQuestions::areOverdue(TimePoint since, Milliseconds hold) const
{
    const ClusterFile &file = *m_state.file;
    return m_state.at - since > hold + file.retryAfter + file.interval + file.timeout;
}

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

bool isStillUnwell(const TargetState &node)
{
    const TargetFacts &facts = node.facts;
    const bool hasReported = facts.health && facts.health->at >= facts.reachability.answersSince;
    return facts.reachability.beganWhileWatched && !hasReported && !isUrlWell(facts);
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

bool doVersionsDiffer(const ClusterState &state)
{
    return std::ranges::contains(state.findings, Code::VersionMismatch, &Finding::code);
}

} // namespace rollcall
