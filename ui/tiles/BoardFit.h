// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/models/board/BoardModel.h"
#include "ui/tiles/BoardLayout.h"
#include "ui/tiles/ShapeDiagram.h"
#include "ui/tiles/TilePainter.h"

namespace rollcall {

/// The sizes of tiles that suit a board's room, and their layout. Healthy nodes shrink first.
struct BoardFit
{
    TilePainter large; ///< also paints the headers
    TilePainter small;
    BoardLayout layout;
    std::optional<ShapeDiagram> diagram = {}; ///< absent: the tiles stand in grids
    int captionHeight = 0;                    ///< see BoardLayout::Measures

    /// `density` is the user's choice. On the wall, everything fits into `room`; otherwise healthy nodes become small
    /// if large ones do not fit. `room` is without the parts, which a diagram may take in.
    static BoardFit make(const Theme &theme, const BoardModel &model, Density density, const QSize &room,
                         const PartsSize &parts = {});
};

} // namespace rollcall
