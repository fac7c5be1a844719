// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/procedure/FirstStart.h"

#include "health/model/Databases.h"

namespace rollcall::firstStart {

using namespace Qt::StringLiterals;

namespace {

constexpr auto TransactionsKey = "openTransactions"_L1;
constexpr auto TriedKey = "triedMigrations"_L1;

} // namespace

const ProcedureStep *stepIn(const ProcedurePlan &plan)
{
    return plan.kind().isUpgrade() ? plan.step(PlanTrait::Migrates) : nullptr;
}

void remember(ProcedureRequest &stage, const ClusterState &cluster, const std::optional<TrialResult> &trial,
              bool mayLock)
{
    if (isOver(cluster, stage.to))
        return;
    if (trial) {
        QStringList lines{u"0 "_s + trial->schemaName};
        for (const TrialResult::Migration &each : trial->migrations)
            lines << QString::number(each.seconds, 'f', 3) + u' ' + each.name;
        stage.values.insert(TriedKey, lines.join(u'\n'));
        mayLock = std::ranges::any_of(trial->migrations, [](const auto &each) { return !each.locks.empty(); });
    }
    if (mayLock)
        stage.values.insert(TransactionsKey, primaryOf(cluster) ? u"checked"_s : u"unchecked"_s);
}

void addGate(ProcedurePlan &plan)
{
    const ProcedureStep *step = stepIn(plan);
    if (!step || plan.request.values.value(TransactionsKey) != "checked"_L1)
        return;
    plan.steps[std::size_t(step - plan.steps.data())].entry.push_back(
        {.id = step->id + u".before."_s + gateKindName(GateKind::NoOpenTransactions),
         .kind = GateKind::NoOpenTransactions,
         .question = {QString::fromUtf8(QT_TRANSLATE_NOOP("Wording", "Have all long transactions and dumps ended?"))}});
}

bool isUnchecked(const ProcedurePlan &plan)
{
    return plan.request.values.value(TransactionsKey) == "unchecked"_L1;
}

std::vector<TrialResult::Migration> triedMigrations(const ProcedurePlan &plan)
{
    std::vector<TrialResult::Migration> tried;
    for (const QString &line : plan.request.values.value(TriedKey).split(u'\n', Qt::SkipEmptyParts))
        tried.push_back({.name = line.section(u' ', 1), .seconds = line.section(u' ', 0, 0).toDouble()});
    return tried;
}

bool isOver(const ClusterState &cluster, const QString &version)
{
    return std::ranges::any_of(cluster.targets, [&version](const TargetStatePtr &node) {
        return node->settings.isNode() && node->facts.reachability.isLive() && node->version == version;
    });
}

} // namespace rollcall::firstStart
