// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/SnapshotBuilder.h"
#include "diagnosis/Diagnosis.h"

namespace rollcall {

namespace {

// Findings may begin or end by time alone: a certificate, a grace period, the time limit of an upgrade. So the rules
// run at least once in each of these periods. They are the same for everyone, so that a replay that begins in the
// middle of a recording runs the rules when the watch did.
constexpr qint64 EvaluationPeriod = 15000; // ms
// A target's state may depend on the lists of other nodes. Up to this number of targets, all are rebuilt after the
// rules have run. With more, a target is only rebuilt after its own next answer.
constexpr std::size_t FewTargets = 200;

} // namespace

SnapshotBuilder::SnapshotBuilder(std::shared_ptr<const ClusterFile> file, Evaluator::Options options)
    : m_file(std::move(file)), m_evaluator(*m_file, options), m_waits(options.attempts > 1)
{
    const auto count = static_cast<std::size_t>(m_file->targetCount());
    m_states.resize(count);
    m_isChanged.resize(count);
    m_changed.reserve(count);
    pointAtFacts();
    for (std::size_t i = 0; i < count; ++i)
        markChanged(i);
}

SnapshotBuilder::SnapshotBuilder(const SnapshotBuilder &other)
    : m_file(other.m_file),
      m_evaluator(other.m_evaluator),
      m_evaluation(other.m_evaluation),
      m_findings(other.m_findings),
      m_settled(other.m_settled),
      m_problems(other.m_problems),
      m_verdictDate(other.m_verdictDate),
      m_waits(other.m_waits),
      m_evaluatedIn(other.m_evaluatedIn),
      m_states(other.m_states),
      m_isChanged(other.m_isChanged),
      m_changed(other.m_changed),
      m_isOutdated(other.m_isOutdated)
{
    pointAtFacts();
}

void SnapshotBuilder::pointAtFacts()
{
    m_facts.reserve(m_states.size());
    for (std::size_t i = 0; i < m_states.size(); ++i)
        m_facts.push_back(&m_evaluator.facts(TargetId{static_cast<int>(i)}));
}

void SnapshotBuilder::markChanged(std::size_t target)
{
    m_isOutdated = true;
    if (m_isChanged[target])
        return;
    m_isChanged[target] = true;
    m_changed.push_back(target);
}

void SnapshotBuilder::observe(const Observation &observation)
{
    m_evaluator.observe(observation);
    markChanged(observation.spec->target.index());
}

bool SnapshotBuilder::hasOtherFindings(std::size_t target) const
{
    const std::vector<std::size_t> &now = m_evaluation.findingsOf[target];
    const std::vector<Finding> &before = m_states[target]->findings;
    const auto finding = [this](std::size_t place) -> const Finding & { return m_evaluation.findings[place]; };
    return m_evaluation.targetStates[target] != m_states[target]->state ||
           !std::ranges::equal(now, before, {}, finding);
}

void SnapshotBuilder::evaluate(TimePoint now, const QDateTime &utc)
{
    if (runRules(now, utc, false))
        conclude(false);
}

bool SnapshotBuilder::runRules(TimePoint now, const QDateTime &utc, bool isSure)
{
    m_isOutdated = false;
    const qint64 period = utc.toMSecsSinceEpoch() / EvaluationPeriod;
    if (!isSure && !m_evaluator.isDirty() && m_evaluatedIn == period)
        return false;
    m_evaluator.runRules(now, utc);
    m_evaluatedIn = period;
    return true;
}

void SnapshotBuilder::conclude(bool isSure)
{
    const bool wasOutdated = m_isOutdated; // the targets marked here are built for this snapshot
    m_evaluation = m_evaluator.conclude();
    spareWitnesses(*m_file, m_evaluation);
    const bool buildsAll = isSure || m_states.size() <= FewTargets;
    for (std::size_t i = 0; i < m_states.size(); ++i) {
        if (m_isChanged[i])
            continue;
        if (buildsAll || !m_states[i] || (m_evaluation.hasChanged && hasOtherFindings(i)))
            markChanged(i);
    }
    m_isOutdated = wasOutdated;
}

/// Returns whether all are done.
bool SnapshotBuilder::buildTargets(const std::function<bool()> &isEnough)
{
    int built = 0;
    while (!m_changed.empty()) {
        const std::size_t target = m_changed.back();
        m_changed.pop_back();
        m_isChanged[target] = false;
        m_states[target] = buildTargetState(m_evaluator, m_evaluation, TargetId{static_cast<int>(target)});
        if (++built % 16 == 0 && isEnough())
            return m_changed.empty();
    }
    return true;
}

SnapshotBuilder::Steps SnapshotBuilder::steps(Request request, std::function<bool()> isEnough)
{
    if (runRules(request.moment.at, request.moment.utc, request.isSure)) {
        co_yield nullptr;
        conclude(request.isSure);
    }
    do
        co_yield nullptr;
    while (!buildTargets(isEnough));
    co_yield nullptr;
    const std::shared_ptr<ClusterState> state = buildClusterState(request.moment, m_evaluation, m_states);
    const bool isTracked = m_waits && !request.isSingle && !state->isFirstSweep;
    if (isTracked) {
        std::vector<Finding> confirmed = m_findings.take(*state, m_evaluation.areListsOpen);
        co_yield nullptr;
        state->diagnosis = std::make_shared<const Diagnosis>(diagnose(*m_file, confirmed));
        state->confirmed = m_settled.confirm(*state, std::move(confirmed), m_findings);
        co_yield nullptr;
    }
    if (!request.isSingle)
        m_problems.follow(*state);
    else if (!state->isFirstSweep)
        state->diagnosis = diagnosisOf(*state);
    if (isTracked)
        state->changedAt = m_verdictDate.take(*state);
    co_yield state;
}

ClusterStatePtr SnapshotBuilder::snapshot(Request request)
{
    ClusterStatePtr state;
    for (std::shared_ptr<ClusterState> step : steps(std::move(request), [] { return false; }))
        state = std::move(step);
    return state;
}

void SnapshotBuilder::adopt(const SnapshotBuilder &old, const std::vector<TargetId> &origins)
{
    m_evaluator.adopt(old.m_evaluator, origins);
    m_problems = old.m_problems;
    if (m_file->kubernetes && !old.m_file->nodes.empty()) // a new pod is no new beginning
        m_findings.adopt(old.m_findings, origins);
}

} // namespace rollcall
