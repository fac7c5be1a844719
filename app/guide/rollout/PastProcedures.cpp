// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/rollout/PastProcedures.h"

#include "base/JournalEnding.h"
#include "guide/rollout/Journal.h"
#include "guide/rollout/PluginTest.h"
#include "guide/rollout/Rollback.h"
#include "guide/rollout/RolloutReport.h"
#include "guide/soak/Hold.h"
#include "health/model/EvidenceJson.h"

#include <QDir>

namespace rollcall {

using namespace Qt::StringLiterals;

static std::vector<RolloutState> latestIn(const QString &folder, const QString &pattern)
{
    constexpr qsizetype MostRead = 20;
    std::vector<RolloutState> found;
    for (const QString &name : QDir(folder).entryList({pattern}, QDir::Files, QDir::Time).mid(0, MostRead)) {
        const Result<std::vector<QJsonObject>> entries = Journal::read(folder + u'/' + name);
        if (Result<RolloutState> state = entries ? rolloutFrom(entries.value()) : entries.error())
            found.push_back(std::move(state).value());
    }
    return found;
}

std::optional<PastRollback> pastRollbackOf(const RolloutState &state)
{
    const ProcedureRequest &request = state.plan->request;
    if (request.undo.isEmpty() || request.to.isEmpty())
        return std::nullopt;
    const QJsonObject account = priorAccountOf(*state.plan);
    PastRollback rollback{state.plan->cluster, request.to, state.startedAt};
    if (const EvidencePtr hold = evidenceFrom(account[u"hold"].toObject()))
        rollback.cause = soak::reasonOf(hold);
    else
        rollback.cause.text = account[u"cause"].toString();
    return rollback;
}

std::vector<PastRollback> pastRollbacksIn(const QString &folder)
{
    std::vector<PastRollback> found;
    for (const RolloutState &state : latestIn(folder, rollbackJournalOf(u"*"_s))) {
        if (const std::optional<PastRollback> rollback = pastRollbackOf(state))
            found.push_back(*rollback);
    }
    return found;
}

PastTimes pastTimesOf(const RolloutState &state)
{
    const ProcedurePlan &plan = *state.plan;
    PastTimes times{plan.cluster, addressesOf(plan)};
    if (const std::optional<PluginTest> test = PluginTest::of(state);
        test && test->hasCleared() && !plan.isRollback()) {
        times.clearedPlugin = test->plugin;
        times.endedAt = state.endedAt;
    }
    // The first node's time includes the migrations, and a person may have been away at any step.
    const auto note = [&times](const QString &key, const QDateTime &from, const QDateTime &to) {
        if (const Milliseconds took(from.msecsTo(to)); !key.isEmpty() && to.isValid() && took >= Milliseconds(0))
            times.took.insert(key, std::min(took, times.took.value(key, took)));
    };
    QDateTime stoppedAt;
    for (std::size_t i = 0; i < state.step && !plan.isRollback(); ++i) {
        const ProcedureStep &step = plan.steps[i];
        const auto isOwn = [&step](const CommandRun &run) { return run.step == step.id; };
        const auto hasFailed = [&](const CommandRun &run) { return isOwn(run) && !run.hasSucceeded(); };
        const auto first = std::ranges::find_if(state.runs, isOwn);
        const QDateTime from = first == state.runs.end() ? state.times[i].begunAt : first->startedAt;
        const QString key = paceKeyOf(step);
        if (state.interruptedSteps.contains(step.id) || std::ranges::any_of(state.runs, hasFailed) ||
            std::ranges::count_if(state.runs, isOwn) > std::ssize(step.commands) ||
            std::ranges::count(state.overrides, step.id, &GateOverride::step) > 0) {
            stoppedAt = {};
            continue;
        }
        // A backup that was only confirmed may have been made the night before.
        if (!step.isSoak && (first != state.runs.end() || !step.traits.has(PlanTrait::BacksUp)))
            note(key, from, state.times[i].doneAt);
        if (key == u"stop" && !plan.kind().isDatabaseUpgrade()) // that one copies all data in between
            stoppedAt = from;
        else if (key == u"start" && stoppedAt.isValid())
            note(AwayKey, std::exchange(stoppedAt, {}), healthySince(state, step, step.nodes.value(0)));
    }
    return times;
}

std::vector<PastTimes> pastTimesIn(const QString &folder)
{
    std::vector<PastTimes> found;
    std::ranges::transform(latestIn(folder, u'*' + journals::Ending), std::back_inserter(found), pastTimesOf);
    return found;
}

} // namespace rollcall
