// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/plan/Stages.h"

#include <QCoreApplication>
#include <algorithm>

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

QString effectOf(const StepStage &stage, const ProcedurePlan &plan, const Wording::Language &language)
{
    QStringList sentences;
    for (std::size_t i = stage.first; i < stage.end; ++i)
        sentences << plan.steps[i].title.asSentence(language);
    return sentences.join(u' ');
}

} // namespace rollcall
