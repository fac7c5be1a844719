// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/models/BoardShape.h"
#include "ui/tiles/BoardLayout.h"
#include "ui/tiles/TilePainter.h"

#include <span>

namespace rollcall {

/// Places the tiers of a BoardShape below each other, and paints their links.
class ShapeDiagram
{
public:
    ShapeDiagram(const Theme &theme, const BoardModel &model, const TilePainter &tiles, const TilePainter &chips,
                 int width);

    /// Whether the model has a shape, and the width is enough for every name and cause.
    bool isReadable() const { return m_isReadable; }
    BoardLayout layout() const;
    /// Where the line to the other parts leaves the bottom edge; absent if there is none.
    std::optional<int> trunk() const { return m_trunk; }
    void paint(QPainter &painter) const;

private:
    struct Box
    {
        BoardShape::Part part;
        QRect rect;
    };
    using Tier = std::vector<Box>;

    void placeLine(Tier &tier, std::span<const BoardShape::Part> parts, const std::vector<int> &widths, int height,
                   int gap);
    Tier placeChips(const BoardModel &model, const std::vector<BoardShape::Part> &parts, const TilePainter &chips);
    void placeNodes(const BoardModel &model, std::span<const BoardShape::Part> parts, const TilePainter &tiles);
    void paintLinks(QPainter &painter, const Tier &upper, const Tier &lower) const;
    void paintLink(QPainter &painter, const QPolygon &line, BoardShape::Path path, const QString &label = {}) const;

    const Theme *m_theme;
    int m_width;
    int m_bottom = 0; ///< of the tiers placed so far
    bool m_isReadable = true;
    std::optional<int> m_trunk;
    Tier m_front;
    Tier m_nodes;
    Tier m_stores;
};

} // namespace rollcall
