// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/tiles/TilePainter.h"

#include "ui/theme/StateShape.h"

#include <QCoreApplication>
#include <QPainter>
#include <QPolygonF>
#include <cmath>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

struct Tile
{
    Q_DECLARE_TR_FUNCTIONS(Tile)
};

bool isGreyed(const TileContent &tile)
{
    return tile.isOffline || tile.isPaused;
}

void paintPlate(QPainter &painter, const QRectF &rect, const QPen &outline, const QBrush &fill, int radius)
{
    const double inset = outline.widthF() / 2;
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(outline);
    painter.setBrush(fill);
    painter.drawRoundedRect(rect.adjusted(inset, inset, -inset, -inset), radius, radius);
    painter.restore();
}

/// Draws a thick line as several thin ones next to each other. With Qt that is twenty times as fast as a wide line with
/// joins, and a board has many of them.
void thinLine(QPainter &painter, const QPolygonF &line, const QColor &colour, double thickness)
{
    QPen pen(colour, 1);
    pen.setCosmetic(true);
    painter.setPen(pen);
    const double hair = 1 / painter.device()->devicePixelRatio();
    const int passes = std::max(1, static_cast<int>(std::ceil((thickness - 0.2) / hair)));
    for (int i = 0; i < passes; ++i) {
        const double shift = passes == 1 ? 0 : (static_cast<double>(i) / (passes - 1) - 0.5) * (thickness - hair);
        painter.drawPolyline(line.translated(0, shift));
    }
}

} // namespace

TilePainter::TilePainter(const Theme &theme, Density density, double scale)
    : m_colours(theme.colours()),
      m_density(density),
      m_caption(theme.font(Theme::Text::Caption, false, scale)),
      m_captionBold(theme.font(Theme::Text::Caption, true, scale)),
      m_body(theme.font(Theme::Text::Body, false, scale)),
      m_bodyBold(theme.font(Theme::Text::Body, true, scale)),
      m_title(theme.font(Theme::Text::Title, true, scale))
{
    m_metrics.unit = theme.unit(std::min(scale, 1 + (scale - 1) * 0.7));
    m_metrics.caption = m_caption.metrics.height();
    m_metrics.body = m_body.metrics.height();
    m_metrics.title = m_title.metrics.height();
    m_metrics.em = m_body.metrics.averageCharWidth();
}

int TilePainter::Face::width(const QString &text) const
{
    constexpr qsizetype MostTexts = 1000;
    if (const auto known = widths.constFind(text); known != widths.cend())
        return *known;
    if (widths.size() >= MostTexts)
        widths.clear();
    return *widths.insert(text, metrics.horizontalAdvance(text));
}

int TilePainter::headerHeight() const
{
    const int unit = m_metrics.unit;
    return unit + m_metrics.title + m_metrics.body + unit / 2 + unit;
}

int TilePainter::widthFor(const QString &name, const QString &detail) const
{
    const int any = TileLayout::narrowest(m_density, m_metrics);
    const int around = any - TileLayout::make(m_density, m_metrics, any).name.width() + m_metrics.unit / 2;
    return around + (m_density == Density::Chip ? m_bodyBold : m_title).width(name) +
           (detail.isEmpty() ? 0 : m_metrics.unit + m_body.width(detail));
}

void TilePainter::text(QPainter &painter, const Face &face, const QRect &rect, int flags, const QString &text,
                       const QColor &colour, Qt::TextElideMode elide) const
{
    if (text.isEmpty() || rect.width() <= 0)
        return;
    painter.setFont(face.font);
    painter.setPen(colour);
    painter.drawText(rect, flags | Qt::AlignVCenter | Qt::TextSingleLine,
                     face.width(text) < rect.width() ? text : face.metrics.elidedText(text, elide, rect.width()));
}

