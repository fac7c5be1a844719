// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/models/BoardShape.h"

#include "cluster/Roles.h"
#include "diagnosis/Diagnosis.h"
#include "health/parts/PartKind.h"
#include "health/parts/PartStates.h"
#include "health/state/Databases.h"
#include "ui/models/BoardModel.h"
#include "ui/models/Words.h"

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

using Path = BoardShape::Path;

bool suffers(const TargetState &target, Code code)
{
    return std::ranges::any_of(target.findings,
                               [code](const Finding &each) { return each.code == code && !each.isPlanned; });
}

BoardShape::Part serverPart(int row, const TargetState &server)
{
    const DatabaseFact *status = statusOf(server.facts);
    const bool isReplica = status ? status->isReplica : server.facts.databaseTrail.wasReplica.value_or(false);
    const Path stream = suffers(server, Code::DatabaseReplicaDisconnected) ? Path::Broken
                        : status && status->isStreaming                    ? Path::Works
                                                                           : Path::Unobserved;
    return {.row = row, .up = isReplica ? stream : Path::Unobserved, .isReplica = isReplica};
}

void linkNodes(BoardShape &shape, const BoardModel &model, const PartState &part)
{
    // What all nodes fail with has a red chip, and their links are not to blame.
    const bool isOfLink =
        !part.type->isEach && (part.target.isValid() || part.failing.size() < servingNodeCount(*model.state(0).file));
    for (BoardShape::Part &node : shape.nodes) {
        const bool fails = std::ranges::count(part.failing, model.target(node.row)) > 0;
        if (fails && isOfLink) {
            node.down = Path::Broken;
            node.label += (node.label.isEmpty() ? QString() : u", "_s) + partLabel(part, words::wording());
        } else if (fails || std::ranges::count(part.working, model.target(node.row)) > 0) {
            node.down = std::max(node.down, Path::Works);
        }
    }
}

void linkParts(BoardShape &shape, const BoardModel &model)
{
    std::ranges::stable_sort(shape.stores, {}, &BoardShape::Part::isReplica);
    for (const PartState &part : diagnosedParts(model.state(0))) {
        linkNodes(shape, model, part);
        shape.hasOtherParts |= !part.target.isValid();
        if (!shape.stores.empty() && part.target == model.target(shape.stores.front().row) &&
            !(part.working.empty() && part.failing.empty()))
            shape.stores.front().up = Path::Works;
    }
    // Without exactly one primary, nothing tells which server the nodes and the replicas use.
    if (std::ranges::count(shape.stores, false, &BoardShape::Part::isReplica) != 1) {
        for (BoardShape::Part &server : shape.stores)
            server.up = Path::Unobserved;
    }
}

} // namespace

Path BoardShape::pathBetween(const TargetState &proxy, const TargetState &node)
{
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

BoardShape BoardShape::of(const BoardModel &model)
{

    if (model.isFiltered() || model.rowCount() != model.tileCount() + 1)
        return {};
    const ClusterState &state = model.state(0);
    if (state.file->nodes.empty() || state.file->nodes.size() > MostNodes)
        return {};
    const auto proxy =
        std::ranges::find_if(state.targets, [](const TargetStatePtr &each) { return each->settings.isProxy; });
    BoardShape shape;
    for (const TargetStatePtr &each : state.targets) {
        const TargetState &target = *each;
        const int row = model.rowOf(model.cluster(0), target.id);
        if (row < 0)
            return {};
        if (target.settings.isNode())
            shape.nodes.push_back(
                {.row = row, .up = proxy == state.targets.end() ? Path::Unobserved : pathBetween(**proxy, target)});
        else if (target.settings.isDatabase)
            shape.stores.push_back(serverPart(row, target));
        else
            shape.front.push_back({.row = row, .down = target.settings.isProxy ? Path::Works : Path::Unobserved});
    }
    for (auto *chips : {&shape.front, &shape.stores}) {
        for (Part &chip : *chips)
            chip.letters = model.tile(chip.row)->detail().size();
    }
    linkParts(shape, model);
    return shape;
}

} // namespace rollcall
