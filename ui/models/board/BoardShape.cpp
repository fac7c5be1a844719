// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/models/board/BoardShape.h"

#include "cluster/Roles.h"
#include "health/model/Databases.h"
#include "health/tracking/BeliefBlocks.h"
#include "ui/models/board/BoardModel.h"

namespace rollcall {

namespace {

using Path = BoardShape::Path;

bool suffers(const TargetState &target, Code code)
{
    return std::ranges::any_of(target.findings,
                               [code](const Finding &each) { return each.code == code && !each.isPlanned; });
}

bool isReplicaServer(const TargetState &server)
{
    const DatabaseFact *status = statusOf(server.facts);
    return status ? status->isReplica : server.facts.databaseTrail.wasReplica.value_or(false);
}

QString islandLabel(const std::vector<TargetId> &island, const BeliefShape &links)
{
    const auto has = [&island](TargetId node) { return std::ranges::count(island, node) > 0; };
    if (island.size() == 1)
        return std::ranges::any_of(links.loners, has) ? BoardShape::tr("Sees no other node")
                                                      : BoardShape::tr("Sees others, but is not seen");
    const bool lacksOne =
        std::ranges::any_of(links.missing, [&has](const MissingLink &each) { return has(each.from) && has(each.to); });
    return lacksOne ? BoardShape::tr("Not all see each other") : BoardShape::tr("See each other");
}

void addIslands(BoardShape &shape, const BoardModel &model, BeliefBlock block)
{
    const ClusterState &state = model.state(0);
    shape.hasLists |= block.nodes.size() > 1;
    const std::vector<TargetId> all = block.nodes;
    std::erase_if(block.nodes, [&](TargetId node) {
        return !state.target(node).facts.reachability.isLive() || std::ranges::any_of(all, [&](TargetId peer) {
            return peer != node && !beliefOf(state.target(node), peer);
        });
    });
    if (block.nodes.size() < 2 || state.isPaused || state.isOffline)
        return;
    const BeliefShape links = shapeOf(block.nodes, [&state](TargetId from, TargetId to) {
        const std::optional<Belief> belief = beliefOf(state.target(from), to);
        return belief && isMemberBelief(*belief);
    });
    const int group = int(shape.islands.size());
    for (const std::vector<TargetId> &members : links.islands) {
        BoardShape::Island island{.names = {}, .label = islandLabel(members, links), .group = group};
        for (BoardShape::Part &node : shape.nodes) {
            if (std::ranges::count(members, model.target(node.row)) == 0)
                continue;
            node.island = int(shape.islands.size());
            island.names << model.tile(node.row)->name;
            if (!links.isWhole())
                island.state = std::max(island.state, model.tile(node.row)->state);
        }
        shape.islands.push_back(std::move(island));
    }
}

} // namespace

Path BoardShape::pathBetween(const TargetState &proxy, const TargetState &node)
{
    if (std::ranges::any_of(proxy.findings, [&node](const Finding &each) {
            return each.evidence->proxy.blocked->contains(node.settings.name);
        }))
        return Path::Broken;
    if (!proxy.facts.reachability.isLive() || !servesUsers(node.settings))
        return Path::Unobserved;
    // A node that only times out may be cut off from this computer alone.
    const Reachability &own = node.facts.reachability;
    const bool refuses = own.kind == Reachability::Kind::Down && own.failure == NetFailure::Refused;
    if (suffers(node, Code::ProxyNodeNotReached) || (refuses && suffers(node, Code::NodeUnreachable)))
        return Path::Broken;
    return own.kind != Reachability::Kind::Down && proxy.reaches && std::ranges::count(*proxy.reaches, node.id) > 0
               ? Path::Works
               : Path::Unobserved;
}

std::size_t BoardShape::endOfFrame(std::size_t first, std::size_t end) const
{
    std::size_t last = first;
    for (std::size_t i = first; i < end && (nodes[i].island == nodes[first].island || nodes[i].island < 0); ++i)
        last = nodes[i].island == nodes[first].island ? i : last;
    return last + 1;
}

BoardShape BoardShape::of(const BoardModel &model)
{
    if (model.isFiltered() || model.rowCount() != model.tileCount() + 1)
        return {};
    const ClusterState &state = model.state(0);
    const bool isSplit = std::ranges::contains(state.confirmedFindings(), Code::ClusterSplit, &Finding::code);
    if (state.file->nodes.empty() || state.file->nodes.size() > (isSplit ? MostNodesOfSplit : MostNodes))
        return {};
    const auto proxy =
        std::ranges::find_if(state.targets, [](const TargetStatePtr &each) { return each->settings.isProxy; });
    BoardShape shape;
    shape.hasProxy = proxy != state.targets.end();
    for (const TargetStatePtr &each : state.targets) {
        const TargetState &target = *each;
        const int row = model.rowOf(model.cluster(0), target.id);
        if (row < 0)
            return {};
        if (target.settings.isNode())
            shape.nodes.push_back(
                {.row = row, .up = proxy == state.targets.end() ? Path::Unobserved : pathBetween(**proxy, target)});
        else if (target.settings.isDatabase)
            shape.stores.insert(isReplicaServer(target) ? shape.stores.end() : shape.stores.begin(), {.row = row});
        else
            shape.front.push_back({.row = row});
    }
    for (auto *chips : {&shape.front, &shape.stores}) {
        for (Part &chip : *chips)
            chip.letters = model.tile(chip.row)->detail().size();
    }
    for (BeliefBlock &block : beliefBlocks(state))
        addIslands(shape, model, std::move(block));
    return shape.nodes.size() > MostNodes && shape.islands.size() < 2 ? BoardShape() : shape;
}

} // namespace rollcall
