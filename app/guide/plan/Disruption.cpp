// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/plan/Disruption.h"

#include "cluster/ProductProfile.h"
#include "cluster/Roles.h"
#include "health/model/Databases.h"
#include "health/model/RestartRisk.h"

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
    if (findReason(plan, PlanReason::Kind::Downtime))
        return;
    const auto lacksRole = [&steps](const Node &node) {
        return node.role.isEmpty() && steps.nodes.contains(node.name);
    };
    if (profileOf(steps.product).isAnyServer &&
        (state.file->kubernetes || std::ranges::any_of(state.file->nodes, lacksRole)))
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

void remarkOnReach(Plan &plan, const ProcedurePlan &steps, const ClusterState &state)
{
    if (state.file->kubernetes)
        return;
    QStringList alone;
    QStringList foreign;
    bool isProxySeen = !state.file->proxy.kind.isEmpty();
    for (const TargetStatePtr &target : state.targets) {
        const TargetSettings &node = target->settings;
        isProxySeen = isProxySeen || !target->facts.software.isEmpty();
        if (node.isNode() && !nodeRole(node).isWatchedOnly && !steps.nodes.contains(node.name))
            (node.product == steps.product ? alone : foreign).append(node.name);
    }
    const auto usesProxy = [](const ProcedureStep &step) {
        return std::ranges::count(step.commands, u"proxy"_s, &ProcedureCommand::host) > 0;
    };
    using enum PlanReason::Kind;
    if (!isProxySeen && std::ranges::any_of(steps.steps, usesProxy))
        plan.remarks.push_back({ProxyAssumed});
    if (!alone.isEmpty())
        plan.remarks.push_back({NodesLeftOut, PlanReason::Weight::Remark, {{u"names"_s, alone.join(u", "_s)}}});
    if (!foreign.isEmpty() && steps.request.node.isEmpty())
        plan.remarks.push_back({NodesLeftOut,
                                PlanReason::Weight::Remark,
                                {{u"names"_s, foreign.join(u", "_s)}, {u"product"_s, steps.product}}});
}

QMap<QString, QString> whyDowntime(const ProcedurePlan &steps)
{
    std::map<QString, QStringList> reasons;
    for (const ProcedureStep &step : steps.steps) {
        if (!steps.isDowntime(step))
            continue;
        if (step.drained.size() > 1 || steps.nodes.size() == 1)
            return {};
        const QString node = step.drained.value(0);
        const QString carried = steps.request.values.value(node + u".carries"_s);
        reasons[carried.isEmpty() ? u"alone"_s : u"shared"_s]
            << (carried.isEmpty() ? node : u"%1 (%2)"_s.arg(node, carried));
    }
    QMap<QString, QString> values;
    for (auto &[name, nodes] : reasons) {
        nodes.removeDuplicates();
        values.insert(name, nodes.join(u", "_s));
    }
    return values;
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
