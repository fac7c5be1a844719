// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/rollout/Expectations.h"

#include "cluster/RuleSettings.h"
#include "guide/rollout/RolloutReport.h"

#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

/// Since when `isSo` holds for every step up to the current one; invalid if it does not hold now.
QDateTime since(const RolloutState &state, const std::function<bool(const ProcedureStep &)> &isSo)
{
    const auto &steps = state.plan->steps;
    if (!isSo(steps[state.step]))
        return {};
    // While a step awaits its entry gates, what the one before did goes on.
    std::size_t first = state.step;
    while (first > 0 && isSo(steps[first - 1]))
        --first;
    const bool isInherited = first == 0 && !state.plan->request.undo.isEmpty(); // from the procedure that is undone
    return isInherited ? state.startedAt : state.times[first].begunAt;
}

/// When the node is overdue; invalid unless the current step starts it.
QDateTime dueTimeOf(const RolloutState &state, const QString &node, const ClusterFile *file)
{
    // A node that failed to start stays overdue in the rollback, until it is back.
    const QJsonValue inherited = priorAccountOf(*state.plan)[u"dueAt"].toObject().value(node);
    if (inherited.isString() &&
        std::ranges::all_of(std::span(state.plan->steps).first(state.step),
                            [&node](const ProcedureStep &step) { return step.worked.contains(node); }))
        return QDateTime::fromString(inherited.toString(), Qt::ISODateWithMs);
    const bool isAwaited = std::ranges::any_of(state.current()->exit, [&node](const Gate &gate) {
        return gate.kind == GateKind::Healthy && gate.nodes.contains(node);
    });
    if (!file || !isAwaited || state.isPaused || state.phase == RolloutPhase::Entering)
        return {};
    return state.times[state.step].begunAt.addMSecs(stallLimitOf(state, *file).count());
}

} // namespace

std::optional<std::size_t> firstOfItsKind(const RolloutState &state)
{
    for (std::size_t i = 0; i < state.step; ++i) {
        if (state.plan->steps[i].name() == state.current()->name())
            return i;
    }
    return std::nullopt;
}

Milliseconds stallLimitOf(const RolloutState &state, const ClusterFile &file)
{
    Milliseconds limit = 1min;
    if (const std::optional<std::size_t> first = firstOfItsKind(state)) {
        // The first node's time includes the migrations, so it is no measure beyond a few minutes.
        const Milliseconds took(state.times[*first].enteredAt.msecsTo(state.times[*first].doneAt));
        limit = std::clamp<Milliseconds>(2 * took, 20s, 5min);
    }
    if (state.current()->traits.has(PlanTrait::Reboots))
        limit = std::max<Milliseconds>(limit, 10min);
    if (state.current()->isByHand && !state.current()->worked.isEmpty())
        limit = 1h; // a package that migrates may take that long
    const bool starts = std::ranges::count(state.current()->exit, GateKind::Restarted, &Gate::kind) > 0;
    return std::max(limit, 8 * file.interval) + (starts ? file.settings(TargetId{0}).startupGrace : 0ms);
}

PlannedWork expectationsOf(const RolloutState &state, const ClusterFile *file)
{
    PlannedWork expected;
    if (!state.current())
        return expected;
    const ProcedurePlan &plan = *state.plan;
    const qint64 limit = (file ? file->rules->upgradeLimit : Rules().upgradeLimit).count();
    for (const QString &node : plan.nodes) {
        const QDateTime worked =
            since(state, [&node](const ProcedureStep &step) { return step.worked.contains(node); });
        if (worked.isValid())
            expected.works.push_back({node, worked.addMSecs(limit), dueTimeOf(state, node, file)});
        if (worked.isValid() && state.current()->traits.has(PlanTrait::Reboots)) {
            for (const QString &carried :
                 plan.request.values.value(node + u".carries"_s).split(u", "_s, Qt::SkipEmptyParts))
                expected.works.push_back({carried, worked.addMSecs(limit), dueTimeOf(state, node, file)});
        }
        const QDateTime drained =
            since(state, [&node](const ProcedureStep &step) { return step.drained.contains(node); });
        if (drained.isValid())
            expected.drains.push_back({node, drained.addMSecs(limit)});
    }
    // A new node is absent until it is installed, and again at the end of a rollback.
    const bool isAbsent =
        plan.request.undo.isEmpty() ? state.current()->round == 0 : state.step + 1 == plan.steps.size();
    if (!plan.addedNode().isEmpty() && isAbsent)
        expected.works = expected.drains = {{plan.addedNode(), state.startedAt.addMSecs(limit)}};
    if (plan.request.kind().isFailover() && state.step > 0) {
        for (const QString &key : {u"oldPrimary"_s, u"newPrimary"_s}) {
            if (key == "oldPrimary"_L1 || !expected.drains.empty())
                expected.works.push_back({plan.request.values.value(key), state.times[0].enteredAt.addMSecs(limit)});
        }
    }
    // The database is restarted or its sessions are ended, but only while no node runs.
    if (file && plan.request.kind().copiesData() && !expected.works.empty()) {
        const QDateTime until = expected.works.front().until;
        for (const DatabaseServer &server : file->database.servers)
            expected.works.push_back({server.name, until});
    }
    const QDateTime mixed = since(state, [](const ProcedureStep &step) { return step.isMixed; });
    if (mixed.isValid())
        expected.upgrade = {plan.from, plan.to, mixed};
    expected.isUpgrade =
        !expected.isEmpty() && !plan.to.isEmpty() && (plan.kind().isUpgrade() || plan.kind().isMaintenance());
    expected.isRollback = !plan.request.undo.isEmpty();
    expected.isRolling = !plan.hasDowntime();
    if (plan.traits.has(PlanTrait::InTurn)) {
        const QDateTime changing = since(state, [](const ProcedureStep &step) { return step.round != 0; });
        if (changing.isValid())
            expected.reconfiguringUntil = changing.addMSecs(limit);
    }
    return expected;
}

} // namespace rollcall
