// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/panels/UsersTable.h"

#include "ui/theme/StateShape.h"
#include "ui/widgets/ItemViews.h"

#include <QHeaderView>
#include <QPainter>
#include <QStyledItemDelegate>

namespace rollcall {
namespace {

void chooseColumns(TextTableView &table, bool isSmall)
{
    using enum UsersModel::Column;
    table.setExpendable({});
    for (const int column : {LastWorked, PerMinute, Failed, MeanTime, SeenIn})
        table.setColumnHidden(column, isSmall != (column == LastWorked || column == SeenIn));
    table.setLeastPart(isSmall ? 0.25 : 0);
    table.setExpendable(isSmall ? QList<int>{SeenIn} : QList<int>{PerMinute, MeanTime});
}

class UsersDelegate final : public QStyledItemDelegate
{
public:
    UsersDelegate(const UsersModel &model, const Theme &theme, QObject *parent)
        : QStyledItemDelegate(parent), m_model(model), m_theme(theme)
    {}

    void paint(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        const Colours &colours = m_theme.colours();
        const ActivityState &activity = m_model.activities()[std::size_t(index.row())];
        const bool suffers = activity.state >= State::Warning;
        const Tone tone = activity.state == State::Unknown ? Tone::Neutral : toneOf(activity.state);
        const bool isSlow = activity.level == ActivityState::Level::Slow;
        const bool isStressed = suffers && index.column() == (isSlow ? UsersModel::MeanTime : UsersModel::Failed);
        const QString text = index.data().toString();
        const QRect rect = option.rect.adjusted(cellMargin(m_theme), 0, -cellMargin(m_theme), 0);
        QStyleOptionViewItem cell = option;
        if (!option.widget->hasFocus()) // the selection must not hide the state
            cell.state &= ~QStyle::State_Selected;
        paintCell(*painter, cell, colours, suffers ? colours.tint(tone) : QColor());
        painter->save();
        painter->setFont(m_theme.font(Theme::Text::Body, isStressed));
        painter->setPen(isStressed ? colours.ink(tone) : colours.text);
        if (index.column() == UsersModel::Name) {
            const int size = option.fontMetrics.height() - 2;
            painter->drawText(rect.adjusted(size + m_theme.unit(), 0, cellMargin(m_theme), 0), Qt::AlignVCenter, text);
            paintMark(*painter, QRectF(rect.left(), rect.center().y() - size / 2.0 + 0.5, size, size), tone, colours);
        } else if (index.column() == UsersModel::LastWorked || index.column() == UsersModel::SeenIn) {
            painter->setPen(index.column() == UsersModel::SeenIn ? colours.secondary : colours.text);
            painter->drawText(rect, Qt::AlignVCenter,
                              option.fontMetrics.elidedText(text, Qt::ElideRight, rect.width()));
        } else if (index.column() != UsersModel::Course) {
            painter->drawText(rect, Qt::AlignVCenter | Qt::AlignRight | Qt::TextDontClip, text);
        } else if (!text.isEmpty()) {
            paintWords(*painter, rect, text + u' ', m_model.offer(index.row()));
        } else if (rect.width() > 0 && m_model.isSmall()) {
            paintMarks(*painter, rect, m_model.marks(index.row()));
        } else if (rect.width() > 0) {
            painter->setRenderHint(QPainter::Antialiasing);
            painter->setPen(QPen(suffers ? colours.shape(tone) : colours.secondary, 1.25));
            const QTransform place(rect.width(), 0, 0, rect.height() * 0.5, rect.left(),
                                   rect.top() + rect.height() * 0.25);
            for (const QList<QPointF> &line : m_model.course(index.row()))
                painter->drawPolyline(place.map(QPolygonF(line)));
        }
        painter->restore();
    }

private:
    void paintMarks(QPainter &painter, const QRect &rect, const std::vector<UsersModel::Mark> &marks) const
    {
        const Colours &colours = m_theme.colours();
        const double size = m_theme.unit() / 3.0;
        painter.fillRect(rect.left(), rect.center().y(), rect.width(), 1, colours.line);
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setBrush(colours.shape(Tone::Ok));
        for (const auto &[place, hasFailed] : marks) {
            const QPointF at(rect.left() + place * rect.width(), rect.center().y() + 0.5);
            painter.setPen(hasFailed ? QPen(colours.shape(Tone::Critical), 1.5) : QPen(Qt::NoPen));
            if (hasFailed) {
                painter.drawLine(at - QPointF(size, size), at + QPointF(size, size));
                painter.drawLine(at - QPointF(size, -size), at + QPointF(size, -size));
            } else {
                painter.drawEllipse(at, size, size);
            }
        }
    }