void TilePainter::sparkline(QPainter &painter, const QRect &rect, int height, const TileContent &tile,
                            TrendScale scale) const
{
    if (!tile.isNode || tile.trend.size() < 2 || rect.width() < 8)
        return;
    scale.add(tile);
    const QRectF box = QRectF(rect).adjusted(0, 1, 0, 0);
    const double start = std::min(scale.start, 0.98);
    const double unit = std::min(height / scale.top(), box.height() / std::max(tile.trendHighest, 1.0));
    const auto place = [&](const TrendPoint &point) {
        return QPointF(box.left() + (point.x - start) / (1 - start) * box.width(), box.bottom() - point.y * unit);
    };
    const QColor colour = isGreyed(tile) ? m_colours.unknown : m_colours.chartLine(tile.index);
    const auto draw = [&](const QPolygonF &line) {
        painter.setRenderHint(QPainter::Antialiasing, false);
        painter.setPen(Qt::NoPen);
        painter.setBrush(QColor(colour.red(), colour.green(), colour.blue(), 32));
        const double ground = rect.bottom() + 1;
        painter.drawPolygon(
            QPolygonF(line + QPolygonF{QPointF(line.back().x(), ground), QPointF(line.front().x(), ground)}));
        painter.setRenderHint(QPainter::Antialiasing);
        thinLine(painter, line, colour, m_density == Density::Wall ? 2.2 : 1.4);
    };
    painter.save();

    QPolygonF line;
    line.reserve(static_cast<qsizetype>(tile.trend.size()));
    QPointF last;
    for (const TrendPoint &point : tile.trend) {
        const QPointF at = place(point);
        if (point.startsSegment && !line.isEmpty()) {
            draw(line);
            line.clear();
        }
        if (point.isRestart) {
            painter.setPen(QPen(m_colours.secondary, 1, Qt::DotLine));
            painter.drawLine(QPointF(at.x(), box.top()), QPointF(at.x(), rect.bottom()));
        }
        // Points closer than half a pixel are indistinguishable, but cost as much.
        if (line.isEmpty() || at.x() - last.x() >= 0.5) {
            line << at;
            last = at;
        }
    }
    draw(line);
    painter.restore();
}

void TilePainter::paintSurface(QPainter &painter, const QRect &rect, const TileContent &tile, const Look &look) const
{
    const bool isTinted = !isGreyed(tile) && tile.state >= State::Warning;
    const QColor fill = isTinted ? m_colours.surface(tile.state) : m_colours.card;
    const QColor outline = look.isHovered ? m_colours.accent
                           : isTinted     ? m_colours.shape(toneOf(tile.state))
                                          : m_colours.line;
    if (m_density == Density::List) {
        painter.fillRect(rect, look.isHovered ? m_colours.accentSoft : fill);
        painter.fillRect(QRect(rect.left(), rect.bottom(), rect.width(), 1), m_colours.line);
    } else if (m_density == Density::Chip) {
        const double ratio = painter.device()->devicePixelRatio();
        QPixmap &plate = m_plates[{fill.rgb(), outline.rgb(), rect.width(), ratio}];
        if (plate.isNull()) {
            plate = QPixmap(rect.size() * ratio);
            plate.setDevicePixelRatio(ratio);
            plate.fill(m_colours.card);
            QPainter own(&plate);
            paintPlate(own, QRect(QPoint(), rect.size()), outline, fill, Theme::ControlRadius);
        }
        painter.drawPixmap(rect.topLeft(), plate);
    } else if (m_density != Density::Mark) {
        paintPlate(painter, rect, outline, fill, Theme::CardRadius);
    }
    if (!tile.silence.isEmpty()) {
        const int stripe = std::max(2, m_metrics.unit / 2);
        painter.fillRect(rect.adjusted(stripe, rect.height() - stripe, -stripe, -1),
                         QBrush(m_colours.info, Qt::Dense4Pattern));
    }
}

