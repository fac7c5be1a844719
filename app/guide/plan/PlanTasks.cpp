// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/plan/PlanTasks.h"

#include "guide/plan/Disruption.h"
#include "guide/procedure/FirstStart.h"

#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

std::vector<PlanTask> tasksIn(const UpgradeNote &note)
{
    using enum PlanTask::Due;
    const PlanTask::Due due = note.isDueWhileMixed ? FirstStart : note.altersDatabase ? AfterBackup : Before;
    return {{note.id, note.since, due, note.title, note.before, note.beforeSql},
            {note.id, note.since, After, note.title, note.after, note.afterSql}};
}

std::vector<PlanTask> tasksIn(const UpgradeRule &rule)
{
    using enum PlanTask::Due;
    return {{rule.id, {}, rule.isDueAtStart ? FirstStart : Before, rule.title, rule.remedy}};
}

/// For every upgrade whose migrations may lock tables.
PlanTask openTransactionsTask()
{
    return {
        PlanTask::OpenTransactions,
        {},
        PlanTask::Due::FirstStart,
        u"A migration waits for open transactions, and users wait behind it."_s,
        u"Right before the start, let open transactions and dumps finish, or end them. This lists them when run as postgres:"_s,
        u"SELECT pid, usename, state, xact_start FROM pg_stat_activity\n"
        "  WHERE datname = current_database() AND xact_start < now() - interval '2 seconds';"_s};
}

QString journalKey(const PlanTask &task)
{
    return u"task:%1:%2:%3"_s.arg(task.id, task.since.toString(),
                                  task.due == PlanTask::Due::After ? u"after"_s : u"before"_s);
}

void sortTasks(std::vector<PlanTask> &tasks)
{
    std::ranges::stable_sort(tasks, {}, [](const PlanTask &task) {
        return std::tuple(!task.laterStage.isEmpty(), task.due, !task.condition.isEmpty(), task.since);
    });
}

std::vector<PlanTask> rememberedTasks(const ProcedurePlan &steps)
{
    std::vector<PlanTask> tasks;
    const auto take = [&](const auto &row) {
        for (PlanTask &task : tasksIn(row)) {
            task.condition = steps.request.values.value(journalKey(task));
            if (steps.request.values.contains(journalKey(task)) && !task.action.isEmpty())
                tasks.push_back(std::move(task));
        }
    };
    if (steps.request.values.contains(journalKey(openTransactionsTask())))
        tasks.push_back(openTransactionsTask());
    if (const Result<LoadedUpgradeData> loaded = loadUpgradeData(steps.product)) {
        std::ranges::for_each(loaded.value().data.notes, take);
        std::ranges::for_each(loaded.value().data.changelog, take);
        std::ranges::for_each(loaded.value().data.rules, take);
    }
    sortTasks(tasks);
    return tasks;
}

} // namespace

std::size_t PlanTask::stepIn(const ProcedurePlan &steps) const
{
    if (due == Due::AfterBackup) {
        const auto backup =
            std::ranges::find_if(steps.steps, [](const auto &step) { return step.traits.has(PlanTrait::BacksUp); });
        return static_cast<std::size_t>(backup - steps.steps.begin()) + 1;
    }
    if (due != Due::FirstStart)
        return due == Due::Before ? 0 : steps.steps.size();
    const ProcedureStep *first = firstStart::stepIn(steps);
    return first ? static_cast<std::size_t>(first - steps.steps.data()) : 0;
}

std::vector<PlanTask> tasksOf(const Plan &plan, const UpgradeData &data)
{
    std::vector<PlanTask> tasks;
    const auto add = [&tasks](PlanTask task, const QString &condition) {
        task.condition = condition;
        if (!task.action.isEmpty() && std::ranges::count(tasks, task.action, &PlanTask::action) == 0)
            tasks.push_back(std::move(task));
    };
    for (const PlanNote &row : allNotes(plan)) {
        for (PlanTask &task : tasksIn(row.note)) {
            task.rows = row.rows;
            task.laterStage = row.stage == plan.path.front() ? QString() : row.stage.toString();
            if (row.part != PlanNote::Part::NotConcerned &&
                (task.due != PlanTask::Due::FirstStart || !hasDowntime(plan)))
                add(task, row.isAsked ? row.note.condition.text : QString());
        }
    }
    if (!data.releases.empty() && (disruptionOf(plan) || isBeyondData(plan)))
        add(openTransactionsTask(), {});
    for (const PlanReason &reason : plan.reasons) {
        const auto rule = std::ranges::find(data.rules, reason.id, &UpgradeRule::id);
        if (rule != data.rules.end() && (rule->isDueAtStart || reason.values.contains(u"condition"_s)))
            add(tasksIn(*rule).front(), reason.values.value(u"condition"_s));
    }
    sortTasks(tasks);
    return tasks;
}

void rememberTasks(ProcedureRequest &stage, const std::vector<PlanTask> &tasks)
{
    for (const PlanTask &task : tasks) {
        if (task.laterStage.isEmpty())
            stage.values.insert(journalKey(task), task.condition);
    }
}

static std::vector<PlanTask> cachedTasks(const ProcedurePlan &steps)
{
    if (!steps.kind().isUpgrade())
        return {};
    // The window asks every second, and the data is read from a file.
    thread_local std::pair<ProcedureRequest, std::vector<PlanTask>> last;
    if (last.first != steps.request)
        last = {steps.request, rememberedTasks(steps)};
    return last.second;
}

std::vector<PlanTask> tasksAt(const ProcedurePlan &steps, std::size_t step)
{
    std::vector<PlanTask> tasks = cachedTasks(steps);
    std::erase_if(tasks, [&](const PlanTask &task) { return task.stepIn(steps) != step; });
    return tasks;
}

QStringList faultsWhileMixed(const ProcedurePlan &steps)
{
    QStringList titles;
    for (const PlanTask &task : cachedTasks(steps)) {
        if (task.due == PlanTask::Due::FirstStart && task.since != Version()) // a rule's is about the start itself
            titles << task.title;
    }
    return titles;
}

} // namespace rollcall
