// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/TextGridView.h"
#include "health/wording/Wording.h"
#include "ui/theme/StateShape.h"
#include "ui/widgets/ItemViews.h"
#include "ui/widgets/Speech.h"
#include <QClipboard>
#include <QGuiApplication>
#include <QHeaderView>
#include <QKeyEvent>
#include <QPainter>
#include <QRegularExpression>
#include <QScrollArea>
#include <QScrollBar>
#include <QStyledItemDelegate>
#include <QTextLayout>
#include <QtMath>
#include <algorithm>
#include <map>
#include <numeric>

using namespace Qt::StringLiterals;

namespace rollcall {

class TextGridModel final : public QAbstractTableModel
{
public:
    using QAbstractTableModel::QAbstractTableModel;

    const TextGrid &grid() const { return m_grid; }
    const TextGrid::Row &rowAt(const QModelIndex &at) const { return m_grid.rows[std::size_t(at.row())]; }
    const TextGrid::Cell &cellAt(const QModelIndex &at) const { return rowAt(at).cells[std::size_t(at.column())]; }

    void setGrid(TextGrid grid)
    {
        if (!grid.rows.empty() && grid.columns == m_grid.columns &&
            std::ranges::equal(grid.rows, m_grid.rows, {}, &TextGrid::Row::key, &TextGrid::Row::key)) {
            m_grid = std::move(grid);
            Q_EMIT dataChanged(index(0, 0), index(rowCount({}) - 1, columnCount({}) - 1));
            return;
        }
        beginResetModel();
        m_grid = std::move(grid);
        endResetModel();
    }

    int rowCount(const QModelIndex &parent) const override { return parent.isValid() ? 0 : int(m_grid.rows.size()); }
    int columnCount(const QModelIndex &parent) const override
    {
        return parent.isValid() ? 0 : int(m_grid.columns.size());
    }

    QVariant data(const QModelIndex &at, int role) const override
    {
        if (!at.isValid())
            return {};
        const TextGrid::Cell &cell = cellAt(at);
        if (role == Qt::AccessibleDescriptionRole && cell.look == TextGrid::Cell::Look::Odd)
            return TextGridView::tr("differs");
        return textFor(role, cell.text, cell.details);
    }

    QVariant headerData(int section, Qt::Orientation orientation, int role) const override
    {
        if (orientation != Qt::Horizontal || section < 0 || section >= columnCount({}))
            return {};
        const TextGrid::Column &column = m_grid.columns[std::size_t(section)];
        return textFor(role, column.title, column.details);
    }

private:
    static QVariant textFor(int role, const QString &text, const QString &details)
    {
        if (role == Qt::ToolTipRole && !details.isEmpty())
            return u"<qt>%1</qt>"_s.arg(Wording::plain(details, 2000).toHtmlEscaped());
        return role == Qt::DisplayRole || role == Qt::AccessibleTextRole ? QVariant(text) : QVariant();
    }

    TextGrid m_grid;
};

namespace {

/// Breaks at spaces, after the dots of a key, or else anywhere.
class GridText
{
public:
    GridText(QString text, const QFont &font, int width)
    {
        static const QRegularExpression dot(u"\\.(?=[A-Za-z])"_s);
        m_layout.setText(text.contains(u' ') ? text : text.replace(dot, u".\u200b"_s));
        m_layout.setFont(font);
        QTextOption option;
        option.setWrapMode(QTextOption::WrapAtWordBoundaryOrAnywhere);
        m_layout.setTextOption(option);
        m_layout.beginLayout();
        for (QTextLine line = m_layout.createLine(); line.isValid(); line = m_layout.createLine()) {
            line.setLineWidth(width);
            line.setPosition(QPoint(0, m_height));
            m_height += qCeil(line.height());
        }
        m_layout.endLayout();
    }

