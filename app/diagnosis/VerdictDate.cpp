// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "diagnosis/VerdictDate.h"

#include "diagnosis/Causes.h"
#include "diagnosis/Diagnosis.h"
#include "diagnosis/FindingTracker.h"
#include "diagnosis/VerdictWording.h"
#include "health/model/Healthy.h"

#include <algorithm>

namespace rollcall {

QDateTime VerdictDate::take(const ClusterState &state)
{
    const std::shared_ptr<const Confirmed> confirmed = confirmedOf(state);
    const Causes causes(*state.file, confirmed->findings);
    std::vector<Finding> findings;
    std::ranges::copy_if(confirmed->findings, std::back_inserter(findings),
                         [&causes](const Finding &finding) { return !causes.cover(finding); });
    for (const DiagnosisPtr diagnosis = diagnosisOf(state); const Problem &problem : diagnosis->problems) {
        if (problem.cause().evidence->change)
            findings.push_back(problem.cause());
    }
    std::vector<std::pair<State, std::optional<QString>>> targets;
    targets.reserve(state.targets.size());
    // The proxy's version is that of whichever node answered last.
    for (const TargetStatePtr &each : state.targets) {
        const Confirmed::Target &target = confirmed->targets[each->id.index()];
        targets.emplace_back(target.state == State::Ok && target.isOutdated ? State::Unknown : target.state,
                             each->settings.isProxy ? std::nullopt : target.version);
    }
    WorkInProgress work = WorkInProgress::of(state);
    const bool hasSameState = m_changedAt.isValid() && m_state == confirmed->state;
    if (hasSameState && std::tie(m_targets, m_work) == std::tie(targets, work) &&
        std::ranges::equal(m_findings, findings, isUnchanged))
        return m_changedAt;
    m_state = confirmed->state;
    m_findings = std::move(findings);
    m_targets = std::move(targets);
    m_work = std::move(work);
    // Not everything shows in the sentence.
    const QString before = std::exchange(m_sentence, verdictOf(state));
    if (!hasSameState || before != m_sentence)
        m_changedAt = state.utc;
    return m_changedAt;
}

} // namespace rollcall