void TilePainter::paint(QPainter &painter, const QRect &rect, const TileContent &tile, const Look &look) const
{
    const TileLayout layout = TileLayout::make(m_density, m_metrics, rect.width());
    paintSurface(painter, rect, tile, look);

    const double ratio = painter.device()->devicePixelRatio();
    const Tone tone = tile.isPlanned                                ? Tone::Accent
                      : tile.isPart && tile.state == State::Unknown ? Tone::Neutral
                                                                    : toneOf(tile.state);
    QPixmap &shape = m_shapes[{tone, isGreyed(tile), ratio}];
    if (shape.isNull())
        shape = isGreyed(tile) ? shapePixmap(tile.isPlanned ? Shape::Diamond : shapeOf(tile.state), m_colours.unknown,
                                             m_colours.card, layout.shape.width(), ratio)
                               : markPixmap(tone, m_colours, layout.shape.width(), ratio);
    painter.drawPixmap(rect.topLeft() + layout.shape.topLeft(), shape);

    if (m_density == Density::Chip)
        paintChipTexts(painter, layout.name.translated(rect.topLeft()), tile);
    else if (m_density == Density::List)
        paintRowTexts(painter, rect, layout, tile, look.scale);
    else if (m_density != Density::Mark)
        paintTileTexts(painter, rect, layout, tile, look.scale);
    if (look.isCurrent)
        paintPlate(painter, rect, QPen(m_colours.accent, look.hasFocus ? 2 : 1), Qt::NoBrush, Theme::ControlRadius);
}

void TilePainter::paintChipTexts(QPainter &painter, QRect line, const TileContent &tile) const
{
    const QColor ink = isGreyed(tile) || tile.isStale ? m_colours.secondary : m_colours.text;
    text(painter, tile.isNode ? m_body : m_bodyBold, line, Qt::AlignLeft, tile.name, ink, Qt::ElideMiddle);
    if (tile.isNode)
        return;
    line.setLeft(line.left() + m_bodyBold.width(tile.name) + m_metrics.unit * 3 / 4);
    const QString detail = tile.detail(m_body.width(tile.detail()) >= line.width());
    if (!tile.reason.isEmpty() || m_body.width(detail) < line.width())
        text(painter, m_body, line, Qt::AlignLeft, detail, tile.reason.isEmpty() ? m_colours.secondary : ink);
}

int TilePainter::paintFoot(QPainter &painter, const QRect &line, const TileContent &tile, QStringList &notes) const
{
    const bool hasReason = !tile.reason.isEmpty();
    const Face &face = hasReason ? m_captionBold : m_caption;
    const QColor ink = isGreyed(tile) || (tile.isStale && !hasReason) ? m_colours.secondary : m_colours.text;
    const QString &left = hasReason ? tile.reason : tile.loadWords.isEmpty() ? tile.word : tile.loadWords;
    QStringList asides{tile.corner, tile.role};
    asides.removeAll(QString());
    const QString minor = tile.isLeader                            ? Tile::tr("presumed leader")
                          : tile.loadWords.isEmpty() && !hasReason ? tile.latency
                                                                   : QString();
    if (const QString right = asides.value(0, minor);
        face.width(left) + m_metrics.unit + m_caption.width(right) < line.width()) {
        text(painter, m_caption, line, Qt::AlignRight, right, m_colours.secondary);
        asides.removeOne(right);
    }
    notes << asides;
    if (face.width(left) < line.width()) {
        text(painter, face, line, Qt::AlignLeft, left, ink);
        return 1;
    }
    constexpr int MostLines = 3;
    const int needed = face.metrics.boundingRect(line, Qt::TextWordWrap, left).height();
    const int lines = std::min(MostLines, qRound(double(needed) / line.height()));
    painter.setFont(face.font);
    painter.setPen(ink);
    painter.drawText(line.adjusted(0, (1 - lines) * line.height(), 0, 2), Qt::TextWordWrap, left);
    return lines;
}

