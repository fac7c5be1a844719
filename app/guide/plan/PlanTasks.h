// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/plan/Plan.h"
#include "guide/procedure/Procedure.h"

namespace rollcall {

/// Something that an upgrade note asks a person to do. Its texts are English.
struct PlanTask
{
    enum class Due { Before, AfterBackup, FirstStart, After };
    static constexpr QLatin1StringView OpenTransactions{"open-transactions"};

    QString id; ///< of its note or rule
    Version since;
    Due due = Due::Before;
    QString title;
    QString action;
    QString sql = {};
    QString condition = {};  ///< empty: it is known to apply
    QString rows = {};       ///< see PlanNote
    QString laterStage = {}; ///< empty: it belongs to the first

    /// The index of the step at which it is due; the number of steps for what comes after them.
    std::size_t stepIn(const ProcedurePlan &steps) const;
};

/// Those that may apply to the cluster, in the order in which they are due.
std::vector<PlanTask> tasksOf(const Plan &plan, const UpgradeData &data);

/// Names the tasks of the first stage in its request, and so in the journal.
void rememberTasks(ProcedureRequest &stage, const std::vector<PlanTask> &tasks);
/// The remembered tasks of a step. Texts and SQL come from the upgrade data, because a journal could forge them.
std::vector<PlanTask> tasksAt(const ProcedurePlan &steps, std::size_t step);
/// The titles of the remembered notes on what fails while two versions run.
QStringList faultsWhileMixed(const ProcedurePlan &steps);

} // namespace rollcall
