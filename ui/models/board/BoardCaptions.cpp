// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/models/board/BoardCaptions.h"
#include "health/model/Healthy.h"
#include "ui/models/board/BoardModel.h"

namespace rollcall {

BoardCaptions BoardCaptions::of(const BoardModel &model)
{
    const std::vector<BoardModel::Section> sections = model.sections();
    if (model.tileCount() == 0)
        return {};
    if (sections.size() > 1)
        return {tr("%n cluster(s)", nullptr, int(sections.size())), {}};

    const BoardModel::Section &section = sections.front();
    const ClusterState &state = model.state(0);
    const int nodes = section.tiles - section.sick - section.shared;
    bool areHealthy = !state.isPaused && !state.isOffline;
    for (int i = 1; areHealthy && i <= nodes; ++i) {
        const TargetState &node = state.target(model.target(section.sick + i));
        areHealthy = node.state == State::Ok && hasGoodAnswer(node) && !isOutdated(state, node);
    }
    const QString rest = nodes == 0   ? QString()
                         : areHealthy ? tr("%n healthy node(s)", nullptr, nodes)
                                      : tr("%n node(s)", nullptr, nodes);
    if (section.sick == 0)
        return {rest, {}};
    return {tr("%n need(s) attention", nullptr, section.sick), rest};
}

} // namespace rollcall
