// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/models/bundle/BundleComparison.h"
#include "bundle/archive/MemoryLimits.h"
#include "bundle/archive/OpenedFiles.h"
#include "health/wording/Wording.h"
#include <QFileInfo>
#include <map>
#include <memory>
#include <optional>
#include <tuple>

using namespace Qt::StringLiterals;

namespace rollcall {

Result<ClusterInventory> BundleComparison::read(const QStringList &paths, const std::atomic<bool> &isCancelled)
{
    const auto files = openFiles(paths, isCancelled);
    if (!files)
        return files.error();
    ClusterInventory inventory = inventoryOf(*files.value());
    if (inventory.nodes.empty())
        return Error{
            u"compare.no_nodes"_s,
            inventory.unread.value(
                0, tr("It has no version or configuration of any node. Choose a bundle or a support packet."))};
    return inventory;
}

ClusterStatePtr BundleComparison::stateOf(const ClusterInventory &files)
{
    const auto known = [](const QString &text) { return text.isEmpty() ? std::nullopt : std::optional(text); };
    auto state = std::make_shared<ClusterState>();
    state->file = std::make_shared<const ClusterFile>();
    for (const NodeInventory &node : files.nodes) {
        auto target = std::make_shared<TargetState>();
        target->id = TargetId{int(state->targets.size())};
        target->settings.name = node.name;
        target->settings.product = node.product;
        target->settings.role = node.role;
        target->version = target->build = known(node.version);
        target->schemaVersion = known(node.schema);
        target->facts.reachability.kind = Reachability::Kind::Answers;
        state->targets.push_back(std::move(target));
    }
    return state;
}

/// Translates what compareOverTime() appends to a name.
QString BundleComparison::withSide(const QString &node)
{
    for (const auto &[ending, text] :
         {std::pair(u" (before)"_s, tr("%1 (before)")), std::pair(u" (after)"_s, tr("%1 (after)"))}) {
        if (node.endsWith(ending))
            return text.arg(node.chopped(ending.size()));
    }
    return node;
}

CompareSheet BundleComparison::of(const InventoryComparison &comparison)
{
    using Kind = CompareWords::Kind;
    using Look = TextGrid::Cell::Look;
    std::map<std::tuple<Kind, QString, QString, QString>, QStringList> changes;
    for (const auto &[kind, key, values, node] : comparison.differences)
        changes[{kind, CompareWords::name(kind, key), CompareWords::value(kind, values.front().second),
                 CompareWords::value(kind, values.back().second)}]
            << node;
    CompareSheet sheet = CompareWords::sheet({{tr("Before"), 1.4}, {tr("After"), 1.4}, {tr("Nodes"), 1.2}});
    for (const auto &[change, nodes] : changes) {
        const auto &[kind, name, before, after] = change;
        const bool isSetting = kind == Kind::Setting;
        TextGrid &grid = isSetting ? sheet.settings : sheet.software;
        grid.rows.push_back({name + nodes.front(),
                             {{name, Look::Plain, isSetting},
                              {before, Look::Plain, isSetting},
                              {after == before ? tr("%1, different").arg(after) : after, Look::Odd, isSetting},
                              CompareWords::list(nodes)},
                             Severity::Info});
    }
    for (InventoryComparison::Omission omission : comparison.omissions) {
        for (QString &node : omission.nodes)
            node = withSide(node);
        sheet.gaps << CompareWords::gap(omission);
    }
    sheet.gaps.removeDuplicates();
    if (comparison.compared.isEmpty())
        return {.emptyTitle = tr("Nothing could be compared"), .emptyText = sheet.gaps.join(u' ')};
    if (changes.empty())
        sheet.noDifference =
            tr("No differences in what could be read from %1.").arg(CompareWords::list(comparison.compared).text);
    return sheet;
}

CompareSheet BundleComparison::ofFiles(const QString &before, const QString &after,
                                       const std::atomic<bool> &isCancelled)
{
    std::vector<ClusterInventory> sides;
    QStringList unread;
    for (const QString &path : {before, after}) {
        const QString name = Wording::plain(QFileInfo(path).fileName());
        Result<ClusterInventory> side = unlessOutOfMemory([&] { return read({path}, isCancelled); });
        if (!side)
            return {.emptyTitle = tr("Cannot read %1").arg(name),
                    .emptyText = Wording::plain(side.error().message, 600)};
        if (!side.value().unread.isEmpty())
            unread << tr("Not read in %1: %2").arg(name, CompareWords::list(side.value().unread).text);
        sides.push_back(std::move(side).value());
    }
    CompareSheet sheet = of(compareOverTime(sides.front(), sides.back()));
    sheet.gaps += unread;
    return sheet;
}

} // namespace rollcall