    int height() const { return m_height; }
    void paint(QPainter &painter, const QRect &rect) const
    {
        m_layout.draw(&painter, QPoint(rect.left(), rect.top() + (rect.height() - m_height) / 2));
    }

private:
    QTextLayout m_layout;
    int m_height = 0;
};

QRect gridTextRect(const Theme &theme, const QRect &rect, double indent)
{
    return rect.adjusted(cellMargin(theme) + theme.unit(indent), 0, -cellMargin(theme), 0);
}

double gridIndent(const TextGrid::Cell &cell)
{
    return cell.look == TextGrid::Cell::Look::Marked ? 2.75 : 0;
}

double gridIndent(const TextGrid::Column &column)
{
    return column.node >= 0 ? 1.75 : 0;
}

Theme::Text gridTextOf(const TextGrid::Row &row, const TextGrid::Cell &cell)
{
    if (row.isHeading && cell.link.isEmpty())
        return Theme::Text::Title;
    return cell.isCode ? Theme::Text::Mono : Theme::Text::Body;
}

QFont gridFont(const Theme &theme, Theme::Text text)
{
    QFont font = theme.font(text == Theme::Text::Title ? Theme::Text::Body : text);
    if (text == Theme::Text::Title)
        font.setWeight(QFont::DemiBold);
    return font;
}

class TextGridDelegate final : public QStyledItemDelegate
{
public:
    TextGridDelegate(const TextGridModel &model, const Theme &theme, QObject *parent)
        : QStyledItemDelegate(parent), m_model(model), m_theme(theme)
    {}

    void paint(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        using Look = TextGrid::Cell::Look;
        const Colours &colours = m_theme.colours();
        const TextGrid::Cell &cell = m_model.cellAt(index);
        const Tone tone =
            cell.look == Look::Tick ? Tone::Ok : toneOf(m_model.rowAt(index).severity.value_or(Severity::Info));
        const bool isOdd = cell.look == Look::Odd;
        const bool isHeading = m_model.rowAt(index).isHeading;
        painter->save();
        paintCell(*painter, option, colours, isOdd ? colours.tint(tone) : isHeading ? colours.window : QColor());
        if (isOdd && !option.state.testFlag(QStyle::State_HasFocus)) // so that it does not depend on colour alone
            painter->fillRect(QRect(option.rect.topLeft(), QSize(2, option.rect.height())), colours.shape(tone));
        if (cell.look == Look::Tick || cell.look == Look::Marked) {
            const int size = m_theme.unit(1.75);
            const int line = cell.look == Look::Tick ? option.rect.height() : m_theme.rowHeight();
            const QPoint corner(cellMargin(m_theme), (line - size) / 2);
            paintMark(*painter, QRect(option.rect.topLeft() + corner, QSize(size, size)), tone, colours);
        }
        if (cell.look != Look::Tick) {
            const QRect rect = gridTextRect(m_theme, option.rect, gridIndent(cell));
            painter->setPen(isOdd                      ? colours.ink(tone)
                            : !cell.link.isEmpty()     ? colours.accent
                            : cell.look == Look::Muted ? colours.secondary
                                                       : colours.text);
            GridText(cell.text, gridFont(m_theme, gridTextOf(m_model.rowAt(index), cell)), rect.width())
                .paint(*painter, rect);
        }
        painter->restore();
    }

private:
    const TextGridModel &m_model;
    const Theme &m_theme;
};

class TextGridHeader final : public QHeaderView
{
public:
    TextGridHeader(const TextGridModel &model, const Theme &theme, QWidget *parent)
        : QHeaderView(Qt::Horizontal, parent), m_model(model), m_theme(theme)
    {}

protected:
    void paintSection(QPainter *painter, const QRect &rect, int section) const override
    {
        const Colours &colours = m_theme.colours();
        const TextGrid::Column &column = m_model.grid().columns[std::size_t(section)];
        painter->fillRect(rect, colours.card);
        painter->fillRect(QRect(rect.left(), rect.bottom(), rect.width(), 1), colours.line);
        if (column.node >= 0) {
            const double radius = m_theme.unit(1.125) / 2.0;
            painter->setRenderHint(QPainter::Antialiasing);
            painter->setPen(Qt::NoPen);
            painter->setBrush(colours.chartLine(column.node));
            painter->drawEllipse(QPointF(rect.left() + cellMargin(m_theme) + radius, QRectF(rect).center().y()), radius,
                                 radius);
        }
        const QRect place = gridTextRect(m_theme, rect, gridIndent(column));
        painter->setPen(colours.secondary);
        GridText(column.title, font(), place.width()).paint(*painter, place);
    }

private:
    const TextGridModel &m_model;
    const Theme &m_theme;
};

/// The heights of cells in one font. Most are too short to need a layout.
class GridRuler
{
public:
    GridRuler(const Theme &theme, const QFont &font)
        : m_theme(theme),
          m_font(font),
          m_widest(QFontMetricsF(font).horizontalAdvance(u'W') * 1.02),
          m_least(theme.rowHeight())
    {}