    void paintWords(QPainter &painter, const QRect &rect, const QString &text, const QString &offer) const
    {
        const QFontMetrics metrics = painter.fontMetrics();
        const bool wraps = !offer.isEmpty() && metrics.horizontalAdvance(text + offer) > rect.width();
        painter.setPen(m_theme.colours().secondary);
        painter.drawText(rect, (wraps ? Qt::AlignTop : Qt::AlignVCenter) | Qt::TextWordWrap, text);
        painter.setPen(m_theme.colours().accent);
        painter.drawText(rect.adjusted(wraps ? 0 : metrics.horizontalAdvance(text), 0, 0, 0),
                         (wraps ? Qt::AlignBottom : Qt::AlignVCenter) | Qt::TextWordWrap, offer);
    }

    const UsersModel &m_model;
    const Theme &m_theme;
};

} // namespace

TextTableView *makeUsersTable(UsersModel &model, const Theme &theme, QWidget *parent)
{
    auto *table = new TextTableView(model, theme, UsersModel::Course, {30, 20, 0, 20, 20, 20, 30}, parent);
    table->setObjectName(QStringLiteral("boardUsers"));
    table->setItemDelegate(new UsersDelegate(model, theme, table));
    table->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    table->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    chooseColumns(*table, model.isSmall());
    table->horizontalHeader()->setMinimumSectionSize(1);
    table->verticalHeader()->setMinimumSectionSize(1);
    table->horizontalHeader()->setTextElideMode(Qt::ElideRight);
    table->viewport()->setCursor(Qt::PointingHandCursor);
    if (table->style()->styleHint(QStyle::SH_ItemView_ActivateItemOnSingleClick) == 0)
        QObject::connect(table, &QTableView::clicked, table, &QTableView::activated);
    return table;
}

int usersTableHeight(const Theme &theme, int rows)
{
    const int line = QFontMetrics(theme.font(Theme::Text::Body)).height();
    return line + theme.unit(2) + rows * (line + theme.unit());
}

void fitUsersTable(TextTableView &table, const UsersModel &model, const Theme &theme, int shownRows)
{
    if (table.isColumnHidden(UsersModel::LastWorked) == model.isSmall())
        chooseColumns(table, model.isSmall());
    // The line about the other activities follows the last row.
    table.setMaximumHeight(model.isSmall() ? table.horizontalHeader()->height() + shownRows * theme.unit(3.9) + 4
                                           : QWIDGETSIZE_MAX);
    const QRect room(0, 0, table.viewport()->width() - table.columnWidth(UsersModel::Name) - 2 * cellMargin(theme), 0);
    const int height = std::clamp(table.viewport()->height() / shownRows, theme.unit(2.5), theme.unit(3.9));
    for (int row = 0; row < model.rowCount(); ++row) {
        const QString text = model.row(row).cells[UsersModel::Course];
        if (const int span = text.isEmpty() || model.isSmall() ? 1 : 4;
            span != table.columnSpan(row, UsersModel::Course))
            table.setSpan(row, UsersModel::Course, 1, span);
        const QString all = QString(text + u'\n' + model.offer(row)).trimmed();
        const bool wraps = table.fontMetrics().horizontalAdvance(text + u' ' + model.offer(row)) > room.width();
        const int needed = wraps ? table.fontMetrics().boundingRect(room, Qt::TextWordWrap, all).height() + 2 : 0;
        table.setRowHeight(row, std::max(needed, height));
    }
}

} // namespace rollcall
