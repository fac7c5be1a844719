// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/tiles/ShapeDiagram.h"

#include "ui/models/board/BoardModel.h"
#include "ui/theme/StateShape.h"

#include <QPainter>
#include <array>
#include <numeric>
#include <ranges>

namespace rollcall {

namespace {

enum class ChipDetail { Whole, Brief, Cause };

int chipWidth(const TileContent &tile, const TilePainter &chips, ChipDetail detail)
{
    QString text = detail == ChipDetail::Cause ? tile.reason : tile.detail(detail == ChipDetail::Brief);
    std::ranges::replace_if(
        text, [](QChar letter) { return letter.isDigit(); }, QChar(u'0')); // figures change
    return chips.widthFor(tile.name, text);
}

} // namespace

ShapeDiagram::ShapeDiagram(const Theme &theme, const BoardModel &model, const TilePainter &tiles,
                           const TilePainter &chips, int width, const PartsSize &parts)
    : m_theme(&theme), m_shape(BoardShape::of(model)), m_width(width), m_isReadable(!m_shape.nodes.empty())
{
    m_isSideways =
        m_shape.nodes.size() == 1 && m_shape.front.size() <= 1 && placeSideways(model, tiles, chips, parts.inColumn);
    if (!m_isReadable || m_isSideways)
        return;
    m_front = placeChips(model, m_shape.front, chips);
    if (isGrouped()) {
        placeGroups(model, chips);
    } else {
        m_bottom += m_front.empty() ? 0 : theme.unit(2);
        placeNodes(model, tiles);
    }
    m_bottom += theme.unit(0.5);
    m_stores = placeChips(model, m_shape.stores, chips, isGrouped() ? QSize(0, 0) : parts.inRow); // these may scroll
}

bool ShapeDiagram::placeSideways(const BoardModel &model, const TilePainter &tiles, const TilePainter &chips,
                                 QSize parts)
{
    const int gap = m_theme->unit(3.5);
    const int chip = TileLayout::height(Density::Chip, chips.metrics());
    const int line = chip + m_theme->unit(0.75);
    const int front =
        m_shape.front.empty() ? 0 : chipWidth(*model.tile(m_shape.front[0].row), chips, ChipDetail::Cause);
    int back = parts.width();
    for (const BoardShape::Part &store : m_shape.stores)
        back = std::max(back, chipWidth(*model.tile(store.row), chips, ChipDetail::Brief));
    const int sides = (front > 0 ? front + gap : 0) + (back > 0 ? back + gap : 0);
    const QSize node(std::min(m_width - 2 * m_theme->padding() - sides, m_theme->unit(42)),
                     TileLayout::height(Density::Desk, tiles.metrics()));
    if (node.width() < std::max(m_theme->unit(24), tiles.widthFor(model.tile(m_shape.nodes[0].row)->name)))
        return false;

    const int column = int(m_shape.stores.size()) * line + parts.height() - (parts.isEmpty() ? line - chip : 0);
    m_bottom = m_theme->unit(1) + std::max(column, node.height());
    const int middle = (m_theme->unit(1) + m_bottom) / 2;
    int x = (m_width - sides - node.width()) / 2;
    if (front > 0) {
        m_front.push_back({m_shape.front[0], QRect(x, middle - chip / 2, front, chip)});
        x += front + gap;
    }
    m_nodes.push_back({m_shape.nodes[0], QRect(QPoint(x, middle - node.height() / 2), node)});
    QPoint at(x + node.width() + gap, middle - column / 2);
    for (const BoardShape::Part &store : m_shape.stores) {
        m_stores.push_back({store, QRect(at, QSize(back, chip))});
        at.ry() += line;
    }
    m_parts = QRect(at, QSize(back, parts.height()));
    return true;
}

QPoint ShapeDiagram::placeLine(Tier &tier, std::span<const BoardShape::Part> parts, const std::vector<int> &widths,
                               int height, int gap, int after)
{
    const int taken = std::reduce(widths.begin(), widths.end(), gap * int(widths.size())) + (after > 0 ? after : -gap);
    m_isReadable &= taken <= m_width - m_theme->unit(2);
    QPoint at((m_width - taken) / 2, m_bottom + m_theme->unit(1));
    for (std::size_t i = 0; i < parts.size(); ++i) {
        tier.push_back({parts[i], QRect(at, QSize(widths[i], height))});
        at.rx() += widths[i] + gap;
    }
    m_bottom = at.y() + height;
    return at;
}

ShapeDiagram::Tier ShapeDiagram::placeChips(const BoardModel &model, const std::vector<BoardShape::Part> &parts,
                                            const TilePainter &chips, QSize beside)
{
    const int gap = m_theme->unit(0.75);
    std::vector<int> widths(parts.size());
    const auto fitsWith = [&](int more) {
        return std::ranges::any_of(
            std::array{ChipDetail::Whole, ChipDetail::Brief, ChipDetail::Cause}, [&](auto detail) {
                std::ranges::transform(parts, widths.begin(), [&](const BoardShape::Part &part) {
                    return chipWidth(*model.tile(part.row), chips, detail);
                });
                return std::reduce(widths.begin(), widths.end(), gap * int(parts.size()) + more) <=
                       m_width - 2 * m_theme->padding();
            });
    };
    if (!fitsWith(beside.width())) {
        beside = {0, 0};
        fitsWith(0);
    }
    Tier tier;
    if (!parts.empty() || !beside.isEmpty())
        m_parts = QRect(
            placeLine(tier, parts, widths, TileLayout::height(Density::Chip, chips.metrics()), gap, beside.width()),
            beside);
    return tier;
}

/// The room for frames is kept while there are none, so that no tile moves when a list is lost.
int ShapeDiagram::frameTop() const
{
    return m_shape.hasLists ? QFontMetrics(m_theme->font(Theme::Text::Caption)).height() + m_theme->unit(1) : 0;
}

void ShapeDiagram::placeNodes(const BoardModel &model, const TilePainter &tiles)
{
    std::span<const BoardShape::Part> parts = m_shape.nodes;
    int narrowest = TileLayout::narrowest(Density::Desk, tiles.metrics());
    for (const BoardShape::Part &part : parts)
        narrowest = std::max(narrowest, tiles.widthFor(model.tile(part.row)->name));
    const int rim = m_shape.hasLists ? m_theme->unit(0.75) : 0;
    const int gap = m_shape.hasLists ? m_theme->unit(2.75) : m_theme->gap();
    const int room = m_width - 2 * (m_theme->padding() + rim) + gap;
    const int count = int(parts.size());
    const int columns = count * (narrowest + gap) <= room ? count : (count + 1) / 2;
    const int width = std::max(narrowest, std::min(room / columns - gap, m_theme->unit(40)));
    while (!parts.empty()) {
        const std::size_t inLine = std::min(parts.size(), std::size_t(columns));
        m_bottom += frameTop() + (m_nodes.empty() || m_front.empty() ? 0 : m_theme->unit(1.75));
        placeLine(m_nodes, parts.first(inLine), std::vector<int>(inLine, width),
                  TileLayout::height(Density::Desk, tiles.metrics()), gap);
        m_bottom += rim;
        parts = parts.subspan(inLine);
    }
}

/// The smallest island comes first, and the nodes whose lists are unknown come last.
void ShapeDiagram::placeGroups(const BoardModel &model, const TilePainter &chips)
{
    std::vector<BoardShape::Part> parts = m_shape.nodes;
    std::ranges::stable_sort(parts, {}, [this](const BoardShape::Part &part) {
        return std::tuple(part.island < 0, part.island < 0 ? 0 : m_shape.islands[std::size_t(part.island)].names.size(),
                          part.island);
    });
    int narrowest = TileLayout::narrowest(Density::Chip, chips.metrics());
    for (const BoardShape::Part &part : parts)
        narrowest = std::max(narrowest, chips.widthFor(model.tile(part.row)->name));
    const int gap = m_theme->unit(0.75);
    const int left = m_theme->padding() + gap;
    const int room = m_width - 2 * left + gap;
    const int columns = std::max(1, room / (narrowest + gap));
    const QSize size(room / columns - gap, TileLayout::height(Density::Chip, chips.metrics()));
    const auto areTogether = [](const BoardShape::Part &one, const BoardShape::Part &other) {
        return one.island == other.island;
    };
    for (const auto &group : parts | std::views::chunk_by(areTogether)) {
        m_bottom += m_theme->unit(1) + (group.front().island < 0 ? 0 : frameTop());
        for (const auto &line : group | std::views::chunk(columns)) {
            for (int x = left; const BoardShape::Part &part : line)
                m_nodes.push_back({part, QRect(QPoint(std::exchange(x, x + size.width() + gap), m_bottom), size)});
            m_bottom += size.height() + gap;
        }
    }
}

BoardLayout ShapeDiagram::layout() const
{
    std::vector<BoardLayout::Placed> tiles;
    for (const Tier *tier : {&m_front, &m_nodes, &m_stores}) {
        for (const Box &box : *tier)
            tiles.push_back({box.part.row, box.rect, tier != &m_nodes || isGrouped()});
    }
    return {std::move(tiles), m_bottom + m_theme->unit(1)};
}

void ShapeDiagram::paintBreak(QPainter &painter, const QPointF &centre) const
{
    QRectF mark(0, 0, m_theme->unit(1.75), m_theme->unit(1.75));
    mark.moveCenter(centre + QPointF(0.5, 0.5));
    paintShape(painter, mark, Shape::Octagon, m_theme->colours().critical, m_theme->colours().card);
}

/// A break is marked on the line's first stretch.
void ShapeDiagram::paintLink(QPainter &painter, const QPolygon &line, BoardShape::Path path) const
{
    if (path == BoardShape::Path::Unobserved)
        return;
    painter.setPen(m_theme->colours().control);
    painter.drawPolyline(line);
    if (path == BoardShape::Path::Broken)
        paintBreak(painter, QLineF(line[0], line[1]).center());
}

void ShapeDiagram::paintLinks(QPainter &painter) const
{
    if (!m_shape.hasProxy)
        return;
    const QRect &proxy = m_front.back().rect;
    if (m_isSideways) {
        const QPoint start(m_nodes[0].rect.left(), proxy.center().y());
        return paintLink(painter, QPolygon{start, QPoint(proxy.right(), start.y())}, m_nodes[0].part.up);
    }
    const int stub = m_theme->unit(1.75);
    const QPoint hub(proxy.center().x(), proxy.bottom());
    const int level = m_nodes.front().rect.top() - frameTop() - stub;
    const int side = m_nodes.front().rect.left() - m_theme->unit(m_shape.hasLists ? 1.5 : 1);
    for (const Box &node : m_nodes) {
        const QPoint start(node.rect.center().x(), node.rect.top() - frameTop());
        QPolygon line{start, start - QPoint(0, stub)};
        if (line.last().y() != level) // goes round the first line of nodes
            line << QPoint(side, line.last().y()) << QPoint(side, level);
        paintLink(painter, line << QPoint(hub.x(), level) << hub, node.part.up);
    }
}

void ShapeDiagram::paintFrame(QPainter &painter, const QRect &tiles, const BoardShape::Island &island,
                              const QString &label) const
{
    const Colours &colours = m_theme->colours();
    const int rim = m_theme->unit(0.75);
    const QRect frame = tiles.adjusted(-rim, -frameTop(), rim, rim);
    const bool isSick = island.state >= State::Warning;
    painter.setFont(m_theme->font(Theme::Text::Caption));
    painter.setBrush(Qt::NoBrush);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(QPen(isSick ? colours.shape(toneOf(island.state)) : colours.control, 1, Qt::DashLine));
    painter.drawRoundedRect(QRectF(frame).adjusted(0.5, 0.5, -0.5, -0.5), Theme::CardRadius, Theme::CardRadius);
    const QRect line(tiles.left() + 2, frame.top(), tiles.width() - 2, frameTop());
    painter.setPen(isSick ? colours.ink(toneOf(island.state)) : colours.secondary);
    painter.drawText(line, Qt::AlignVCenter, painter.fontMetrics().elidedText(label, Qt::ElideRight, line.width()));
}

void ShapeDiagram::paintGroups(QPainter &painter) const
{
    std::map<int, QRect> frames;
    for (const Box &box : m_nodes) {
        if (box.part.island >= 0)
            frames[box.part.island] |= box.rect;
    }
    for (auto &[index, tiles] : frames) {
        const BoardShape::Island &island = m_shape.islands[std::size_t(index)];
        tiles.setRight(m_width - tiles.left() - 1);
        paintFrame(painter, tiles, island,
                   BoardShape::tr("%1: %2").arg(BoardShape::tr("%n node(s)", nullptr, int(island.names.size())),
                                                island.label));
    }
}

/// Tiles keep their places, so a frame that holds other nodes than its island names them.
void ShapeDiagram::paintIslands(QPainter &painter) const
{
    std::vector<QPointF> breaks;
    for (auto first = m_nodes.begin(), end = first; first != m_nodes.end(); first = end) {
        const auto isBeside = [first](const Box &box) { return box.rect.top() == first->rect.top(); };
        const auto lineEnd = std::find_if_not(first, m_nodes.end(), isBeside) - m_nodes.begin();
        end = m_nodes.begin() +
              std::ptrdiff_t(m_shape.endOfFrame(std::size_t(first - m_nodes.begin()), std::size_t(lineEnd)));
        if (first->part.island < 0)
            continue;
        const BoardShape::Island &island = m_shape.islands[std::size_t(first->part.island)];
        const bool isExact = end - first == island.names.size() &&
                             std::none_of(first, end, [](const Box &box) { return box.part.island < 0; });
        const QString label =
            isExact ? island.label : BoardShape::tr("%1: %2").arg(island.label, island.names.join(u", "));
        paintFrame(painter, first->rect | std::prev(end)->rect, island, label);
        if (end == m_nodes.end() || !isBeside(*end) || end->part.island < 0)
            continue;
        if (const BoardShape::Island &next = m_shape.islands[std::size_t(end->part.island)];
            next.group == island.group && std::max(next.state, island.state) == State::Critical)
            breaks.emplace_back((std::prev(end)->rect.right() + end->rect.left()) / 2.0, end->rect.center().y());
    }
    for (const QPointF &centre : breaks)
        paintBreak(painter, centre);
}

void ShapeDiagram::paint(QPainter &painter) const
{
    painter.save();
    if (isGrouped()) {
        paintGroups(painter);
    } else {
        paintLinks(painter);
        paintIslands(painter);
    }
    painter.restore();
}

} // namespace rollcall
