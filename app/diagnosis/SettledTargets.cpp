// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "diagnosis/SettledTargets.h"

#include "diagnosis/Diagnosis.h"
#include "diagnosis/FindingTracker.h"
#include "diagnosis/OpenQuestions.h"
#include "health/model/Healthy.h"
#include "health/model/WorkInProgress.h"

#include <algorithm>

namespace rollcall {

namespace {

/// Whether a target without a confirmed finding still cannot be called well.
bool lacksProofOfHealth(const ClusterState &state, const TargetState &target)
{
    if (target.state == State::Ok)
        return false;
    // If a finding is why it is unknown, that is not certain yet.
    if (target.state == State::Unknown &&
        !std::ranges::contains(target.findings, Severity::Unknown, &Finding::severity))
        return true;
    const bool isLongSilent = !hasGoodAnswer(target) && !isUrlWell(target.facts) && isOutdated(state, target);
    return isLongSilent || awaitsSlowHealth(target.settings, target.facts);
}

} // namespace

std::shared_ptr<const Confirmed> SettledTargets::confirm(const ClusterState &state, std::vector<Finding> findings,
                                                         const FindingTracker &tracker)
{
    m_settled.resize(state.targets.size());
    for (const TargetStatePtr &target : state.targets) {
        TargetStatePtr &settled = m_settled[target->id.index()];
        if (!settled || (!isAskedAgain(*target) && !tracker.isPendingFor(target->id)))
            settled = target;
    }
    if (state.isOffline)
        return nullptr;
    Confirmed confirmed{State::Ok, std::move(findings)};
    std::vector<State> states(m_settled.size(), State::Ok);
    std::vector<bool> isWorkedOn(m_settled.size());
    for (const TargetId id : nodesInForce(state.plannedWork.works, *state.file, state.utc))
        isWorkedOn[id.index()] = true;
    for (std::size_t index = 0; index < confirmed.findings.size(); ++index) {
        const Finding &finding = confirmed.findings[index];
        confirmed.state = std::max(confirmed.state, stateOf(finding.severity));
        for (const TargetId id : finding.targets) {
            if (!state.diagnosis->isWitness(finding, index, id))
                states[id.index()] = std::max(states[id.index()], stateOf(finding.severity));
            isWorkedOn[id.index()] = isWorkedOn[id.index()] || finding.isPlanned;
        }
    }
    confirmed.targets.reserve(m_settled.size());
    for (std::size_t i = 0; i < m_settled.size(); ++i) {
        Confirmed::Target &target = confirmed.targets.emplace_back(asConfirmed(state, *m_settled[i]));
        target.state = states[i] == State::Ok && lacksProofOfHealth(state, *m_settled[i]) ? State::Unknown : states[i];
        if (!isWorkedOn[i])
            confirmed.state = std::max(confirmed.state, target.state);
    }
    return std::make_shared<const Confirmed>(std::move(confirmed));
}

} // namespace rollcall
