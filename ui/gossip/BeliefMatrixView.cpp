// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/gossip/BeliefMatrixView.h"

#include "ui/theme/StateShape.h"
#include "ui/widgets/Speech.h"

#include <QHeaderView>
#include <QHelpEvent>
#include <QKeyEvent>
#include <QPainter>
#include <QStyledItemDelegate>
#include <QToolTip>

namespace rollcall {

namespace {

void showPlainTip(const QPoint &at, const QString &text, QWidget *widget, const QRect &rect)
{
    // Escaped, because names must never be interpreted as markup, which Qt would detect automatically.
    QToolTip::showText(
        at, QStringLiteral("<div style='white-space:pre'>") + text.toHtmlEscaped() + QStringLiteral("</div>"), widget,
        rect);
}

class BeliefDelegate final : public QStyledItemDelegate
{
public:
    BeliefDelegate(const BeliefModel &model, const Theme &theme, QObject *parent)
        : QStyledItemDelegate(parent), m_model(model), m_theme(theme)
    {}

    void paint(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        const Colours &colours = m_theme.colours();
        const BeliefMatrix &matrix = m_model.matrix();
        const int row = index.row();
        const int column = index.column();
        painter->fillRect(option.rect, colours.card);
        const QRect cell = option.rect.adjusted(0, 0, 0, -1);
        if (row != column)
            paintBelief(*painter, cell, matrix, row, column);
        painter->fillRect(QRect(option.rect.left(), option.rect.bottom(), option.rect.width(), 1), colours.line);
        if (option.state & QStyle::State_MouseOver)
            frame(*painter, cell, colours.control, 1);
        if (option.state & QStyle::State_HasFocus)
            frame(*painter, cell, colours.accent, 2);
    }

    bool helpEvent(QHelpEvent *event, QAbstractItemView *view, const QStyleOptionViewItem &option,
                   const QModelIndex &index) override
    {
        if (event->type() != QEvent::ToolTip || !index.isValid())
            return QStyledItemDelegate::helpEvent(event, view, option, index);
        showPlainTip(event->globalPos(),
                     index.data(Qt::ToolTipRole).toString().replace(QStringLiteral("; "), QStringLiteral("\n")),
                     view->viewport(), option.rect);
        return true;
    }

private:
    static void frame(QPainter &painter, const QRect &cell, const QColor &colour, int width)
    {
        painter.setPen(QPen(colour, width, Qt::SolidLine, Qt::SquareCap, Qt::MiterJoin));
        painter.setBrush(Qt::NoBrush);
        const double half = width / 2.0;
        painter.drawRect(QRectF(cell).adjusted(half, half, -half, -half));
    }

    void paintBelief(QPainter &painter, const QRect &cell, const BeliefMatrix &matrix, int row, int column) const
    {
        const Colours &colours = m_theme.colours();
        const BeliefSource source = matrix.shownSource(row, column);
        const Tone tone = toneOfBelief(matrix.belief(row, column, source), matrix.member(column).isStranger());
        const int side = std::min(m_theme.unit(1.75), std::min(cell.width(), cell.height()) - 2);
        QRectF box(0, 0, side, side);
        box.moveCenter(QRectF(cell).center());
        const bool isStale = matrix.isStale(row, source);
        // In a dense matrix, thousands of ticks would drown the few other marks.
        if (tone == Tone::Ok && cell.width() < m_theme.unit(3))
            painter.fillRect(QRect(cell.center() - QPoint(side / 6, side / 6), QSize(side / 3, side / 3)),
                             isStale ? colours.control : colours.okShape);
        else if (isStale && tone != Tone::Neutral)
            paintShape(painter, box, shapeOf(tone), colours.control, colours.card);
        else
            paintMark(painter, box, tone, colours);
    }