    int height(const QString &text, int column, double indent)
    {
        const int width = gridTextRect(m_theme, QRect(0, 0, column, 1), indent).width();
        if (double(text.size()) * m_widest < width &&
            std::ranges::all_of(text, [](QChar letter) { return letter.unicode() < 128; }))
            return m_least;
        int &known = m_heights[{text, width}];
        if (known == 0)
            known = std::max(m_least, GridText(text, m_font, width).height() + m_theme.unit(2));
        return known;
    }

private:
    const Theme &m_theme;
    QFont m_font;
    double m_widest;
    int m_least;
    QHash<std::pair<QString, int>, int> m_heights;
};

} // namespace

TextGridView::TextGridView(const Theme &theme, const QString &name, const QString &accessibleName, QWidget *parent)
    : QTableView(parent), m_theme(theme), m_model(new TextGridModel(this)), m_limit(theme.unit(60))
{
    setObjectName(name);
    setAccessibleName(accessibleName);
    setHorizontalHeader(new TextGridHeader(*m_model, theme, this));
    setModel(m_model);
    styleItemView(*this, theme);
    setItemDelegate(new TextGridDelegate(*m_model, theme, this));
    setSelectionMode(SingleSelection);

    setVerticalScrollMode(ScrollPerPixel);
    horizontalHeader()->setSectionResizeMode(QHeaderView::Fixed);
    connect(&theme, &Theme::changed, this, &TextGridView::arrange);
    setMouseTracking(true);
    connect(this, &QTableView::entered, this, [this](const QModelIndex &at) {
        viewport()->setCursor(m_model->cellAt(at).link.isEmpty() ? Qt::ArrowCursor : Qt::PointingHandCursor);
    });
    connect(this, &QTableView::clicked, this, [this](const QModelIndex &at) {
        if (const QString link = m_model->cellAt(at).link; !link.isEmpty())
            Q_EMIT linkPressed(link);
    });
}

const TextGrid &TextGridView::grid() const
{
    return m_model->grid();
}

void TextGridView::setGrid(TextGrid grid)
{
    if (grid == m_model->grid())
        return;
    const QModelIndex current = currentIndex();
    const auto kept = current.isValid() ? std::ranges::find(grid.rows, m_model->rowAt(current).key, &TextGrid::Row::key)
                                        : grid.rows.end();
    const auto row = static_cast<int>(kept - grid.rows.begin());
    const bool wasSelected = selectionModel()->hasSelection();
    const int scrolled = verticalScrollBar()->value();
    m_model->setGrid(std::move(grid));
    clearSpans();
    for (int at = 0; const TextGrid::Row &each : m_model->grid().rows) {
        if (each.spans > 1)
            setSpan(at, 0, 1, each.spans);
        ++at;
    }
    arrange();
    if (const QModelIndex now = m_model->index(row, std::min(current.column(), m_model->columnCount({}) - 1));
        now != currentIndex())
        selectionModel()->setCurrentIndex(now, wasSelected
                                                   ? QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows
                                                   : QItemSelectionModel::NoUpdate);
    verticalScrollBar()->setValue(scrolled);
}

void TextGridView::setHeightLimit(int height)
{
    if (std::exchange(m_limit, height) != height)
        arrange();
}

int TextGridView::fitInto(int room)
{
    double shares = 0;
    for (const TextGrid::Column &column : grid().columns)
        shares += column.share;
    GridRuler caption(m_theme, horizontalHeader()->font());
    std::vector<int> widths;
    int head = 0;
    int left = std::max(room, qCeil(shares * m_theme.unit(11)));
    for (const TextGrid::Column &column : grid().columns) {
        const int width = qRound(left * column.share / shares);
        left -= width;
        shares -= column.share;
        setColumnWidth(int(widths.size()), width);
        widths.push_back(width);
        head = std::max(head, caption.height(column.title, width, gridIndent(column)));
    }
    horizontalHeader()->setFixedHeight(head);

    std::map<Theme::Text, GridRuler> rulers;
    for (const Theme::Text font : {Theme::Text::Body, Theme::Text::Mono, Theme::Text::Title})
        rulers.try_emplace(font, m_theme, gridFont(m_theme, font));
    int total = horizontalHeader()->isHidden() ? 0 : head;
    for (int at = 0; const TextGrid::Row &row : grid().rows) {
        int height = 0;
        for (std::size_t column = 0; column < widths.size(); ++column) {
            const TextGrid::Cell &cell = row.cells[column];
            const int width = column == 0 ? std::reduce(widths.begin(), widths.begin() + row.spans) : widths[column];
            height = std::max(height, rulers.at(gridTextOf(row, cell)).height(cell.text, width, gridIndent(cell)));
        }
        setRowHeight(at++, height);
        total += height;
    }
    return total;
}

void TextGridView::arrange()
{
    m_arrangedWidth = width();
    const int bar = verticalScrollBar()->sizeHint().width();
    int room = contentsRect().width();
    int height = m_model->rowCount({}) * m_theme.rowHeight();
    if (height <= m_limit)
        height = fitInto(room);
    if (height > m_limit) {
        room -= bar;
        fitInto(room);
    }
    const bool isWide = horizontalHeader()->length() > room;
    setVerticalScrollBarPolicy(height > m_limit ? Qt::ScrollBarAlwaysOn : Qt::ScrollBarAlwaysOff);
    setHorizontalScrollBarPolicy(isWide ? Qt::ScrollBarAlwaysOn : Qt::ScrollBarAlwaysOff);
    setFixedHeight(std::min(height, m_limit) + (isWide ? bar : 0) + 2 * frameWidth());
    updateGeometries();
}

void TextGridView::resizeEvent(QResizeEvent *event)
{
    QTableView::resizeEvent(event);
    if (width() != m_arrangedWidth)
        arrange();
}

void TextGridView::currentChanged(const QModelIndex &current, const QModelIndex &previous)
{
    QTableView::currentChanged(current, previous);
    speech::pointToCurrent(*this);
}

void TextGridView::keyPressEvent(QKeyEvent *event)
{
    const QModelIndex before = currentIndex();
    if (event->matches(QKeySequence::Copy) && before.isValid()) {
        QStringList texts;
        for (const TextGrid::Cell &cell : m_model->rowAt(before).cells)
            texts << cell.text;
        QGuiApplication::clipboard()->setText(texts.join(u'\t'));
        return;
    }
    if (before.isValid() && QList<int>{Qt::Key_Return, Qt::Key_Enter, Qt::Key_Space}.contains(event->key())) {
        for (const TextGrid::Cell &cell : m_model->rowAt(before).cells) {
            if (const QString link = cell.link; !link.isEmpty())
                return Q_EMIT linkPressed(link);
        }
    }
    QTableView::keyPressEvent(event);
    for (QWidget *outer = parentWidget(); outer && currentIndex() != before; outer = outer->parentWidget()) {
        if (auto *area = qobject_cast<QScrollArea *>(outer)) {
            const QPoint middle = viewport()->mapTo(area->widget(), visualRect(currentIndex()).center());
            area->ensureVisible(middle.x(), middle.y());
        }
    }
}

} // namespace rollcall
