// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/theme/Colours.h"

#include <QPixmap>
#include <QRectF>

class QPainter;

namespace rollcall {

/// Each state has its own shape and sign in addition to its colour: disc for ok, triangle for warning, octagon for
/// critical, ring for unknown, diamond for notes and planned work.
enum class Shape { Disc, Triangle, Octagon, Ring, Diamond };

Shape shapeOf(State state);
Shape shapeOf(Severity severity);
Shape shapeOf(Tone tone);

/// Painted rather than loaded, which needs no file at startup and is sharp at every scale. `hole` is the colour of the
/// sign.
void paintShape(QPainter &painter, const QRectF &box, Shape shape, const QColor &colour, const QColor &hole);

/// The mark of a tone in its own shape and colours. Neutral is an empty ring, for what is still to come.
void paintMark(QPainter &painter, const QRectF &box, Tone tone, const Colours &colours);
QPixmap markPixmap(Tone tone, const Colours &colours, int size, double devicePixelRatio);

/// For tables and menus. `size` is in device-independent pixels.
QPixmap shapePixmap(Shape shape, const QColor &colour, const QColor &hole, int size, double devicePixelRatio);

} // namespace rollcall
