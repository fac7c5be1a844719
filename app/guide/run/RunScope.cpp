// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/run/RunScope.h"

#include "guide/gates/Unseen.h"
#include "guide/rollout/HostLock.h"
#include "guide/rollout/Statements.h"
#include "guide/soak/Aside.h"

#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// Whether only a person can answer it, whatever the step's commands print.
bool isOnlyForPerson(const Gate &gate, const ProcedureStep &step)
{
    return gate.kind == GateKind::Confirmed && !gate.isProvenByRun && !step.traits.has(PlanTrait::ExpectsSilence);
}

std::vector<StepOffer::Command> checksOf(const RunScope &scope)
{
    std::vector<StepOffer::Command> checks;
    QHash<QString, std::size_t> byLogin;
    for (const std::vector<RunScope::Step> *steps : {&scope.steps, &scope.onHold}) {
        for (const RunScope::Step &step : *steps) {
            for (const StepOffer::Command &command : step.commands) {
                if (!runsOverSsh(command.remote))
                    continue;
                if (!byLogin.contains(command.remote.login)) {
                    byLogin.insert(command.remote.login, checks.size());
                    checks.push_back({.host = command.host, .remote = command.remote});
                } else {
                    checks[byLogin[command.remote.login]].remote.shell += u'\n' + command.remote.shell;
                }
            }
        }
    }
    for (StepOffer::Command &check : checks)
        check.remote.shell = hostLock::isNeededBy(check.remote.shell) ? u"sudo true"_s : u"true"_s;
    return checks;
}

class ScopeBuilder
{
public:
    ScopeBuilder(const ProcedurePlan &plan, const ClusterState &cluster, bool isRehearsal)
        : m_plan(plan), m_cluster(cluster)
    {
        scope.isRehearsal = isRehearsal;
    }

    RunScope scope;

    void add(std::size_t index, const ProcedureStep &first)
    {
        const ProcedureStep &step = m_plan.steps[index];
        const std::optional<RunScope::Step> run = runnable(step, index + 1);
        if (run)
            scope.steps.push_back(*run);
        const bool asksFirst = step.traits.has(PlanTrait::AsksFirst);
        bool needsPerson = !run && step.by == ProcedureStep::Performer::Person && !(asksFirst && step.commands.empty());
        for (const std::vector<Gate> *gates : {&step.entry, &step.exit}) {
            for (const Gate &gate : *gates) {
                if (isOnlyForPerson(gate, step) && asksFirst)
                    scope.questions.push_back(gate);
                needsPerson |= isOnlyForPerson(gate, step) && !asksFirst;
                addIfUnseen(gate, first);
            }
        }
        const bool checksTransactions = std::ranges::count(step.entry, GateKind::NoOpenTransactions, &Gate::kind) > 0;
        for (const PlanTask &task : tasksAt(m_plan, index)) {
            if (task.due != PlanTask::Due::Before && !(checksTransactions && task.id == PlanTask::OpenTransactions))
                scope.tasks.push_back(task);
        }
        if (needsPerson && !scope.isRehearsal && !soak::isAside(step))
            scope.yours.push_back({step.id, index + 1, step.title, {}});
        if (!soak::canSetAside(m_plan, step))
            return;
        for (const ProcedureStep &aside : soak::asideStepsOf(m_plan, step, *m_cluster.file)) {
            if (const std::optional<RunScope::Step> shown = runnable(aside, 0))
                scope.onHold.push_back(*shown);
        }
    }

private:
    std::optional<RunScope::Step> runnable(const ProcedureStep &step, std::size_t number) const
    {
        RunScope::Step made{step.id, number, step.title, {}};
        if (scope.isRehearsal) {
            for (const ProcedureCommand &command : step.commands)
                made.commands.push_back({made.commands.size(), command.host, {.shell = command.run}});
            return step.by == ProcedureStep::Performer::Person ? std::optional(made) : std::nullopt;
        }
        StepOffer offer = wholeOfferOf(step, *m_cluster.file);
        // Half of a step is left to the person too, because the order of its commands matters.
        if (offer.commands.empty() || !offer.byHand.empty() || offer.isInteractive || !step.request.isEmpty())
            return std::nullopt;
        made.commands = std::move(offer.commands);
        return made;
    }

