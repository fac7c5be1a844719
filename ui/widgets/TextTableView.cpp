// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/TextTableView.h"

#include "ui/theme/StateShape.h"
#include "ui/widgets/ItemViews.h"
#include "ui/widgets/Speech.h"

#include <QApplication>
#include <QClipboard>
#include <QHeaderView>
#include <QKeyEvent>
#include <QPainter>
#include <QStyledItemDelegate>
#include <algorithm>
#include <limits>
#include <utility>

namespace rollcall {

namespace {

class CellDelegate final : public QStyledItemDelegate
{
public:
    CellDelegate(const TextTable &model, const Theme &theme, TextTableView *view)
        : QStyledItemDelegate(view), m_model(model), m_theme(theme), m_view(*view)
    {}

    QString displayText(const QVariant &value, const QLocale &) const override { return value.toString(); }

    void paint(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        const Colours &colours = m_theme.colours();
        const int unit = m_theme.unit();
        const TextTable::Row &row = m_model.row(index.row());
        const Tone tone = row.severity < 0 ? Tone::Ok : toneOf(static_cast<Severity>(row.severity));
        paintCell(*painter, option, colours,
                  m_view.isTinted() && tone >= Tone::Warning ? colours.tint(tone) : QColor());
        QRect rect = option.rect.adjusted(cellMargin(m_theme), 0, -cellMargin(m_theme), 0);
        const int shape = option.fontMetrics.height() - 2;
        if (index.column() == 0) {
            if (row.severity >= 0 || row.isOk)
                paintMark(*painter, QRectF(rect.left(), rect.center().y() - shape / 2.0 + 0.5, shape, shape), tone,
                          colours);
            // Reserves the space in every row, so that the texts are aligned.
            if (m_model.hasSeverities())
                rect.setLeft(rect.left() + shape + unit);
        }
        const bool isFigure = index.data(TextTable::FigureRole).toBool();
        painter->setFont(option.font);
        painter->setPen(index.data(TextTable::DimRole).toBool() ? colours.secondary : colours.text);
        const QString text = index.data(Qt::DisplayRole).toString();
        const Qt::TextElideMode elide = index.column() == 0 ? Qt::ElideRight : Qt::ElideMiddle;
        painter->drawText(rect, Qt::AlignVCenter | Qt::TextSingleLine | (isFigure ? Qt::AlignRight : Qt::AlignLeft),
                          option.fontMetrics.elidedText(text, elide, rect.width()));
    }

private:
    const TextTable &m_model;
    const Theme &m_theme;
    const TextTableView &m_view;
};

} // namespace

TextTableView::TextTableView(TextTable &model, const Theme &theme, int stretched, const QList<int> &shares,
                             QWidget *parent)
    : QTableView(parent), m_model(model), m_theme(theme), m_stretched(stretched), m_shares(shares)
{
    setModel(&model);
    setItemDelegate(new CellDelegate(model, theme, this));
    styleItemView(*this, theme);
    setSelectionMode(SingleSelection);
    setWordWrap(false);
    setVerticalScrollMode(ScrollPerPixel);
    verticalHeader()->setSectionResizeMode(QHeaderView::Fixed);
    horizontalHeader()->setSectionResizeMode(QHeaderView::Interactive);
    horizontalHeader()->setSectionResizeMode(stretched, QHeaderView::Stretch);
    horizontalHeader()->setMinimumSectionSize(24);
    resizeColumns();
    connect(&theme, &Theme::changed, this, &TextTableView::resizeColumns);
    connect(horizontalHeader(), &QHeaderView::sectionResized, this, [this](int column, int from, int to) {
        const bool isHiding = from == 0 || to == 0;
        if (!m_isSetting && !isHiding && column != m_stretched)
            m_isOwn = true; // resized by the user: keep the widths
    });
    // Handles all changes of one update together.
    const auto later = [this] {
        if (!std::exchange(m_isMeasuring, true))
            QMetaObject::invokeMethod(
                this, [this] { measure(false); }, Qt::QueuedConnection);
    };
    connect(&model, &QAbstractItemModel::rowsInserted, this, later);
    connect(&model, &QAbstractItemModel::dataChanged, this, later);
}

void TextTableView::resizeColumns()
{
    horizontalHeader()->setFixedHeight(m_theme.rowHeight() - m_theme.unit(0.5));
    m_isOwn = false;
    measure(true);
}

/// The width that shows the whole content of a column.
int TextTableView::neededWidth(int column) const
{
    constexpr int MostMeasured = 200;
    const QFontMetrics body(m_theme.font(Theme::Text::Body));
    const QFontMetrics caption(horizontalHeader()->font());
    const int shape = column == 0 && m_model.hasSeverities() ? body.height() - 2 + m_theme.unit() : 0;
    const int margins = 2 * cellMargin(m_theme) + 2 + shape;
    int width = 0;
    const int rows = std::min(m_model.rowCount(), MostMeasured);
    for (int row = 0; row < rows; ++row)
        width = std::max(width, body.horizontalAdvance(m_model.row(row).cells.value(column)) + margins);
    return std::max(width,
                    caption.horizontalAdvance(m_model.headerData(column, Qt::Horizontal, Qt::DisplayRole).toString()) +
                        margins);
}

/// Columns only grow with new content. They shrink only if everything is measured again (`isAnew`); otherwise they
/// would move with every update.
void TextTableView::measure(bool isAnew)
{
    m_isMeasuring = false;
    if (m_isOwn)
        return;
    if (isAnew)
        m_needed = QList<int>(m_shares.size(), 0);
    for (qsizetype i = 0; i < m_shares.size(); ++i)
        m_needed[i] = std::max(m_needed[i], neededWidth(static_cast<int>(i)));
    makeRoom();
}

/// Distributes the width: the stretched column gets its minimum, or less if it needs less. The others get their shares,
/// and then any space that remains.
void TextTableView::makeRoom()
{
    if (m_isOwn)
        return;
    const int letter = QFontMetrics(m_theme.font(Theme::Text::Body)).averageCharWidth();
    dropColumns(letter);
    std::vector<std::pair<int, int>> columns; ///< column and width
    std::vector<int> others;
    const int width = viewport()->width();
    int spare = width - m_needed.value(m_stretched);
    for (qsizetype i = 0; i < m_needed.size(); ++i) {
        const int column = static_cast<int>(i);
        if (column == m_stretched || isColumnHidden(column))
            continue;
        const int heading = horizontalHeader()->sectionSizeHint(column);
        const int share = std::min(m_needed[i], std::max(static_cast<int>(m_shares[i]) * letter, heading));
        columns.emplace_back(column, share);
        others.push_back(share);
        spare -= share;
    }
    // The widest columns are cut to the same width, so that narrow ones with numbers and times stay complete.
    std::sort(others.begin(), others.end());
    const int least = 4 * letter;
    int most = std::numeric_limits<int>::max();
    int left = width - std::min(static_cast<int>(width * m_leastPart), m_needed.value(m_stretched));
    for (std::size_t i = 0; i < others.size(); ++i) {
        const int even = left / static_cast<int>(others.size() - i);
        if (others[i] > even) {
            most = std::max(even, least);
            break;
        }
        left -= others[i];
    }
    int unneeded = spare;
    for (const auto &[column, share] : columns)
        unneeded -= m_needed[column] - share;
    const int extra = m_isSpread ? std::max(unneeded, 0) / static_cast<int>(columns.size() + 1) : 0;
    m_isSetting = true;
    for (const auto &[column, share] : columns) {
        const int more = std::clamp(m_needed[column] - share, 0, std::max(spare, 0));
        horizontalHeader()->resizeSection(column, std::min(most, share + more) + extra);
        spare -= more;
    }
    m_isSetting = false;
}

void TextTableView::dropColumns(int letter)
{
    const int width = viewport()->width();
    const auto wanted = [&](int column) {
        return std::min(m_needed.value(column), column == m_stretched ? static_cast<int>(width * m_leastPart)
                                                                      : m_shares.value(column) * letter);
    };
    int sum = 0;
    for (int column = 0; column < m_needed.size(); ++column)
        sum += isColumnHidden(column) && !m_expendable.contains(column) ? 0 : wanted(column);
    for (const int column : std::as_const(m_expendable)) {
        setColumnHidden(column, sum > width);
        sum -= wanted(column);
    }
}

void TextTableView::setExpendable(const QList<int> &columns)
{
    m_expendable = columns;
    makeRoom();
}

void TextTableView::resizeEvent(QResizeEvent *event)
{
    QTableView::resizeEvent(event);
    makeRoom();
}

void TextTableView::setLeastPart(double part)
{
    m_leastPart = part;
    makeRoom();
}

int TextTableView::heightForRows(int most) const
{
    const int rows = std::clamp(m_model.rowCount(), 1, most);
    return horizontalHeader()->height() + rows * verticalHeader()->defaultSectionSize() + 4;
}

void TextTableView::copy()
{
    const QModelIndexList selected = selectionModel()->selectedRows();
    QString text;
    for (const QModelIndex &index : selected)
        text += m_model.row(index.row()).cells.join(u'\t') + u'\n';
    QApplication::clipboard()->setText(selected.isEmpty() ? m_model.toText() : text);
}

void TextTableView::keyPressEvent(QKeyEvent *event)
{
    if (event->matches(QKeySequence::Copy)) {
        copy();
        return;
    }
    if ((event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter) && currentIndex().isValid()) {
        Q_EMIT activated(currentIndex());
        return;
    }
    if (!event->text().isEmpty() && event->text().at(0).isPrint()) {
        event->ignore();
        return;
    }
    QTableView::keyPressEvent(event);
}

/// QTableView would pull a screen reader here, wherever the focus is.
void TextTableView::currentChanged(const QModelIndex &current, const QModelIndex &previous)
{
    QAbstractItemView::currentChanged(current, previous); // NOLINT(bugprone-parent-virtual-call)
    speech::pointToCurrent(*this);
}

} // namespace rollcall
