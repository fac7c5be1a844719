// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/theme/Theme.h"

class QAbstractItemView;
class QPainter;
class QStyleOptionViewItem;

namespace rollcall {

/// Styles a table, tree or list for a flush Card, and follows the theme: no frame or grid, a muted header, rows of
/// Theme::rowHeight() with a line below each, 10 px beside the text, and a tinted selection of whole rows.
void styleItemView(QAbstractItemView &view, const Theme &theme);

/// For delegates that paint by themselves: the background of a cell, with selection, focus and the line below it.
/// `fill` tints a cell that is not selected.
void paintCell(QPainter &painter, const QStyleOptionViewItem &option, const Colours &colours, const QColor &fill = {});
/// The space on each side of a cell's text.
inline int cellMargin(const Theme &theme)
{
    return theme.unit(1.25);
}

} // namespace rollcall
