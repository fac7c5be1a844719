// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/plan/Stages.h"

#include <QCoreApplication>
#include <algorithm>
#include <span>

namespace rollcall {

using namespace Qt::StringLiterals;

std::vector<StepStage> stagesOf(const ProcedurePlan &plan)
{
    const auto isSwitch = [](const ProcedureStep &step) {
        return !step.traits.has(PlanTrait::AsksFirst) &&
               (!step.drained.isEmpty() || step.traits.has(PlanTrait::ChangesAll) ||
                step.traits.has(PlanTrait::ReplacesPods));
    };
    const auto &steps = plan.steps;
    const auto first = std::size_t(std::ranges::find_if(steps, isSwitch) - steps.begin());
    const auto end = std::size_t(std::find_if(steps.rbegin(), steps.rend(), isSwitch).base() - steps.begin());
    std::vector<StepStage> stages;
    bool hasTurns = false;
    for (std::size_t i = 0; i < steps.size(); ++i) {
        const ProcedureStep &step = steps[i];
        const bool isTurn = !step.nodes.isEmpty() && step.nodes.size() < plan.nodes.size() &&
                            step.drained.size() < plan.nodes.size() && !step.traits.has(PlanTrait::Downloads) &&
                            !step.traits.has(PlanTrait::BacksUp);
        hasTurns |= isTurn;
        const char *name = isTurn                  ? "{nodes}"
                           : first == steps.size() ? QT_TRANSLATE_NOOP("Wording", "Steps")
                           : i < first             ? QT_TRANSLATE_NOOP("Wording", "Prepare")
                           : i < end               ? QT_TRANSLATE_NOOP("Wording", "Switch")
                           : hasTurns              ? QT_TRANSLATE_NOOP("Wording", "Finish")
                                                   : QT_TRANSLATE_NOOP("Wording", "Prove");
        StepStage stage{{QString::fromUtf8(name)}, isTurn ? step.nodes : QStringList(), i};
        if (isTurn)
            stage.name.values = {{u"nodes"_s, namesValue(step.nodes)}};
        if (stages.empty() || stages.back().name != stage.name)
            stages.push_back(std::move(stage));
        stages.back().end = i + 1;
        stages.back().cutsOff |= plan.isDowntime(step);
    }
    return stages;
}

std::vector<std::vector<StepStage>> foldedStagesOf(const ProcedurePlan &plan, std::size_t first, std::size_t end)
{
    const auto stepsOf = [&plan](const StepStage &stage) {
        return std::span(plan.steps).subspan(stage.first, stage.end - stage.first);
    };
    const auto repeats = [&](const StepStage &next, const StepStage &one) {
        return !one.nodes.isEmpty() && !next.nodes.isEmpty() && one.cutsOff == next.cutsOff &&
               std::ranges::equal(stepsOf(one), stepsOf(next), {}, &ProcedureStep::name, &ProcedureStep::name);
    };
    std::vector<std::vector<StepStage>> folded;
    for (StepStage stage : stagesOf(plan)) {
        stage.first = std::max(stage.first, first);
        stage.end = std::min(stage.end, end);
        if (stage.first >= stage.end)
            continue;
        if (folded.empty() || !repeats(stage, folded.back().front()))
            folded.emplace_back();
        folded.back().push_back(std::move(stage));
    }
    return folded;
}

QStringList laterNodesOf(const std::vector<StepStage> &turns)
{
    QStringList nodes;
    for (const StepStage &turn : std::span(turns).subspan(1))
        nodes += turn.nodes;
    return nodes;
}

QString effectOf(const StepStage &stage, const ProcedurePlan &plan, const Wording::Language &language)
{
    QStringList sentences;
    for (std::size_t i = stage.first; i < stage.end; ++i)
        sentences << plan.steps[i].title.asSentence(language);
    return sentences.join(u' ');
}

} // namespace rollcall
