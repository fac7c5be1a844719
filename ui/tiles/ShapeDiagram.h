// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/models/board/BoardShape.h"
#include "ui/tiles/BoardLayout.h"
#include "ui/tiles/TilePainter.h"

#include <span>

namespace rollcall {

/// The room that the chips of the parts need; see PartStrip. Empty if there are none.
struct PartsSize
{
    QSize inRow = {0, 0};
    QSize inColumn = {0, 0};
    bool operator==(const PartsSize &) const = default;
};

/// Places the tiers of a BoardShape below each other, or side by side for one node. Paints the links from the proxy,
/// and a frame around the nodes that see each other. Of many nodes, it shows only the frames, with chips in them.
class ShapeDiagram
{
public:
    ShapeDiagram(const Theme &theme, const BoardModel &model, const TilePainter &tiles, const TilePainter &chips,
                 int width, const PartsSize &parts);

    /// Whether the model has a shape, and the width is enough for every name and cause.
    bool isReadable() const { return m_isReadable; }
    bool isGrouped() const { return m_shape.nodes.size() > BoardShape::MostNodes; }
    bool showsIslands() const { return !m_shape.islands.empty(); }
    BoardLayout layout() const;
    /// Left free for the parts; empty if they do not fit beside the database servers.
    const QRect &placeOfParts() const { return m_parts; }
    void paint(QPainter &painter) const;

private:
    struct Box
    {
        BoardShape::Part part;
        QRect rect;
    };
    using Tier = std::vector<Box>;

    bool placeSideways(const BoardModel &model, const TilePainter &tiles, const TilePainter &chips, QSize parts);
    /// Returns the point after its last box. `after` pixels stay free there.
    QPoint placeLine(Tier &tier, std::span<const BoardShape::Part> parts, const std::vector<int> &widths, int height,
                     int gap, int after = 0);
    Tier placeChips(const BoardModel &model, const std::vector<BoardShape::Part> &parts, const TilePainter &chips,
                    QSize beside = {0, 0});
    void placeNodes(const BoardModel &model, const TilePainter &tiles);
    void placeGroups(const BoardModel &model, const TilePainter &chips);
    int frameTop() const;
    void paintLinks(QPainter &painter) const;
    void paintLink(QPainter &painter, const QPolygon &line, BoardShape::Path path) const;
    void paintBreak(QPainter &painter, const QPointF &centre) const;
    void paintFrame(QPainter &painter, const QRect &tiles, const BoardShape::Island &island,
                    const QString &label) const;
    void paintGroups(QPainter &painter) const;
    void paintIslands(QPainter &painter) const;

    const Theme *m_theme;
    BoardShape m_shape;
    int m_width;
    int m_bottom = 0; ///< of the tiers placed so far
    bool m_isReadable = true;
    bool m_isSideways = false;
    QRect m_parts;
    Tier m_front;
    Tier m_nodes;
    Tier m_stores;
};

} // namespace rollcall
