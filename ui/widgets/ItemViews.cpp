// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/ItemViews.h"

#include "ui/theme/FlatStyle.h"

#include <QHeaderView>
#include <QPainter>
#include <QTableView>
#include <QTreeView>

namespace rollcall {

void styleItemView(QAbstractItemView &view, const Theme &theme)
{
    view.setFrameShape(QFrame::NoFrame);
    view.setSelectionBehavior(QAbstractItemView::SelectRows);
    view.setAlternatingRowColors(false);
    view.setTabKeyNavigation(false);
    view.setHorizontalScrollMode(QAbstractItemView::ScrollPerPixel);
    QHeaderView *header = nullptr;
    auto *table = qobject_cast<QTableView *>(&view);
    if (table) {
        table->setShowGrid(false);
        table->setCornerButtonEnabled(false);
        table->verticalHeader()->hide();
        header = table->horizontalHeader();
    } else if (const auto *tree = qobject_cast<QTreeView *>(&view)) {
        header = tree->header();
    }
    if (header) {
        header->setHighlightSections(false);
        header->setDefaultAlignment(Qt::AlignLeft | Qt::AlignVCenter);
    }
    const auto restyle = [&view, &theme, table, header] {
        view.setProperty(FlatStyle::CellMargin, cellMargin(theme));
        if (table)
            table->verticalHeader()->setDefaultSectionSize(theme.rowHeight());
        if (header) {
            QFont font = theme.font(Theme::Text::Caption);
            font.setWeight(QFont::Medium);
            header->setProperty(FlatStyle::CellMargin, cellMargin(theme));
            header->setFont(font);
        }
    };
    QObject::connect(&theme, &Theme::changed, &view, restyle);
    restyle();
}

void paintCell(QPainter &painter, const QStyleOptionViewItem &option, const Colours &colours, const QColor &fill)
{
    const QRect &cell = option.rect;
    const bool isSelected = option.state.testFlag(QStyle::State_Selected);
    if (isSelected || fill.isValid())
        painter.fillRect(cell, isSelected ? colours.accentSoft : fill);
    painter.fillRect(cell.left(), cell.bottom(), cell.width(), 1, colours.line);
    if (isSelected && colours.kind == Colours::Kind::HighContrast) { // the tint is too faint
        painter.fillRect(cell.left(), cell.top(), cell.width(), 2, colours.accent);
        painter.fillRect(cell.left(), cell.bottom() - 1, cell.width(), 2, colours.accent);
    }
    if (option.state.testFlag(QStyle::State_HasFocus))
        painter.fillRect(cell.left(), cell.top(), 3, cell.height() - 1, colours.accent);
}

} // namespace rollcall
