// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "diagnosis/ProblemTracker.h"
#include "health/catalogue/Entry.h"
#include "health/parts/PartKind.h"
#include "health/wording/ChangePhrases.h"
#include <QHash>
#include <QSet>
#include <algorithm>
#include <span>

namespace rollcall {

namespace {

constexpr Milliseconds LookBack = std::chrono::minutes(30);
/// Some changes are only learnt of a while after they were made.
constexpr Milliseconds LateNews = std::chrono::minutes(5);

/// What identifies a problem across states, the surest first.
enum class Mark { Cause, Finding, Blamed };

QStringList marksOf(const ClusterFile &file, const Problem &problem, Mark kind)
{
    constexpr std::size_t Most = 50;
    QStringList marks;
    const auto add = [&](const QString &what, std::span<const TargetId> targets) {
        for (const TargetId id : targets.first(std::min(targets.size(), Most)))
            marks.append(what + u' ' + file.targetName(id));
    };
    const auto addAll = [&](std::span<const Finding> findings) {
        for (const Finding &finding : findings.first(std::min(findings.size(), Most))) {
            const QString what = codeName(finding.code) + finding.evidence->subject.text();
            if (finding.targets.empty() || isShared(finding.code) || finding.code == Code::DatabaseBlocked)
                marks.append(what);
            else
                add(what, finding.targets);
        }
    };
    if (kind == Mark::Blamed)
        add({}, problem.affected());
    else
        addAll(problem.roots);
    if (kind == Mark::Finding)
        addAll(problem.effects);
    return marks;
}

/// That two problems are on the same nodes does not make the fault of one part that of another.
bool mayBecome(const Problem &old, const Problem &next)
{
    const auto isOwnMatter = [](const Problem &each) { return each.part && each.part->isOptional; };
    return old.part && next.part ? old.part->kind == next.part->kind
                                 : !(isOwnMatter(old) && familyOf(old.cause().code) == Family::Logs);
}

} // namespace

std::vector<const Problem *> ProblemTracker::predecessors(const ClusterFile &file,
                                                          const std::vector<Problem> &problems) const
{
    std::vector<const Problem *> found(problems.size());
    QSet<const Problem *> taken;
    for (const Mark kind : {Mark::Cause, Mark::Finding, Mark::Blamed}) {
        if (!m_last || taken.size() == std::min(std::ssize(problems), std::ssize(m_last->problems)))
            break;
        std::multimap<QString, const Problem *> known;
        for (const Problem &old : m_last->problems) {
            for (const QString &mark : marksOf(*m_file, old, kind))
                known.emplace(mark, &old);
        }
        for (std::size_t i = 0; i < problems.size(); ++i) {
            for (const QString &mark : marksOf(file, problems[i], kind)) {
                const auto [first, last] = known.equal_range(mark);
                const auto free = std::find_if(first, last, [&](const auto &each) {
                    return !taken.contains(each.second) &&
                           (kind != Mark::Blamed || mayBecome(*each.second, problems[i]));
                });
                if (!found[i] && free != last)
                    found[i] = *taken.insert(free->second);
            }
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
    const auto diagnosis = std::make_shared<Diagnosis>(*diagnosisOf(stableOf(state)));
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
    if (!state.stable) {
        state.diagnosis = diagnosis;
    } else if (!before.empty()) {
        const auto stable = std::make_shared<ClusterState>(*state.stable);
        stable->diagnosis = diagnosis;
        state.stable = stable;
    }
}

} // namespace rollcall
