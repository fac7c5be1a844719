// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/bundle/BundleList.h"
#include "ui/theme/StateShape.h"
#include "ui/widgets/ItemViews.h"
#include "ui/widgets/Speech.h"
#include <QPainter>
#include <QStyledItemDelegate>
#include <QTextLayout>

namespace rollcall {

namespace {

class BundleRowDelegate final : public QStyledItemDelegate
{
public:
    BundleRowDelegate(const Theme &theme, QListView &view) : QStyledItemDelegate(&view), m_theme(theme), m_view(view) {}

    QSize sizeHint(const QStyleOptionViewItem &, const QModelIndex &index) const override
    {
        QTextLayout title;
        return {1, layOut(title, index) + m_theme.unit(4.5)};
    }

    void paint(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        const Colours &colours = m_theme.colours();
        paintCell(*painter, option, colours);
        const QPoint corner = option.rect.topLeft() + QPoint(cellMargin(m_theme), m_theme.unit(1.125));
        painter->save();
        if (const QVariant severity = index.data(TextTable::SeverityRole); severity.isValid())
            paintMark(*painter, QRectF(corner, QSize(m_theme.unit(2), m_theme.unit(2))),
                      toneOf(Severity(severity.toInt())), colours);
        QTextLayout title;
        const int height = layOut(title, index);
        painter->setPen(index.data(TextTable::DimRole).toBool() ? colours.secondary : colours.text);
        title.draw(painter, corner + QPoint(indent(index), 0));
        painter->setFont(m_theme.font(Theme::Text::Caption));
        painter->setPen(colours.secondary);
        painter->drawText(corner + QPoint(indent(index), height + m_theme.unit(1.75)),
                          painter->fontMetrics().elidedText(index.data(Qt::AccessibleDescriptionRole).toString(),
                                                            Qt::ElideRight, room(index)));
        painter->restore();
    }

private:
    int indent(const QModelIndex &index) const
    {
        return index.data(TextTable::SeverityRole).isValid() ? m_theme.unit(3) : 0;
    }
    int room(const QModelIndex &index) const
    {
        return m_view.viewport()->width() - 2 * cellMargin(m_theme) - indent(index);
    }

    /// Returns the height.
    int layOut(QTextLayout &title, const QModelIndex &index) const
    {
        const bool wraps = m_view.wordWrap();
        const QString text = index.data().toString();
        QTextOption option;
        option.setWrapMode(wraps ? QTextOption::WrapAtWordBoundaryOrAnywhere : QTextOption::NoWrap);
        title.setTextOption(option);
        title.setFont(m_theme.font(wraps ? Theme::Text::Body : Theme::Text::Mono));
        title.setText(wraps ? text : QFontMetrics(title.font()).elidedText(text, Qt::ElideLeft, room(index)));
        int height = 0;
        title.beginLayout();
        for (QTextLine line = title.createLine(); line.isValid(); line = title.createLine()) {
            line.setLineWidth(room(index));
            line.setPosition(QPoint(0, height));
            height += qRound(line.height()) + 1;
        }
        title.endLayout();
        return height;
    }

    const Theme &m_theme;
    QListView &m_view;
};

} // namespace

BundleList::BundleList(BundleListModel &model, Kind kind, const Theme &theme, QWidget *parent) : QListView(parent)
{
    setModel(&model);
    styleItemView(*this, theme);
    setItemDelegate(new BundleRowDelegate(theme, *this));
    setWordWrap(kind == Kind::Sentences);
    setUniformItemSizes(kind == Kind::Paths);
    setResizeMode(Adjust);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    connect(&model, &QAbstractItemModel::dataChanged, this, &BundleList::scheduleDelayedItemsLayout);
    connect(&theme, &Theme::changed, this, &BundleList::scheduleDelayedItemsLayout);
}

/// QListView would pull a screen reader here, away from Save.
void BundleList::currentChanged(const QModelIndex &current, const QModelIndex &previous)
{
    QAbstractItemView::currentChanged(current, previous); // NOLINT(bugprone-parent-virtual-call)
    speech::pointToCurrent(*this);
}

} // namespace rollcall
