// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/theme/StateShape.h"

#include <QPainter>
#include <QPainterPath>
#include <QPolygonF>
#include <cmath>
#include <numbers>

namespace rollcall {

Shape shapeOf(State state)
{
    switch (state) {
    case State::Ok:
        return Shape::Disc;
    case State::Unknown:
        return Shape::Ring;
    case State::Warning:
        return Shape::Triangle;
    case State::Critical:
        return Shape::Octagon;
    }
    return Shape::Ring;
}

Shape shapeOf(Severity severity)
{
    switch (severity) {
    case Severity::Info:
        return Shape::Diamond;
    case Severity::Unknown:
        return Shape::Ring;
    case Severity::Warning:
        return Shape::Triangle;
    case Severity::Critical:
        return Shape::Octagon;
    }
    return Shape::Ring;
}

Shape shapeOf(Tone tone)
{
    for (const State state : {State::Ok, State::Unknown, State::Warning, State::Critical}) {
        if (toneOf(state) == tone)
            return shapeOf(state);
    }
    return tone == Tone::Over ? Shape::Disc : Shape::Diamond;
}

namespace {

QPolygonF regular(const QRectF &box, int corners, double turn)
{
    QPolygonF polygon;
    const double radius = box.width() / 2;
    for (int i = 0; i < corners; ++i) {
        const double angle = turn + 2 * std::numbers::pi * i / corners;
        polygon << box.center() + QPointF(radius * std::cos(angle), radius * std::sin(angle));
    }
    return polygon;
}

/// The strokes of a sign, on a grid of 20 by 20. A very short one is a dot.
QList<QPolygonF> signOf(Shape shape)
{
    using Stroke = QList<QPointF>;
    switch (shape) {
    case Shape::Disc:
        return {Stroke{{5.8, 10.4}, {8.8, 13.4}, {14.2, 7}}};
    case Shape::Triangle:
        return {Stroke{{10, 7}, {10, 12}}, Stroke{{10, 15.5}, {10, 15.6}}};
    case Shape::Octagon:
        return {Stroke{{6.6, 6.6}, {13.4, 13.4}}, Stroke{{13.4, 6.6}, {6.6, 13.4}}};
    case Shape::Ring:
        return {Stroke{{7.6, 7.6}, {8.5, 6.1}, {10.2, 5.6}, {11.9, 6.3}, {12.3, 8}, {10, 10.2}, {10, 11}},
                Stroke{{10, 14.2}, {10, 14.3}}};
    case Shape::Diamond:
        return {regular(QRectF(8.6, 8.6, 2.8, 2.8), 12, 0) << QPointF(10, 10)};
    }
    return {};
}

} // namespace

void paintShape(QPainter &painter, const QRectF &box, Shape shape, const QColor &colour, const QColor &hole)
{
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Qt::NoPen);
    painter.setBrush(colour);
    // White cannot be read on amber.
    QColor ink =
        hole != colour && hole.lightness() > 200 && contrast(hole, colour) < 2.5 ? QColor(0x2b, 0x1d, 0) : hole;
    switch (shape) {
    case Shape::Disc:
        painter.drawEllipse(box.adjusted(0.5, 0.5, -0.5, -0.5));
        break;
    case Shape::Ring: {
        const double width = std::max(1.6, box.width() * 0.13);
        painter.setBrush(Qt::NoBrush);
        painter.setPen(QPen(colour, width));
        const double inset = width / 2 + 0.5;
        painter.drawEllipse(box.adjusted(inset, inset, -inset, -inset));
        ink = colour;
        break;
    }
    case Shape::Triangle: {
        QPolygonF triangle;
        triangle << QPointF(box.center().x(), box.top() + box.height() * 0.04)
                 << QPointF(box.right(), box.bottom() - box.height() * 0.06)
                 << QPointF(box.left(), box.bottom() - box.height() * 0.06);
        painter.setPen(QPen(colour, box.width() * 0.1, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
        const double inset = box.width() * 0.05;
        for (QPointF &point : triangle)
            point += (box.center() - point) * (inset / (box.width() / 2));
        painter.drawPolygon(triangle);
        break;
    }
    case Shape::Octagon:
        painter.drawPolygon(regular(box.adjusted(-0.3, -0.3, 0.3, 0.3), 8, std::numbers::pi / 8));
        break;
    case Shape::Diamond:
        painter.drawPolygon(regular(box, 4, 0));
        break;
    }
    painter.translate(box.topLeft());
    painter.scale(box.width() / 20, box.height() / 20);
    painter.setPen(QPen(ink, shape == Shape::Ring ? 1.8 : 2.2, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
    for (const QPolygonF &stroke : signOf(shape))
        painter.drawPolyline(stroke);
    painter.restore();
}

void paintMark(QPainter &painter, const QRectF &box, Tone tone, const Colours &colours)
{
    if (tone == Tone::Neutral) {
        painter.save();
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setBrush(Qt::NoBrush);
        painter.setPen(QPen(colours.unknown, box.width() / 14));
        painter.drawEllipse(box.adjusted(1, 1, -1, -1));
        painter.restore();
        return;
    }
    paintShape(painter, box, shapeOf(tone), colours.shape(tone), colours.card);
}

QPixmap markPixmap(Tone tone, const Colours &colours, int size, double devicePixelRatio)
{
    QPixmap pixmap(QSize(size, size) * devicePixelRatio);
    pixmap.setDevicePixelRatio(devicePixelRatio);
    pixmap.fill(Qt::transparent);
    QPainter painter(&pixmap);
    paintMark(painter, QRectF(0, 0, size, size), tone, colours);
    return pixmap;
}

QPixmap shapePixmap(Shape shape, const QColor &colour, const QColor &hole, int size, double devicePixelRatio)
{
    QPixmap pixmap(QSize(size, size) * devicePixelRatio);
    pixmap.setDevicePixelRatio(devicePixelRatio);
    pixmap.fill(Qt::transparent);
    QPainter painter(&pixmap);
    paintShape(painter, QRectF(0, 0, size, size), shape, colour, hole);
    return pixmap;
}

} // namespace rollcall
