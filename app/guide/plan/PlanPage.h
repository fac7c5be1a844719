// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/plan/PlanOutline.h"

namespace rollcall {

enum class PlanForm {
    Brief,
    Detailed,
    Markdown, ///< detailed, with boxes to tick
};

/// A plan as text, without its checks and steps. `title` is for a procedure that is no upgrade.
QString planPage(const Preparation &prepared, const PlanOutline &outline, const QString &title, PlanForm form,
                 const Wording &wording = Wording());

/// dueTasks() as lines for a terminal.
QStringList dueTaskLines(const ProcedurePlan &steps, std::size_t step);

} // namespace rollcall
