// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/logs/LogListView.h"
#include "ui/models/logs/LogModels.h"
#include "ui/widgets/Chip.h"
#include "ui/widgets/ItemViews.h"
#include "ui/widgets/Speech.h"
#include <QClipboard>
#include <QGuiApplication>
#include <QHeaderView>
#include <QKeyEvent>
#include <QPainter>
#include <QStyledItemDelegate>

namespace rollcall {

namespace {

QFont fontOfLogCell(const Theme &theme, LogListView::Cell cell)
{
    return theme.font(cell == LogListView::Cell::Node ? Theme::Text::Body : Theme::Text::Mono);
}

class LogCellDelegate final : public QStyledItemDelegate
{
public:
    using Cell = LogListView::Cell;

    LogCellDelegate(QList<Cell> cells, const Theme &theme, QObject *parent)
        : QStyledItemDelegate(parent), m_cells(std::move(cells)), m_theme(theme)
    {}

    void paint(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        QStyleOptionViewItem cell = option; // the focus is marked at the start of the row
        cell.state.setFlag(QStyle::State_HasFocus, index.column() == 0 &&
                                                       option.state.testFlag(QStyle::State_Selected) &&
                                                       option.widget->hasFocus());
        paintCell(*painter, cell, m_theme.colours());
        const QRect rect = option.rect.adjusted(cellMargin(m_theme), 0, -cellMargin(m_theme), 0);
        painter->save();
        painter->setFont(fontOfLogCell(m_theme, m_cells[index.column()]));
        painter->setPen(m_theme.colours().text);
        switch (m_cells[index.column()]) {
        case Cell::Time:
            paintRuns(*painter, rect, {QString(), index.data().toString()});
            break;
        case Cell::Count:
            painter->drawText(rect, Qt::AlignRight | Qt::AlignVCenter, index.data().toString());
            break;
        case Cell::Node:
            paintNode(*painter, rect, index);
            break;
        case Cell::Level:
            paintLevel(*painter, rect, index);
            break;
        case Cell::Text:
            const QVariant runs = index.data(LogRunsRole);
            paintRuns(*painter, rect, (runs.isValid() ? runs : index.data()).toStringList());
            break;
        }
        painter->restore();
    }

private:
    void paintRuns(QPainter &painter, QRect rect, const QStringList &runs) const
    {
        for (qsizetype i = 0; i < runs.size() && rect.width() > 0; ++i) {
            painter.setPen(i % 2 == 0 ? m_theme.colours().text : m_theme.colours().secondary);
            painter.drawText(rect, Qt::AlignVCenter | Qt::TextSingleLine,
                             painter.fontMetrics().elidedText(runs[i], Qt::ElideRight, rect.width()));
            rect.setLeft(rect.left() + painter.fontMetrics().horizontalAdvance(runs[i]));
        }
    }

    void paintNode(QPainter &painter, QRect rect, const QModelIndex &index) const
    {
        if (const QVariant colour = index.data(LogColourRole); colour.isValid()) {
            const double radius = m_theme.unit(1.25) / 2.0;
            painter.setRenderHint(QPainter::Antialiasing);
            painter.setPen(Qt::NoPen);
            painter.setBrush(m_theme.colours().chartLine(colour.toInt()));
            painter.drawEllipse(QPointF(rect.left() + radius, QRectF(rect).center().y()), radius, radius);
            rect.setLeft(rect.left() + m_theme.unit(2));
        }
        paintRuns(painter, rect, {index.data().toString()});
    }

    void paintLevel(QPainter &painter, const QRect &rect, const QModelIndex &index) const
    {
        const QVariant severity = index.data(TextTable::SeverityRole);
        const bool isTrouble = severity.isValid() && severity.toInt() >= 0;
        if (const QString level = index.data().toString(); !level.isEmpty())
            paintChip(painter, rect, m_theme, level, isTrouble ? toneOf(Severity(severity.toInt())) : Tone::Neutral);
    }

    QList<Cell> m_cells;
    const Theme &m_theme;
};

} // namespace

LogListView::LogListView(QAbstractItemModel &model, QList<Cell> cells, const Theme &theme, QWidget *parent)
    : QTableView(parent), m_theme(theme), m_cells(std::move(cells))
{
    setModel(&model);
    styleItemView(*this, theme);
    setItemDelegate(new LogCellDelegate(m_cells, theme, this));
    setSelectionMode(SingleSelection);
    setVerticalScrollMode(ScrollPerItem);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);
    setMinimumHeight(3 * theme.rowHeight());
    horizontalHeader()->setSectionResizeMode(int(m_cells.indexOf(Cell::Text)), QHeaderView::Stretch);
    connect(&theme, &Theme::changed, this, &LogListView::fitColumns);
}

int LogListView::neededWidth(int column) const
{

    const Cell cell = m_cells[column];
    if (cell == Cell::Level)
        return chipSize(m_theme, LogLine::nameOf(LogLine::Level::Debug)).width();
    QStringList texts = model()->headerData(column, Qt::Horizontal, LogSamplesRole).toStringList();
    for (int row = 0; row < std::min(model()->rowCount(), int(LogView::MostGroups)); ++row)
        texts << model()->index(row, column).data().toString();
    texts.removeDuplicates();
    const QFontMetrics metrics(fontOfLogCell(m_theme, cell));
    int width = 0;
    for (const QString &text : std::as_const(texts))
        width = std::max(width, metrics.horizontalAdvance(text) + 2);
    return cell == Cell::Node ? std::min(width + m_theme.unit(2), viewport()->width() / 3) : width;
}

void LogListView::fitColumns()
{
    const qsizetype text = m_cells.indexOf(Cell::Text);
    int used = 0;
    for (int column = 0; column < m_cells.size(); ++column) {
        if (column == text)
            continue;
        showColumn(column);
        const int heading = horizontalHeader()->isHidden() ? 0 : horizontalHeader()->sectionSizeHint(column);
        setColumnWidth(column, std::max(heading, neededWidth(column) + 2 * cellMargin(m_theme)));
        used += columnWidth(column);
        // The times after the text give way to it.
        if (column > text && m_cells[column] == Cell::Time && used > viewport()->width() / 2)
            hideColumn(column);
    }
}

void LogListView::resizeEvent(QResizeEvent *event)
{
    QTableView::resizeEvent(event);
    if (event->size().width() != event->oldSize().width())
        fitColumns();
}

void LogListView::keyPressEvent(QKeyEvent *event)
{
    if (event->matches(QKeySequence::Copy)) {
        QStringList cells;
        for (int column = 0; column < m_cells.size(); ++column)
            cells << currentIndex().siblingAtColumn(column).data().toString();
        QGuiApplication::clipboard()->setText(cells.join(u'\t') + u'\n');
    } else if ((event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter) && currentIndex().isValid()) {
        Q_EMIT activated(currentIndex());
    } else if (!event->text().isEmpty() && event->text().at(0).isPrint()) {
        event->ignore();
    } else {
        QTableView::keyPressEvent(event);
    }
}

/// QTableView would pull a screen reader here with each new line, wherever the focus is.
void LogListView::currentChanged(const QModelIndex &current, const QModelIndex &previous)
{
    QAbstractItemView::currentChanged(current, previous); // NOLINT(bugprone-parent-virtual-call)
    speech::pointToCurrent(*this);
}

} // namespace rollcall