    const BeliefModel &m_model;
    const Theme &m_theme;
};

} // namespace

Tone toneOfBelief(Belief belief, bool isStranger)
{
    if (isUndecided(belief))
        return Tone::Unknown;
    if (isStranger)
        return isMemberBelief(belief) ? Tone::Warning : Tone::Neutral;
    if (isMemberBelief(belief))
        return belief == Belief::Seen ? Tone::Ok : Tone::Warning;
    return belief == Belief::Left ? Tone::Accent : Tone::Critical;
}

/// The names of the members. With many columns, they are rotated.
class BeliefHeader final : public QHeaderView
{
public:
    BeliefHeader(Qt::Orientation orientation, const BeliefModel &model, const Theme &theme, QWidget *parent)
        : QHeaderView(orientation, parent), m_model(model), m_theme(theme)
    {
        setSectionsClickable(true);
        setHighlightSections(true);
        setSectionResizeMode(Fixed);
        setMinimumSectionSize(8);
        // Qt 6.4 paints an opaque header over the rest of the window, where it is scrolled out of the page.
        viewport()->setAutoFillBackground(false);
        setCursor(Qt::PointingHandCursor);
        setMouseTracking(true);
    }
    void setTurned(bool isTurned)
    {
        m_isTurned = isTurned;
        viewport()->update();
    }
    void setHovered(int section)
    {
        if (section == m_hovered)
            return;
        m_hovered = section;
        viewport()->update();
    }
    void setThickness(int thickness)
    {
        orientation() == Qt::Vertical ? setFixedWidth(thickness) : setFixedHeight(thickness);
    }

    QSize sizeHint() const override
    {
        // The table view uses this as the thickness of its headers.
        return orientation() == Qt::Vertical ? QSize(minimumWidth(), 16) : QSize(16, minimumHeight());
    }

protected:
    void paintSection(QPainter *painter, const QRect &rect, int section) const override
    {
        const BeliefMatrix &matrix = m_model.matrix();
        if (section < 0 || section >= matrix.columnCount())
            return;
        const Colours &colours = m_theme.colours();
        const auto *view = qobject_cast<const QTableView *>(parent());
        const QModelIndex current = view ? view->currentIndex() : QModelIndex();
        const bool isRow = orientation() == Qt::Vertical;
        const bool isCurrent =
            current.isValid() && view->hasFocus() && (isRow ? current.row() : current.column()) == section;
        painter->save();
        painter->fillRect(rect, colours.card);
        painter->fillRect(QRect(rect.left(), rect.bottom(), rect.width(), 1), colours.line);
        const BeliefMatrix::Member &member = matrix.member(section);
        QFont font = m_theme.font(Theme::Text::Caption, isCurrent || section == m_hovered);
        font.setItalic(member.isStranger());
        painter->setFont(font);
        painter->setPen(isRow || isCurrent ? colours.text : colours.secondary);
        isRow ? paintRow(*painter, rect, section) : paintColumn(*painter, rect, member);
        painter->restore();
    }

    bool viewportEvent(QEvent *event) override
    {
        if (event->type() != QEvent::ToolTip)
            return QHeaderView::viewportEvent(event);
        const auto *help = static_cast<QHelpEvent *>(event);
        const int section = logicalIndexAt(help->pos());
        if (section >= 0)
            showPlainTip(help->globalPos(), m_model.headerData(section, orientation(), Qt::ToolTipRole).toString(),
                         viewport(), {});
        return true;
    }

    void mouseMoveEvent(QMouseEvent *event) override
    {
        setHovered(logicalIndexAt(event->position().toPoint()));
        QHeaderView::mouseMoveEvent(event);
    }
    void leaveEvent(QEvent *event) override
    {
        setHovered(-1);
        QHeaderView::leaveEvent(event);
    }

private:
    void paintRow(QPainter &painter, const QRect &rect, int section) const
    {
        const int unit = m_theme.unit();
        QRect text = rect.adjusted(unit, 0, -unit / 2, 0);
        const QString age = m_model.staleAge(section);
        if (!m_model.isRowKnown(section))
            painter.setPen(m_theme.colours().secondary);
        if (!age.isEmpty()) {
            painter.setPen(m_theme.colours().secondary);
            painter.drawText(text, Qt::AlignRight | Qt::AlignVCenter | Qt::TextSingleLine, age);
            text.setRight(text.right() - painter.fontMetrics().horizontalAdvance(age) - unit / 2);
        }
        painter.drawText(text, Qt::AlignLeft | Qt::AlignVCenter | Qt::TextSingleLine,
                         painter.fontMetrics().elidedText(m_model.rowTitle(section), Qt::ElideMiddle, text.width()));
    }

