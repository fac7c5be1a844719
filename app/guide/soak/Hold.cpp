// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/soak/Hold.h"

#include "cluster/Roles.h"
#include "guide/gates/Judging.h"
#include "health/model/EvidenceJson.h"

using namespace Qt::StringLiterals;

namespace rollcall::soak {

const Gate *comparingGate(const ProcedureStep *step)
{
    if (!step)
        return nullptr;
    const auto gate = std::ranges::find(step->exit, GateKind::NoWorse, &Gate::kind);
    return gate == step->exit.end() ? nullptr : &*gate;
}

bool beginsChange(const ProcedureStep &step)
{
    return step.isMixed || !step.drained.isEmpty() || step.traits.has(PlanTrait::ChangesAll);
}

Sides sidesOf(const RolloutState &state, const ClusterState &cluster)
{
    const ProcedurePlan &plan = *state.plan;
    const QStringList &own = comparingGate(state.current())->nodes;
    const bool isShared = plan.step(PlanTrait::ChangesAll) != nullptr;
    const auto first =
        std::ranges::find(cluster.targets, own.value(0), [](const auto &each) { return each->settings.name; });
    const auto isPeer = [&](const TargetSettings &node) {
        return first != cluster.targets.end() && arePeers(node, (*first)->settings);
    };
    QStringList later;
    for (const ProcedureStep &step : std::span(plan.steps).subspan(state.step + 1))
        later += comparingGate(&step) && !isShared ? step.nodes : QStringList();
    if (std::ranges::all_of(plan.steps,
                            [&own](const ProcedureStep &step) { return step.nodes == own; })) // only these change
        later = plan.nodes;
    Sides sides{.version = plan.keys.isEmpty() ? plan.to : QString()};
    for (const TargetStatePtr &target : cluster.targets) {
        const QString &name = target->settings.name;
        if (!target->settings.isNode())
            continue;
        if (target->settings.isPod() ? target->version == plan.to : own.contains(name))
            sides.changed << name;
        else if (target->settings.isPod() ? target->version == plan.from
                                          : later.contains(name) && isPeer(target->settings))
            sides.unchanged << name;
        const SchemaFact *schema = current(target->facts.schema);
        const auto was = state.before.find(name);
        sides.hasMigrated |= schema && was != state.before.end() && !was->second.migrations.empty() &&
                             schema->migrations.size() > was->second.migrations.size();
    }
    return sides;
}

GateResult resultOf(const Comparison &comparison)
{
    if (const EvidencePtr worse = comparison.regression())
        return gates::result(GateResult::Verdict::NotYet, "{hold}", {{u"hold"_s, evidenceJson(*worse)}});
    const CanaryTest &test = comparison.test();
    if (test.result == CanaryTest::Result::Failed)
        return gates::result(GateResult::Verdict::NotYet,
                             QT_TRANSLATE_NOOP("Wording", "The canary's test has failed on {node}: {why}"),
                             {{u"node"_s, test.node}, {u"why"_s, test.cause}});
    const bool isUnclear = std::ranges::count(comparison.rows(), Level::Unclear, &Row::level) > 0;
    const auto compared = std::ranges::count_if(
        comparison.rows(), [](const Row &row) { return row.activity && row.level != Level::TooFew; });
    // Working reads say nothing of uploads. An activity has a row once users are known to use it.
    const auto unproven = std::ranges::find_if(comparison.rows(), [](const Row &row) {
        return row.activity && (row.activity->isOutage || row.activity->isTransfer) && row.level == Level::TooFew;
    });
    const bool isCovered = compared > 0 && unproven == comparison.rows().end();
    const bool awaitsTest = test.result == CanaryTest::Result::Pending && !comparison.hasWaited();
    if (!isUnclear && !awaitsTest && isCovered)
        return gates::result(
            GateResult::Verdict::Holds,
            QT_TRANSLATE_NOOP("Wording", "No activity with enough requests to compare is clearly worse than before."));
    if (!isUnclear && test.result == CanaryTest::Result::Passed)
        return gates::result(GateResult::Verdict::Holds,
                             QT_TRANSLATE_NOOP("Wording", "Too few requests were seen to compare, but the canary has "
                                                          "posted, uploaded and downloaded."));
    // A step without soak time leaves the proof to the soak that follows it.
    GateResult open = gates::result(
        comparison.soak() == Comparison::Soak::None ? GateResult::Verdict::Holds : GateResult::Verdict::Unknown,
        isUnclear    ? QT_TRANSLATE_NOOP("Wording", "Something may be worse, but not clearly.")
        : awaitsTest ? QT_TRANSLATE_NOOP("Wording", "The canary has not finished its test yet.")
        : compared > 0
            ? QT_TRANSLATE_NOOP("Wording", "Too few requests were seen to compare this activity: {activity}.")
            : QT_TRANSLATE_NOOP("Wording", "Too few requests were seen to compare any activity."));
    if (compared > 0 && !isCovered)
        open.evidence.values.insert(u"activity"_s, guideText(unproven->activity->title.constData()).toJson());
    open.isProven = false;
    open.isForPerson = open.isDoubtful =
        comparison.soak() == Comparison::Soak::Over && comparison.hasWaited() && !comparison.needsTime();
    return open;
}

GuideText reasonOf(const EvidencePtr &hold)
{
    return {.text = u"{hold}"_s, .values = {{u"hold"_s, evidenceJson(*hold)}}};
}

EvidencePtr holdOf(const RolloutState &state)
{
    // While its nodes are set aside, the step that is held is not the current one.
    for (std::size_t i = state.step; state.current() && i < state.plan->steps.size(); ++i) {
        if (const Gate *gate = comparingGate(&state.plan->steps[i]))
            return state.gates.contains(gate->id) && !state.isPassed(*gate)
                       ? evidenceFrom(state.gates.at(gate->id).evidence.values[u"hold"].toObject())
                       : EvidencePtr();
    }
    return {};
}

EvidencePtr holdToCheck(const RolloutState &state)
{
    EvidencePtr hold = holdOf(state);
    if (hold && state.gates.at(comparingGate(state.current())->id).since < state.times[state.step].enteredAt)
        hold.edit().work.isChecking = true;
    return hold;
}

} // namespace rollcall::soak
