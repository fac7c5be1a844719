// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "diagnosis/ProblemTracker.h"
#include "diagnosis/ProblemFaults.h"
#include "health/wording/ChangePhrases.h"
#include <QSet>
#include <algorithm>
#include <ranges>

namespace rollcall {

namespace {

constexpr Milliseconds LookBack = std::chrono::minutes(30);
/// Some changes are only learnt of a while after they were made.
constexpr Milliseconds LateNews = std::chrono::minutes(5);

/// The fault groups of the first few findings; see TargetFault::kin().
QSet<QString> kinAmong(const ClusterFile &file, const std::vector<Finding> &findings)
{
    constexpr int Most = 50;
    QSet<QString> kin;
    for (const Finding &finding : findings | std::views::take(Most))
        kin += kinOf(faultsOf(file, finding));
    return kin;
}

} // namespace

/// A problem continues the one whose cause it shares, or else any of its faults.
std::vector<const Problem *> ProblemTracker::predecessors(const ClusterFile &file,
                                                          const std::vector<Problem> &problems) const
{
    std::vector<const Problem *> found(problems.size());
    QSet<const Problem *> taken;
    for (const bool isByCause : {true, false}) {
        if (!m_last || taken.size() == std::min(std::ssize(problems), std::ssize(m_last->problems)))
            break;
        const auto faultsIn = [isByCause](const ClusterFile &its, const Problem &problem) {
            return kinAmong(its, problem.roots) + (isByCause ? QSet<QString>() : kinAmong(its, problem.effects));
        };
        std::multimap<QString, const Problem *> known;
        for (const Problem &old : m_last->problems) {
            for (const QString &kin : faultsIn(*m_file, old))
                known.emplace(kin, &old);
        }
        for (std::size_t i = 0; i < problems.size(); ++i) {
            for (const QString &kin : found[i] ? QSet<QString>() : faultsIn(file, problems[i])) {
                for (auto [each, last] = known.equal_range(kin); each != last; ++each) {
                    if (!taken.contains(each->second) && (!found[i] || each->second < found[i]))
                        found[i] = each->second; // the worst, whatever the order of the set
                }
            }
            if (found[i])
                taken.insert(found[i]);
        }
    }
    return found;
}

void ProblemTracker::noteChanges(const ClusterState &state)
{
    constexpr std::ptrdiff_t Most = 200;
    for (HistoryEvent &event : m_detector.take(state)) {
        m_suspects.add(event);
        const auto place = std::ranges::upper_bound(m_changes, event.at, {}, &HistoryEvent::at);
        m_changes.insert(place, std::move(event));
    }
    const qint64 oldest = state.utc.toMSecsSinceEpoch() - (LookBack + LateNews).count();
    m_changes.erase(m_changes.begin(), std::max(std::ranges::lower_bound(m_changes, oldest, {}, &HistoryEvent::at),
                                                m_changes.end() - std::min(Most, std::ssize(m_changes))));
}

std::vector<HistoryEvent> ProblemTracker::changesBefore(const Problem &problem, const ClusterFile &file) const
{
    const qint64 began = problem.since.toMSecsSinceEpoch();
    std::vector<HistoryEvent> changes;
    std::ranges::copy_if(m_changes, std::back_inserter(changes), [&](const HistoryEvent &event) {
        // What the guide changed on another node has an event of its own.
        const auto isBlamed = [&](TargetId id) { return !file.isNode(id) || file.targetName(id) == event.target; };
        if (event.kind == HistoryEvent::Kind::GuidedStep && !problem.blamed.empty() &&
            std::ranges::none_of(problem.blamed, isBlamed))
            return false;
        // Another probe may show a change a round later than its effect. But a later restart may be the cure.
        const qint64 delay = event.kind == HistoryEvent::Kind::Restart ? 0 : 2 * file.interval.count();
        return event.at >= began - LookBack.count() &&
               (event.at <= began + delay || (event.notBefore > 0 && event.notBefore <= began));
    });
    return changes;
}

void ProblemTracker::follow(ClusterState &state)
{
    if (state.isFirstSweep || state.isOffline)
        return;
    noteChanges(state);
    const auto diagnosis = std::make_shared<Diagnosis>(*diagnosisOf(state));
    const std::vector<const Problem *> before = predecessors(*state.file, diagnosis->problems);
    QSet<QString> ids;
    for (const Problem *old : before)
        ids.insert(old ? old->id : QString());
    for (std::size_t i = 0; i < before.size(); ++i) {
        Problem &problem = diagnosis->problems[i];
        if (before[i]) {
            problem.id = before[i]->id;
            problem.since = std::min(problem.since, before[i]->since);
            problem.changes = before[i]->changes;
        }
        while (!before[i] && ids.contains(problem.id))
            problem.id += u'b';
        ids.insert(problem.id);
        if (!before[i] || problem.since.msecsTo(state.utc) < LateNews.count())
            problem.changes = changesBefore(problem, *state.file);
        const SuspectedChange blamed = before[i] ? *before[i]->cause().evidence->change : SuspectedChange();
        if (const auto change = m_suspects.blame(state, problem, blamed))
            problem.roots.front().evidence.edit().change = change;
    }
    m_last = diagnosis;
    m_file = state.file;
    state.diagnosis = diagnosis;
}

} // namespace rollcall
