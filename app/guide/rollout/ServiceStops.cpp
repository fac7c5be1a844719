// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/rollout/ServiceStops.h"

#include <algorithm>

namespace rollcall {

namespace {

bool endsWith(const ProcedureStep &step, GateKind kind, const QString &node)
{
    return std::ranges::any_of(step.exit,
                               [&](const Gate &gate) { return gate.kind == kind && gate.nodes.contains(node); });
}

bool starts(const ProcedureStep &step, const QString &node)
{
    return endsWith(step, GateKind::Restarted, node) ||
           (step.nodes.contains(node) &&
            (step.traits.has(PlanTrait::Starts) || endsWith(step, GateKind::Healthy, node)));
}

/// When the last command of a step succeeded, and all before it had. Invalid if that is not so.
QDateTime succeededAt(const RolloutState &state, const ProcedureStep &step)
{
    std::size_t done = 0;
    QDateTime at;
    for (const CommandRun &run : state.runs) {
        if (run.step != step.id || run.formerCommand || run.command > done)
            continue;
        done = run.command + (run.hasSucceeded() ? 1 : 0);
        at = run.endedAt;
    }
    return done == step.commands.size() ? at : QDateTime();
}

} // namespace

const ProcedureStep *stopStepOf(const RolloutState &state, const QString &node)
{
    const std::vector<ProcedureStep> &steps = state.plan->steps;
    for (std::size_t i = std::min(state.step + 1, steps.size()); i-- > 0;) {
        const ProcedureStep &step = steps[i];
        if (endsWith(step, GateKind::Stopped, node) && state.times[i].begunAt.isValid())
            return &step;
        if (starts(step, node) && (i < state.step || std::ranges::count(state.runs, step.id, &CommandRun::step) > 0))
            break;
    }
    return nullptr;
}

std::map<QString, QDateTime> confirmedStopsOf(const RolloutState &state)
{
    std::map<QString, QDateTime> stops;
    for (const QString &node : state.plan->nodes) {
        const ProcedureStep *step = stopStepOf(state, node);
        if (!step || std::ranges::count(step->commands, node, &ProcedureCommand::host) == 0)
            continue;
        if (const QDateTime at = succeededAt(state, *step); at.isValid())
            stops.emplace(node, at);
    }
    return stops;
}

} // namespace rollcall
