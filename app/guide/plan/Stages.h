// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/procedure/Procedure.h"

namespace rollcall {

/// Steps that follow each other and belong together: the preparation, one node's turn, the switch, the proof.
struct StepStage
{
    GuideText name;
    QStringList nodes = {}; ///< empty unless it is their turn
    std::size_t first = 0;
    std::size_t end = 0;
    bool cutsOff = false;
};

std::vector<StepStage> stagesOf(const ProcedurePlan &plan);
/// The stages of the steps from `first` to before `end`. Nodes that take the same steps in turn share an entry.
std::vector<std::vector<StepStage>> foldedStagesOf(const ProcedurePlan &plan, std::size_t first = 0,
                                                   std::size_t end = SIZE_MAX);
/// Those of all turns but the first.
QStringList laterNodesOf(const std::vector<StepStage> &turns);
/// The titles of its steps, as sentences.
QString effectOf(const StepStage &stage, const ProcedurePlan &plan, const Wording::Language &language);

} // namespace rollcall