    void addIfUnseen(const Gate &gate, const ProcedureStep &first)
    {
        if (gate.question.isEmpty() || gate.isProvenByRun || !m_looked.insert(gate.kind).second ||
            !gates::mayBeUnseen(gate.kind, m_plan.nodes, m_cluster))
            return;
        if (gate.kind != GateKind::UsersServed)
            return scope.unseen.push_back({.kind = gate.kind});
        // Unlike the others, this can be known beforehand. The run's own commands tell the rest.
        QStringList serving = m_plan.nodes;
        if (&first != m_plan.steps.data() || m_plan.isRollback())
            serving.removeIf([&first](const QString &node) { return first.drained.contains(node); });
        serving.removeAll(m_plan.addedNode());
        if (!serving.isEmpty())
            scope.questions.push_back(
                {.kind = GateKind::UsersServed,
                 .question = {
                     .text = QString::fromUtf8(QT_TRANSLATE_NOOP(
                         "Wording", "It cannot be seen where the proxy leads. Does it send users to {nodes}?")),
                     .values = {{u"nodes"_s, namesValue(serving)}}}});
    }

    const ProcedurePlan &m_plan;
    const ClusterState &m_cluster;
    std::set<GateKind> m_looked;
};

} // namespace

Result<RunScope> RunScope::of(const ProcedurePlan &plan, std::size_t from, const ClusterState &cluster,
                              bool isRehearsal)
{
    ScopeBuilder builder(plan, cluster, isRehearsal);
    RunScope &scope = builder.scope;
    scope.first = from;
    for (std::size_t i = from; i < plan.steps.size() && !scope.until; ++i) {
        if (i > from && plan.steps[i].traits.has(PlanTrait::AsksAgain))
            scope.until = {plan.steps[i].id, i + 1, plan.steps[i].title, {}};
        else
            builder.add(i, plan.steps[from]);
    }
    if (scope.steps.empty() && scope.onHold.empty() && !scope.yours.empty())
        return Error{u"run.nothing"_s, u"Rollcall can run none of these steps: they need ssh logins in the cluster "
                                       "file, or a person"_s};
    if (!isRehearsal)
        scope.checks = checksOf(scope);
    return std::move(scope);
}

Result<RunScope> RunScope::ofRest(const RolloutState &state, const ClusterState &cluster, bool isRehearsal)
{
    Result<RunScope> all = of(*state.plan, state.step, cluster, isRehearsal);
    const ProcedureStep *step = state.current();
    if (const GuideText loss = lossToAccept(state); all && !loss.isEmpty() && !all.value().questions.empty()) {
        GuideText &question = all.value().questions.front().question;
        question = guideText("{loss} {question}", {{u"loss"_s, loss.toJson()}, {u"question"_s, question.toJson()}});
    }
    if (!all || !step || !step->traits.has(PlanTrait::Reboots) || all.value().isYours(step->id) ||
        std::ranges::count(state.runs, step->id, &CommandRun::step) == 0)
        return all;
    // The host may have gone and come back while nobody watched. Then only the person can tell.
    RunScope scope = std::move(all).value();
    scope.yours.insert(scope.yours.begin(), {step->id, state.step + 1, step->title, {}});
    return scope;
}

const RunScope::Step *RunScope::find(const QString &step) const
{
    if (const auto shown = std::ranges::find(steps, step, &Step::id); shown != steps.end())
        return &*shown;
    const auto aside = std::ranges::find(onHold, soak::originalOfAside(step), &Step::id);
    return aside == onHold.end() ? nullptr : &*aside;
}

bool RunScope::covers(const StepOffer &offer) const
{
    const Step *shown = find(offer.step);
    return shown && offer.byHand.empty() &&
           std::ranges::all_of(offer.commands, [shown](const StepOffer::Command &command) {
               return std::ranges::count(shown->commands, command) > 0;
           });
}

bool RunScope::isYours(const QString &step) const
{
    return std::ranges::count(yours, step, &Step::id) > 0;
}

bool RunScope::answers(const Gate &gate) const
{
    return std::ranges::any_of(questions, [&gate](const Gate &asked) {
        return asked.kind == gate.kind && (asked.id.isEmpty() || asked.id == gate.id);
    });
}

bool RunScope::waives(const Gate &gate) const
{
    return !gate.isProvenByRun && std::ranges::count(unseen, gate.kind, &Gate::kind) > 0;
}

} // namespace rollcall