    void paintColumn(QPainter &painter, const QRect &rect, const BeliefMatrix::Member &member) const
    {
        const int gap = m_theme.unit(0.5);
        if (m_isTurned && rect.width() < painter.fontMetrics().height()) {
            QFont font = painter.font();
            font.setPixelSize(std::max(9, rect.width() - 2));
            painter.setFont(font);
        }
        const QFontMetrics metrics = painter.fontMetrics();
        const QRect above = rect.adjusted(0, gap, 0, -2 * gap);
        if (!m_isTurned) {
            painter.drawText(above, Qt::AlignHCenter | Qt::AlignBottom | Qt::TextSingleLine,
                             metrics.elidedText(member.name, Qt::ElideMiddle, above.width() - 2));
            return;
        }
        painter.translate(above.left(), above.bottom());
        painter.rotate(-90);
        painter.drawText(QRect(0, 0, above.height(), above.width()),
                         Qt::AlignLeft | Qt::AlignVCenter | Qt::TextSingleLine,
                         metrics.elidedText(member.name, Qt::ElideMiddle, above.height()));
    }

    const BeliefModel &m_model;
    const Theme &m_theme;
    bool m_isTurned = false;
    int m_hovered = -1;
};

int BeliefGeometry::narrowestCell(const Needs &needs)
{
    return std::max(needs.unit * 3 / 2, needs.line * 6 / 7);
}

int BeliefGeometry::narrowestWidth(const Needs &needs)
{
    return std::min(needs.longestRow, needs.unit * 24) + needs.columns * narrowestCell(needs);
}

BeliefGeometry BeliefGeometry::make(const Needs &needs, const QSize &room)
{
    BeliefGeometry geometry;
    const int columns = std::max(1, needs.columns);
    const int rows = std::max(1, needs.rows);
    geometry.rowHeader = std::min({needs.longestRow, needs.unit * 24, std::max(needs.unit * 8, room.width() * 2 / 5)});
    const int narrowest = narrowestCell(needs);
    // With few members, columns are wide enough for horizontal names.
    const int widest = needs.unit * 12;
    geometry.cellWidth = std::clamp((room.width() - geometry.rowHeader) / columns, narrowest, widest);
    geometry.isTurned = needs.longestName + needs.unit > geometry.cellWidth;
    const int name = geometry.isTurned ? std::min(needs.longestName, needs.unit * 14) : needs.line;
    geometry.columnHeader = name + needs.unit * 3 / 2;
    // At most as high as wide, but high enough for a line of text.
    const int flattest = std::max(narrowest, needs.line);
    const int highest = std::max(flattest, std::min(geometry.cellWidth, needs.unit * 4));
    geometry.cellHeight = std::clamp((room.height() - geometry.columnHeader) / rows, flattest, highest);
    return geometry;
}

BeliefMatrixView::BeliefMatrixView(BeliefModel &model, const Theme &theme, QWidget *parent)
    : QTableView(parent), m_model(model), m_theme(theme)
{
    setItemDelegate(new BeliefDelegate(model, theme, this));
    m_rows = new BeliefHeader(Qt::Vertical, model, theme, this);
    m_columns = new BeliefHeader(Qt::Horizontal, model, theme, this);
    setVerticalHeader(m_rows);
    setHorizontalHeader(m_columns);
    setModel(&model);
    setSelectionMode(SingleSelection);
    setSelectionBehavior(SelectItems);
    setShowGrid(false);
    setTabKeyNavigation(false);
    setMouseTracking(true);
    setFrameShape(QFrame::NoFrame);
    setCornerButtonEnabled(false);
    setHorizontalScrollMode(ScrollPerPixel);
    setVerticalScrollMode(ScrollPerPixel);
    setEditTriggers(NoEditTriggers);
    viewport()->setAttribute(Qt::WA_Hover);

    connect(&theme, &Theme::changed, this, &BeliefMatrixView::restyle);
    restyle();
    connect(m_rows, &QHeaderView::sectionClicked, this, &BeliefMatrixView::open);
    connect(m_columns, &QHeaderView::sectionClicked, this, &BeliefMatrixView::open);
    connect(this, &QTableView::entered, this, &BeliefMatrixView::showCell);
}

/// The area beside the cells has the card's background.
void BeliefMatrixView::restyle()
{
    QPalette mine = palette();
    mine.setColor(QPalette::Base, m_theme.colours().card);
    setPalette(mine);
}

BeliefGeometry::Needs BeliefMatrixView::needs() const
{
    const BeliefMatrix &matrix = m_model.matrix();
    // Measured in bold, like the current name.
    const QFontMetrics metrics(m_theme.font(Theme::Text::Caption, true));
    BeliefGeometry::Needs needs;
    needs.rows = matrix.rowCount();
    needs.columns = matrix.columnCount();
    needs.line = metrics.height();
    needs.unit = m_theme.unit();
    for (int i = 0; i < needs.columns; ++i) {
        needs.longestName = std::max(needs.longestName, metrics.horizontalAdvance(matrix.member(i).name));
        if (i >= needs.rows)
            continue;
        const QString age = m_model.staleAge(i);
        const int beside = age.isEmpty() ? 0 : metrics.horizontalAdvance(age) + m_theme.unit();
        needs.longestRow = std::max(needs.longestRow, metrics.horizontalAdvance(m_model.rowTitle(i)) + beside);
    }
    needs.longestRow += m_theme.unit(2);
    return needs;
}

void BeliefMatrixView::fit(const QSize &room)
{
    const BeliefGeometry::Needs wanted = needs();
    const int bar = style()->pixelMetric(QStyle::PM_ScrollBarExtent, nullptr, this);
    m_geometry = BeliefGeometry::make(wanted, room);
    QSize size = m_geometry.size(wanted.rows, wanted.columns);
    if (size.height() > room.height()) {
        // Rows must scroll, so the columns leave room for the scroll bar.
        m_geometry = BeliefGeometry::make(wanted, room - QSize(bar, 0));
        size = m_geometry.size(wanted.rows, wanted.columns) + QSize(bar, 0);
    }
    if (size.width() > room.width())
        size.rheight() += bar;
    m_hint = size.boundedTo(room);
    m_columns->setTurned(m_geometry.isTurned);
    m_rows->setThickness(m_geometry.rowHeader);
    m_columns->setThickness(m_geometry.columnHeader);
    m_rows->setDefaultSectionSize(m_geometry.cellHeight);
    m_columns->setDefaultSectionSize(m_geometry.cellWidth);
    updateGeometries();
    updateGeometry();
    viewport()->update();
}

void BeliefMatrixView::open(int member)
{
    const BeliefMatrix &matrix = m_model.matrix();
    if (member >= 0 && member < matrix.columnCount() && !matrix.member(member).isStranger())
        Q_EMIT nodeWanted(matrix.member(member).target);
}

void BeliefMatrixView::showCell(const QModelIndex &index)
{
    m_rows->setHovered(index.row());
    m_columns->setHovered(index.column());
    Q_EMIT cellShown(index);
}

void BeliefMatrixView::keyPressEvent(QKeyEvent *event)
{
    const QModelIndex at = currentIndex();
    if ((event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter) && at.isValid()) {
        open(event->modifiers() & Qt::ShiftModifier ? at.column() : at.row());
        return;
    }
    if (event->matches(QKeySequence::Copy)) {
        Q_EMIT copyWanted();
        return;
    }
    // Printable keys are shortcuts of the window.
    if (!event->text().isEmpty() && event->text().at(0).isPrint()) {
        event->ignore();
        return;
    }
    QTableView::keyPressEvent(event);
}

void BeliefMatrixView::focusInEvent(QFocusEvent *event)
{
    // By default the table view would select the first cell, which compares a node with itself and says nothing.
    if (!currentIndex().isValid() && m_model.rowCount() > 0)
        setCurrentIndex(m_model.index(0, m_model.columnCount() > 1 ? 1 : 0));
    QTableView::focusInEvent(event);
    showCell(currentIndex());
}

void BeliefMatrixView::focusOutEvent(QFocusEvent *event)
{
    QTableView::focusOutEvent(event);
    viewport()->update();
    showCell({});
}

void BeliefMatrixView::leaveEvent(QEvent *event)
{
    QTableView::leaveEvent(event);
    showCell(hasFocus() ? currentIndex() : QModelIndex());
}

void BeliefMatrixView::currentChanged(const QModelIndex &current, const QModelIndex &previous)
{
    // QTableView would pull a screen reader here, wherever the focus is.
    QAbstractItemView::currentChanged(current, previous); // NOLINT(bugprone-parent-virtual-call)
    speech::pointToCurrent(*this);
    showCell(current);
    m_rows->viewport()->update();
    m_columns->viewport()->update();
}

} // namespace rollcall
