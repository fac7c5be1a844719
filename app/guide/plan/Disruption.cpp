// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/plan/Disruption.h"

#include "cluster/ProductProfile.h"
#include "health/state/Databases.h"
#include "health/state/RestartRisk.h"

#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

bool hasUndescribedMigration(const Plan &plan, const UpgradeData &data, const std::vector<PlanNote> &migrations)
{
    if (!plan.path.empty() && plan.from < data.locksCompleteFrom)
        return true;
    const Release *line = data.release(plan.to);
    return line && std::ranges::any_of(line->patchesWithMigrations, [&](const Version &patch) {
               return plan.from < patch && patch <= plan.to &&
                      std::ranges::none_of(migrations,
                                           [&patch](const PlanNote &row) { return row.note.since == patch; });
           });
}

} // namespace

void remarkOnLocks(Plan &plan, const UpgradeData &data)
{
    std::vector<PlanNote> migrations = allNotes(plan);
    std::erase_if(migrations, [](const PlanNote &row) {
        return row.note.kind != "migration"_L1 || row.part == PlanNote::Part::NotConcerned;
    });
    QStringList tables;
    bool mayLock = hasUndescribedMigration(plan, data, migrations);
    for (const PlanNote &row : migrations) {
        const QString lock = row.note.lock.section(u',', 0, 0);
        // Even a brief one waits for open transactions, and all readers queue behind it.
        if (lock == "access exclusive"_L1 && !row.note.tables.isEmpty())
            tables << row.note.tables.front().toLower() << row.note.alsoLocks;
        else if (lock != "none"_L1 && lock != "row exclusive"_L1 && lock != "share update exclusive"_L1)
            mayLock = true;
    }
    tables.sort();
    tables.removeDuplicates();
    if (!tables.isEmpty())
        plan.remarks.push_back({PlanReason::Kind::BlocksReads,
                                PlanReason::Weight::Remark,
                                {{u"tables"_s, tables.mid(0, 3).join(u", "_s)}}});
    else if (mayLock)
        plan.remarks.push_back({PlanReason::Kind::LocksUnknown});
}

void remarkOnStoppedNodes(Plan &plan, const ProcedurePlan &steps, const ClusterState &state)
{
    if (profileOf(steps.product).isAnyServer)
        plan.remarks.push_back({PlanReason::Kind::PeersUnknown});
    if (!RestartRisk::of(steps.product).stopsParts || state.file->kubernetes)
        return;
    const TargetState *database = state.file->database.servers.size() == 1
                                      ? databaseNamed(state, state.file->database.servers.front().name)
                                      : primaryOf(state);
    for (const TargetStatePtr &node : state.targets) {
        const QString &name = node->settings.name;
        if (database && database->settings.url.host() == node->settings.url.host() &&
            std::ranges::any_of(steps.steps, [&name](const auto &step) { return step.worked.contains(name); })) {
            plan.remarks.push_back({PlanReason::Kind::Downtime,
                                    PlanReason::Weight::Remark,
                                    {{u"server"_s, database->settings.name}, {u"node"_s, name}}});
            return;
        }
    }
    plan.remarks.push_back({PlanReason::Kind::StopsParts});
}

const PlanReason *disruptionOf(const Plan &plan)
{
    const auto found = std::ranges::find_if(plan.remarks, [](const PlanReason &remark) {
        using enum PlanReason::Kind;
        return remark.kind == BlocksReads || remark.kind == LocksUnknown || remark.kind == StopsParts ||
               remark.kind == PeersUnknown || remark.kind == BlocksWrites;
    });
    return found == plan.remarks.end() ? nullptr : &*found;
}

bool isBeyondData(const Plan &plan)
{
    return std::ranges::any_of(plan.reasons, [](const PlanReason &reason) {
        using enum PlanReason::Kind;
        return reason.kind == ReleaseUnknown || reason.kind == StartUnknown || reason.kind == VersionUnknown ||
               reason.kind == NotesMissing;
    });
}

} // namespace rollcall