/// The name and the cause come first. What has no room beside them becomes a note above the sparkline.
void TilePainter::paintTileTexts(QPainter &painter, const QRect &rect, const TileLayout &layout,
                                 const TileContent &tile, const TrendScale &scale) const
{
    QStringList notes{tile.silence};
    const int lines = paintFoot(painter, layout.reason.translated(rect.topLeft()), tile, notes);
    const QRect head = layout.name.translated(rect.topLeft());
    text(painter, m_title, head, Qt::AlignLeft, tile.name, isGreyed(tile) ? m_colours.secondary : m_colours.text,
         Qt::ElideMiddle);
    if (m_title.width(tile.name) + m_metrics.unit / 2 + m_caption.width(tile.shortProduct) < head.width())
        text(painter, m_caption, head, Qt::AlignRight, tile.shortProduct, m_colours.secondary);
    else
        notes << tile.shortProduct;
    notes.removeAll(QString());

    QRect middle = layout.sparkline.translated(rect.topLeft()).adjusted(0, 0, 0, (1 - lines) * m_metrics.caption);
    while (notes.size() > 1 && m_caption.width(notes.join(u" · ")) >= middle.width())
        notes.removeLast();
    if (!notes.isEmpty() && middle.height() >= m_metrics.caption) {
        text(painter, m_caption, QRect(middle.topLeft(), QSize(middle.width(), m_metrics.caption)), Qt::AlignLeft,
             notes.join(u" · "), tile.silence.isEmpty() ? m_colours.secondary : m_colours.info);
        middle.setTop(middle.top() + m_metrics.caption);
    }
    if (middle.height() > m_metrics.unit)
        sparkline(painter, middle, layout.sparkline.height(), tile, scale);
}

void TilePainter::paintColumns(QPainter &painter, const QRect &rect, const QString &load) const
{
    const TileLayout layout = TileLayout::make(Density::List, m_metrics, rect.width());
    const auto heading = [&](const QRect &column, Qt::AlignmentFlag side, const QString &name) {
        text(painter, m_caption, QRect(rect.left() + column.left(), rect.top(), column.width(), rect.height()), side,
             name, m_colours.secondary);
    };
    heading(layout.name, Qt::AlignLeft, Tile::tr("Node"));
    heading(layout.word, Qt::AlignLeft, Tile::tr("State"));
    heading(layout.product, Qt::AlignLeft, Tile::tr("Product"));
    heading(layout.latency, Qt::AlignRight, Tile::tr("Latency"));
    heading(layout.load, Qt::AlignRight, load);
    heading(layout.sparkline, Qt::AlignLeft, Tile::tr("30 min"));
    heading(layout.reason, Qt::AlignLeft, Tile::tr("Reason"));
    heading(layout.corner, Qt::AlignRight, Tile::tr("Note"));
}

void TilePainter::paintRowTexts(QPainter &painter, const QRect &rect, const TileLayout &layout, const TileContent &tile,
                                const TrendScale &scale) const
{
    const QColor ink = isGreyed(tile) ? m_colours.secondary : m_colours.text;
    // Old values, and the last known ones of a target that is gone, are dimmed.
    const QColor figures = tile.isStale || tile.isGone ? m_colours.secondary : ink;
    const auto at = [&rect](const QRect &part) { return part.translated(rect.topLeft()); };
    QRect name = at(layout.name);
    if (m_bodyBold.width(tile.name) < name.width())
        text(painter, m_body, at(layout.word), Qt::AlignLeft, tile.word, ink);
    else // the mark gives the state, too
        name |= at(layout.word);
    text(painter, m_bodyBold, name, Qt::AlignLeft, tile.name, ink, Qt::ElideMiddle);

    QString corner = tile.silence.isEmpty() ? tile.corner : tile.silence;
    QRect cornerRect = at(layout.corner);
    QRect reason = at(layout.reason);
    if (tile.isLeader && corner.isEmpty())
        corner = Tile::tr("presumed leader");
    if (cornerRect.width() > 0) {
        // A note takes the width that it needs, up to half of what it shares with the reason.
        const int most = std::max(cornerRect.width(), (cornerRect.right() - reason.left()) / 2);
        cornerRect.setLeft(cornerRect.right() + 1 -
                           (corner.isEmpty() ? 0 : std::min(m_caption.width(corner) + 2, most)));
        reason.setRight(cornerRect.left() - 1 - (corner.isEmpty() ? 0 : m_metrics.unit));
    }
    const bool isWhole = tile.shortProduct.isEmpty() || m_body.width(tile.product) < layout.product.width();
    text(painter, m_body, at(layout.product), Qt::AlignLeft, isWhole ? tile.product : tile.shortProduct,
         m_colours.secondary, Qt::ElideMiddle);
    text(painter, m_caption, cornerRect, Qt::AlignRight, corner, m_colours.secondary);
    sparkline(painter, at(layout.sparkline), layout.sparkline.height(), tile, scale);
    text(painter, m_body, at(layout.latency), Qt::AlignRight, tile.latency, figures);
    text(painter, m_body, at(layout.load), Qt::AlignRight, tile.load, figures);
    if (tile.moreReasons > 0) {
        const QString more = u'+' + QString::number(tile.moreReasons);
        const int width = m_caption.width(more) + m_metrics.unit / 2;
        text(painter, m_caption, QRect(reason.right() + 1 - width, reason.top(), width, reason.height()),
             Qt::AlignRight, more, m_colours.secondary);
        reason.setRight(reason.right() - width - m_metrics.unit / 2);
    }
    text(painter, m_body, reason, Qt::AlignLeft, tile.reason, ink);
}

