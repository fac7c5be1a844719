// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/tiles/ShapeDiagram.h"

#include "ui/models/BoardModel.h"
#include "ui/theme/StateShape.h"

#include <QPainter>
#include <numeric>

namespace rollcall {

ShapeDiagram::ShapeDiagram(const Theme &theme, const BoardModel &model, const TilePainter &tiles,
                           const TilePainter &chips, int width)
    : m_theme(&theme), m_width(width)
{
    const BoardShape shape = BoardShape::of(model);
    m_isReadable = !shape.nodes.empty();
    if (!m_isReadable)
        return;
    m_front = placeChips(model, shape.front, chips);
    placeNodes(model, shape.nodes, tiles);
    m_stores = placeChips(model, shape.stores, chips);
    const auto isLinked = [](const BoardShape::Part &node) { return node.down != BoardShape::Path::Unobserved; };
    if (!shape.hasOtherParts || std::ranges::none_of(shape.nodes, isLinked))
        return;
    if (m_stores.empty()) {
        m_trunk = (width - 1) / 2;
        m_bottom += theme.unit(1.75) - theme.unit(1); // the nodes' level line becomes the bottom edge
    } else {
        const int beside = std::min(m_stores.back().rect.right() + theme.unit(2), width - theme.unit(0.5));
        m_trunk = std::max(m_nodes.back().rect.center().x(), beside);
    }
}

void ShapeDiagram::placeLine(Tier &tier, std::span<const BoardShape::Part> parts, const std::vector<int> &widths,
                             int height, int gap)
{
    const int taken = std::reduce(widths.begin(), widths.end(), gap * (int(widths.size()) - 1));
    m_isReadable &= taken <= m_width - m_theme->unit(2);
    // Between two lines of nodes, links run to both other tiers.
    QPoint at((m_width - taken) / 2, m_bottom + m_theme->unit(m_bottom == 0 ? 1 : tier.empty() ? 3 : 4.5));
    for (std::size_t i = 0; i < parts.size(); ++i) {
        tier.push_back({parts[i], QRect(at, QSize(widths[i], height))});
        at.rx() += widths[i] + gap;
    }
    m_bottom = at.y() + height;
}

ShapeDiagram::Tier ShapeDiagram::placeChips(const BoardModel &model, const std::vector<BoardShape::Part> &parts,
                                            const TilePainter &chips)
{
    enum class Detail { Whole, Brief, Cause };
    const int gap = m_theme->unit(2.5);
    const auto widthOf = [&](const BoardShape::Part &part, Detail detail) {
        const TileContentPtr tile = model.tile(part.row);
        QString text = detail == Detail::Cause ? tile->reason : tile->detail(detail == Detail::Brief);
        std::ranges::replace_if(
            text, [](QChar letter) { return letter.isDigit(); }, QChar(u'0')); // figures change
        return chips.widthFor(tile->name, text);
    };
    std::vector<int> widths(parts.size());
    for (const Detail detail : {Detail::Whole, Detail::Brief, Detail::Cause}) {
        std::ranges::transform(parts, widths.begin(),
                               [&](const BoardShape::Part &part) { return widthOf(part, detail); });
        if (std::reduce(widths.begin(), widths.end(), gap * int(parts.size())) <= m_width - m_theme->gap())
            break;
    }
    Tier tier;
    if (!parts.empty())
        placeLine(tier, parts, widths, TileLayout::height(Density::Chip, chips.metrics()), gap);
    return tier;
}

void ShapeDiagram::placeNodes(const BoardModel &model, std::span<const BoardShape::Part> parts,
                              const TilePainter &tiles)
{
    int narrowest = TileLayout::narrowest(Density::Desk, tiles.metrics());
    for (const BoardShape::Part &part : parts)
        narrowest = std::max(narrowest, tiles.widthFor(model.tile(part.row)->name));
    const int gap = m_theme->gap();
    const int room = m_width - 2 * m_theme->padding() + gap;
    const int count = int(parts.size());
    const int columns = count * (narrowest + gap) <= room ? count : (count + 1) / 2;
    const int width = std::max(narrowest, std::min(room / columns - gap, m_theme->unit(40)));
    while (!parts.empty()) {
        const std::size_t inLine = std::min(parts.size(), std::size_t(columns));
        placeLine(m_nodes, parts.first(inLine), std::vector<int>(inLine, width),
                  TileLayout::height(Density::Desk, tiles.metrics()), gap);
        parts = parts.subspan(inLine);
    }
}

BoardLayout ShapeDiagram::layout() const
{
    std::vector<BoardLayout::Placed> tiles;
    for (const Tier *tier : {&m_front, &m_nodes, &m_stores}) {
        for (const Box &box : *tier)
            tiles.push_back({box.part.row, box.rect, tier != &m_nodes});
    }
    return {std::move(tiles), m_bottom + m_theme->unit(1)};
}

/// A break is marked on the line's first stretch.
void ShapeDiagram::paintLink(QPainter &painter, const QPolygon &line, BoardShape::Path path, const QString &label) const
{
    if (path == BoardShape::Path::Unobserved)
        return;
    const Colours &colours = m_theme->colours();
    painter.setPen(colours.control);
    painter.drawPolyline(line);
    if (path == BoardShape::Path::Works)
        return;
    QRectF mark(0, 0, m_theme->unit(1.75), m_theme->unit(1.75));
    mark.moveCenter(QLineF(line[0], line[1]).center() + QPointF(0.5, 0.5));
    paintShape(painter, mark, Shape::Octagon, colours.critical, colours.card);
    painter.setPen(colours.text);
    painter.setFont(m_theme->font(Theme::Text::Caption));
    painter.drawText(mark.translated(m_theme->unit(2.25), 0), Qt::AlignVCenter | Qt::TextDontClip, label);
}

/// Joins two tiers by a level line, which leaves the nodes' side room for marks.
void ShapeDiagram::paintLinks(QPainter &painter, const Tier &upper, const Tier &lower) const
{
    const auto isLinked = [](const Box &box) {
        return box.part.up != BoardShape::Path::Unobserved && !box.part.isReplica;
    };
    const auto hub = std::ranges::find_if(lower, isLinked);
    const bool isToNodes = &lower == &m_nodes;
    const std::optional<int> trunk = isToNodes ? std::nullopt : m_trunk;
    if (upper.empty() || (hub == lower.end() && !trunk))
        return;
    const int stub = m_theme->unit(1.75);
    const QPoint joint(trunk ? *trunk : hub->rect.center().x(),
                       isToNodes ? hub->rect.top() - stub : upper.back().rect.bottom() + stub);
    if (trunk)
        paintLink(painter, QPolygon{joint, QPoint(joint.x(), m_bottom + m_theme->unit(1))}, BoardShape::Path::Works);
    const auto from = [&](const Box &box, int y) {
        const int x = box.rect.center().x();
        if (std::abs(y - joint.y()) <= stub)
            return QPolygon{QPoint(x, y), QPoint(x, joint.y()), joint};
        // Goes round the other line of nodes.
        const int level = isToNodes ? y - stub : y + stub;
        const int edge = m_nodes.front().rect.left() - m_theme->unit();
        const int side = isToNodes ? edge : m_width - edge;
        return QPolygon{QPoint(x, y), QPoint(x, level), QPoint(side, level), QPoint(side, joint.y()), joint};
    };
    for (const Box &box : upper)
        paintLink(painter, from(box, box.rect.bottom()), box.part.down, box.part.label);
    for (const Box &box : lower) {
        if (isLinked(box))
            paintLink(painter, from(box, box.rect.top()), isToNodes ? box.part.up : BoardShape::Path::Works);
    }
}

void ShapeDiagram::paint(QPainter &painter) const
{
    paintLinks(painter, m_front, m_nodes);
    paintLinks(painter, m_nodes, m_stores);
    for (const Box &box : m_stores) {
        if (box.part.isReplica) {
            const QPoint start(box.rect.left(), box.rect.center().y());
            const QPoint primary = m_stores.front().rect.center();
            const int beside = start.x() - m_theme->unit(2);
            // Further replicas go round those in between.
            const int y = &box == m_stores.data() + 1 ? start.y() : m_bottom + m_theme->unit(0.5);
            paintLink(painter,
                      QPolygon{start, QPoint(beside, start.y()), QPoint(beside, y), QPoint(primary.x(), y), primary},
                      box.part.up);
        }
    }
}

} // namespace rollcall
