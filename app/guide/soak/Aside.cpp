// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/soak/Aside.h"

#include "base/ShellQuoting.h"
#include "cluster/Pods.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace rollcall::soak {

namespace {

constexpr int MostAsides = 20;

const ProcedureStep *siblingOf(const ProcedurePlan &plan, const ProcedureStep &step, const QString &name)
{
    return plan.step(step.id.chopped(step.name().size()) + name);
}

/// Unlike `rollout pause` and `rollout resume`, it can be repeated.
ProcedureCommand pausing(const ProcedurePlan &plan, const ClusterFile &file, bool pauses)
{
    return {plan.nodes.front(), withKubectl(u"{kubectl} patch "_s, file) +
                                    shellWord(plan.request.values.value(u"workload"_s)) +
                                    uR"( -p '{"spec":{"paused":%1}}')"_s.arg(pauses ? u"true" : u"false")};
}

ProcedureStep podStep(const QString &id, const char *title, const ProcedureCommand &command)
{
    return {.id = id,
            .title = {QString::fromUtf8(title)},
            .commands = {command},
            .exit = {{.id = id + u".confirmed"_s,
                      .question = {QString::fromUtf8(QT_TRANSLATE_NOOP("Wording", "Is this done?"))},
                      .isProvenByRun = true}}};
}

} // namespace

bool canSetAside(const ProcedurePlan &plan, const ProcedureStep &held)
{
    if (plan.request.values.value(held.id + u".asides"_s).toInt() >= MostAsides)
        return false;
    if (held.traits.has(PlanTrait::ReplacesPods))
        return plan.request.values.value(u"workload"_s).startsWith(u"deployment", Qt::CaseInsensitive);
    return held.isSoak && siblingOf(plan, held, u"drain"_s) && siblingOf(plan, held, u"undrain"_s);
}

std::array<ProcedureStep, 2> asideStepsOf(const ProcedurePlan &plan, const ProcedureStep &held, const ClusterFile &file)
{
    if (held.traits.has(PlanTrait::ReplacesPods))
        return {podStep(u"pause"_s, QT_TRANSLATE_NOOP("Wording", "Pause the rollout"), pausing(plan, file, true)),
                podStep(u"resume"_s, QT_TRANSLATE_NOOP("Wording", "Resume the rollout"), pausing(plan, file, false))};
    std::array steps{*siblingOf(plan, held, u"drain"_s), *siblingOf(plan, held, u"undrain"_s)};
    // Users suffer meanwhile, so what the soak saw of the other nodes counts.
    for (Gate &gate : steps[0].entry) {
        if (gate.kind == GateKind::UsersServed)
            gate.sinceStep = steps[0].id;
    }
    return steps;
}

QString originalOfAside(const QString &step)
{
    static const QRegularExpression Inserted(uR"(\Ahold\d+\.(.+\.(?:un)?drain|pause|resume)\z)"_s);
    return Inserted.match(step).captured(1);
}

ProcedurePlan withAside(ProcedurePlan plan, const QString &held, const ClusterFile &file)
{
    const auto place = std::ranges::find(plan.steps, held, &ProcedureStep::id);
    QString &count = plan.request.values[held + u".asides"_s];
    count = QString::number(count.toInt() + 1);
    std::array steps = asideStepsOf(plan, *place, file);
    steps[1].entry.push_back({.id = steps[1].id + u".before.confirmed"_s,
                              .question = {QString::fromUtf8(QT_TRANSLATE_NOOP(
                                  "Wording", "Have you fixed the cause? If you cannot, roll back."))}});
    const QString prefix = u"hold%1."_s.arg(count);
    for (ProcedureStep &step : steps) {
        step.id.prepend(prefix);
        step.isMixed = place->isMixed;
        step.back = {}; // the way back begins with draining in any case
        step.settles.clear();
        for (std::vector<Gate> *list : {&step.entry, &step.exit}) {
            for (Gate &gate : *list)
                gate.id.prepend(prefix);
        }
    }
    plan.steps.insert(place, steps.begin(), steps.end());
    return plan;
}

Result<ProcedurePlan> withAsides(Result<ProcedurePlan> plan, const ClusterFile &file)
{
    if (!plan)
        return plan;
    ProcedurePlan &made = plan.value();
    for (const QString &key : made.request.values.keys().filter(u".asides")) {
        const QString id = key.section(u'.', 0, -2);
        for (ProcedureStep &step : made.steps) {
            if (made.isRollback() && step.traits.has(PlanTrait::ReplacesPods))
                step.commands.push_back(pausing(made, file, false));
        }
        for (int left = made.step(id) ? made.request.values.take(key).toInt() : 0;
             left > 0 && canSetAside(made, *made.step(id)); --left)
            made = withAside(std::move(made), id, file);
    }
    return plan;
}

} // namespace rollcall::soak