int TilePainter::chip(QPainter &painter, int x, const QRect &line, const QString &label, const QColor &fill,
                      const QColor &ink) const
{
    const int width = m_caption.width(label) + m_metrics.unit * 3 / 2;
    const int height = m_metrics.caption + m_metrics.unit / 2;
    const QRect box(x, line.center().y() - height / 2, width, height);
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(fill.alpha() == 0 ? QPen(m_colours.control, 1) : QPen(Qt::NoPen));
    painter.setBrush(fill);
    painter.drawRoundedRect(QRectF(box).adjusted(0.5, 0.5, -0.5, -0.5), 4, 4);
    painter.restore();
    text(painter, m_caption, box, Qt::AlignHCenter, label, ink);
    return x + width + m_metrics.unit;
}

void TilePainter::paintHeader(QPainter &painter, const QRect &rect, const SectionContent &section) const
{
    const int unit = m_metrics.unit;
    const QRect line(rect.left(), rect.top() + unit, rect.width(), m_metrics.title);
    const int right = line.right() + 1;
    const int shape = m_metrics.title;
    const QRectF mark(line.left(), line.top(), shape, shape);
    if (section.isOffline || section.isPaused)
        paintShape(painter, mark, shapeOf(section.state), m_colours.unknown, m_colours.card);
    else
        paintMark(painter, mark, toneOf(section.state), m_colours);
    const int left = rect.left() + shape + unit;

    const QString name = m_title.metrics.elidedText(section.name, Qt::ElideMiddle, (right - rect.left()) / 2);
    const int nameWidth = m_title.width(name);
    text(painter, m_title, QRect(left, line.top(), nameWidth + 1, line.height()), Qt::AlignLeft, name, m_colours.text);
    int x = left + nameWidth + unit + unit / 2;
    x = section.isProduction
            ? chip(painter, x, line, section.environment, m_colours.production, m_colours.productionText)
            : chip(painter, x, line, section.environment, Qt::transparent, m_colours.secondary);
    for (const QString &silence : section.silences) {
        if (x + m_caption.width(silence) + 2 * unit < right)
            x = chip(painter, x, line, silence, Qt::transparent, m_colours.info);
    }
    if (section.isOffline)
        x = chip(painter, x, line, Tile::tr("This computer is offline"), m_colours.secondary, m_colours.window);
    if (section.shown < section.counts.total()) {
        text(painter, m_caption, QRect(x, line.top(), std::max(0, right - x), line.height()), Qt::AlignLeft,
             Tile::tr("%1 of %2 shown").arg(section.shown).arg(section.counts.total()), m_colours.secondary);
    }
    text(painter, m_body, QRect(rect.left(), line.bottom() + unit / 2, rect.width(), m_metrics.body), Qt::AlignLeft,
         section.verdict, section.state == State::Ok ? m_colours.secondary : m_colours.text);
}

} // namespace rollcall
