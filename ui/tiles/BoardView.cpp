// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/tiles/BoardView.h"

#include "ui/widgets/Label.h"
#include "ui/widgets/Speech.h"

#include <QAccessible>
#include <QApplication>
#include <QHelpEvent>
#include <QMouseEvent>
#include <QPaintEvent>
#include <QPainter>
#include <QScrollBar>
#include <QTimer>
#include <QToolTip>

namespace rollcall {

namespace {

/// If the mouse rests on the board (on a wall display or an unattended desk), the tiles are reordered after this time
/// anyway, so that the worst ones become visible.
constexpr std::chrono::seconds PointerRests{60};
/// By then a screen reader has fetched what it says about a new dialog.
constexpr std::chrono::seconds DialogIsRead{10};

} // namespace

BoardView::BoardView(BoardModel &model, const Theme &theme, QWidget *parent)
    : QListView(parent),
      m_model(model),
      m_theme(theme),
      m_fit(std::make_unique<BoardFit>(BoardFit::make(theme, model, m_density, {}))),
      m_pointerRests(new QTimer(this))
{
    setObjectName(QStringLiteral("board"));
    setAccessibleName(tr("Board"));
    setFrameShape(QFrame::NoFrame);
    setSelectionMode(SingleSelection);
    setEditTriggers(NoEditTriggers);
    setVerticalScrollMode(ScrollPerPixel);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setMouseTracking(true);
    setTabKeyNavigation(false);
    viewport()->setAttribute(Qt::WA_Hover);
    viewport()->setAttribute(Qt::WA_OpaquePaintEvent); // paintEvent() fills the background
    m_pointerRests->setSingleShot(true);
    connect(m_pointerRests, &QTimer::timeout, this, [this] { m_model.setOrderHeld(false); });
    m_columns = new QWidget(this);
    m_columns->setObjectName(QStringLiteral("boardColumns"));
    m_columns->installEventFilter(this);
    restyle();
    setModel(&model);
    connect(&model, &QAbstractItemModel::modelAboutToBeReset, this, [this] {
        // Among several clusters, a selection at the very top stays there, on the worst.
        const bool isAtTop = currentIndex().row() == 1 && m_model.sections().size() > 1;
        const QModelIndex at = isAtTop ? QModelIndex() : currentIndex();
        m_keptCluster = at.isValid() ? m_model.cluster(at.row()) : ClusterKey{};
        m_keptTarget = at.isValid() ? m_model.target(at.row()) : TargetId{};
    });
    connect(&model, &QAbstractItemModel::modelReset, this, [this] {
        const int row = m_keptTarget.isValid()     ? m_model.rowOf(m_keptCluster, m_keptTarget)
                        : m_model.only().isValid() ? -1
                                                   : 1;
        if (row >= 0)
            selectionModel()->setCurrentIndex(m_model.index(row), QItemSelectionModel::ClearAndSelect);
    });
    // Sorting discards the accessible tiles, among them the one that a screen reader takes for the focus.
    connect(&model, &QAbstractItemModel::layoutChanged, this, [this] { speech::pointToCurrent(*this); });
    connect(&model, &BoardModel::summaryChanged, this, [this] {
        if (BoardShape::of(m_model) != m_shape)
            relayout();
        else
            updateCaptions();
    });
    connect(&theme, &Theme::changed, this, &BoardView::restyle);
}

BoardView::~BoardView() = default;

void BoardView::setDensity(Density density)
{
    if (density == m_density)
        return;
    m_density = density;
    restyle();
    if (currentIndex().isValid())
        scrollTo(currentIndex());
}

void BoardView::setHeightBudget(int height, const PartsSize &parts)
{
    if (height == m_budget && parts == m_parts)
        return;
    m_budget = height;
    m_parts = parts;
    relayout();
}

int BoardView::contentHeight() const
{
    return m_fit->layout.height() + viewportMargins().top();
}

void BoardView::updateCaptions()
{
    const BoardCaptions captions = BoardCaptions::of(m_model);
    if (std::exchange(m_captions, captions) == captions)
        return;
    viewport()->update();
    Q_EMIT captionsChanged();
}

void BoardView::paintCaptions(QPainter &painter) const
{
    if (m_fit->captionHeight == 0 || m_model.rowCount() == 0)
        return;
    const auto above = [&](int row, Label::Role role, const QColor &colour, const QString &text) {
        const QRect tile = visualRect(m_model.index(row));
        painter.setFont(Label::fontOf(m_theme, role));
        painter.setPen(colour);
        painter.drawText(tile.left(), tile.top() - m_theme.unit(1.25), text);
    };
    const BoardModel::Section section = m_model.sections().front();
    above(section.sick + 1, Label::Role::Title, m_theme.colours().text, m_captions.rest);
    if (section.shared > 0 && section.shared < section.tiles)
        above(section.tiles - section.shared + 1, Label::Role::Section, m_theme.colours().secondary, tr("Shared"));
}

void BoardView::restyle()
{
    QPalette mine = palette();
    mine.setColor(QPalette::Base, m_theme.colours().card);
    setPalette(mine);
    const bool isList = m_density == Density::List;
    m_columns->setVisible(isList);
    setViewportMargins(0, isList ? QFontMetrics(m_theme.font(Theme::Text::Body)).height() : 0, 0, 0);
    setVerticalScrollBarPolicy(m_density == Density::Wall ? Qt::ScrollBarAlwaysOff : Qt::ScrollBarAsNeeded);
    relayout();
}

void BoardView::relayout()
{
    const std::tuple before(contentHeight(), placeOfParts(), showsIslands());
    m_shape = BoardShape::of(m_model);
    const QSize room(viewport()->width(), m_density == Density::Wall ? viewport()->height() : m_budget);
    m_fit = std::make_unique<BoardFit>(BoardFit::make(m_theme, m_model, m_density, room, m_parts));
    m_columns->setGeometry(m_theme.unit(2), 0, room.width() - m_theme.unit(4), viewportMargins().top());
    m_hovered = -1;
    QStringList description{tr("The nodes, worst first")};
    for (const BoardShape::Island &island : m_shape.islands)
        description << BoardShape::tr("%1: %2").arg(island.names.join(u", "), island.label);
    if (const QString text = description.join(u". "); text != accessibleDescription())
        setAccessibleDescription(text);
    updateCaptions();
    updateGeometries();
    viewport()->update();
    if (std::tuple(contentHeight(), placeOfParts(), showsIslands()) != before)
        Q_EMIT contentHeightChanged();
}

QString BoardView::loadHeading() const
{
    bool hasThreads = false, hasGoroutines = false;
    for (int row = 0; row < m_model.rowCount(); ++row) {
        if (const TargetId id = m_model.target(row); id.isValid()) {
            hasThreads = hasThreads || m_model.state(row).target(id).threads;
            hasGoroutines = hasGoroutines || m_model.state(row).target(id).goroutines;
        }
    }
    return !hasThreads ? tr("Goroutines") : hasGoroutines ? tr("Load") : tr("Threads");
}

bool BoardView::eventFilter(QObject *watched, QEvent *event)
{
    if (watched != m_columns)
        return QListView::eventFilter(watched, event);
    if (event->type() == QEvent::Paint) {
        QPainter painter(m_columns);
        m_fit->large.paintColumns(painter, m_columns->rect(), loadHeading());
    }
    return false;
}

void BoardView::doItemsLayout()
{
    relayout();
    QAbstractItemView::doItemsLayout(); // NOLINT(bugprone-parent-virtual-call)
}

void BoardView::reset()
{
    QListView::reset();
    relayout();
}

void BoardView::rowsInserted(const QModelIndex &parent, int start, int end)
{
    // The list view's own implementation does work for each row. Here only the sections need a new layout.
    scheduleDelayedItemsLayout();
    QAbstractItemView::rowsInserted(parent, start, end); // NOLINT(bugprone-parent-virtual-call)
}

QRect BoardView::visualRect(const QModelIndex &index) const
{
    return index.isValid() ? m_fit->layout.rect(index.row()).translated(0, -verticalOffset()) : QRect();
}

QModelIndex BoardView::indexAt(const QPoint &point) const
{
    const int row = m_fit->layout.rowAt(point + QPoint(0, verticalOffset()));
    return row >= 0 && row < m_model.rowCount() ? m_model.index(row) : QModelIndex();
}

int BoardView::verticalOffset() const
{
    return verticalScrollBar()->value();
}

void BoardView::scrollTo(const QModelIndex &index, ScrollHint hint)
{
    if (!index.isValid())
        return;
    const QRect rect = m_fit->layout.rect(index.row());
    const int margin = m_theme.unit();
    const int page = viewport()->height();
    // For the first line of a section, the header is made visible, too.
    const bool isUnderHeader = rect.top() == m_fit->layout.rect(1).top();
    const int top = isUnderHeader ? 0 : rect.top() - margin;
    int value = verticalScrollBar()->value();
    if (hint == PositionAtTop || top < value)
        value = top;
    else if (hint == PositionAtBottom || rect.bottom() + margin > value + page)
        value = rect.bottom() + margin - page;
    else if (hint == PositionAtCenter)
        value = rect.center().y() - page / 2;
    verticalScrollBar()->setValue(value);
}

void BoardView::updateGeometries()
{
    const int page = viewport()->height();
    verticalScrollBar()->setRange(0, std::max(0, m_fit->layout.height() - page));
    verticalScrollBar()->setPageStep(page);
    verticalScrollBar()->setSingleStep(std::max(20, m_fit->large.metrics().body * 2));
    horizontalScrollBar()->setRange(0, 0);
    QAbstractItemView::updateGeometries(); // NOLINT(bugprone-parent-virtual-call)
}

void BoardView::resizeEvent(QResizeEvent *event)
{
    QAbstractItemView::resizeEvent(event); // NOLINT(bugprone-parent-virtual-call)
    relayout();
}

void BoardView::scrollContentsBy(int, int dy)
{
    // Scrolls the visible part, so that only the newly exposed strip is painted.
    viewport()->scroll(0, dy);
    setHovered(-1);
}

void BoardView::updateScales()
{
    const auto [first, last] = m_fit->layout.rowsBetween(verticalOffset(), verticalOffset() + viewport()->height());
    std::map<ClusterKey, TrendScale> scales;
    for (int row = first; row <= last && row < m_model.rowCount(); ++row) {
        if (m_model.kind(row) == BoardModel::RowKind::Node && !m_fit->layout.isSmall(row))
            scales[m_model.cluster(row)].add(*m_model.tile(row));
    }
    if (std::exchange(m_scales, scales) != scales)
        viewport()->update();
}

void BoardView::paintEvent(QPaintEvent *event)
{
    executeDelayedItemsLayout();
    updateScales();
    QPainter painter(viewport());
    painter.fillRect(event->rect(), m_theme.colours().card);
    const int offset = verticalOffset();
    const auto [first, last] = m_fit->layout.rowsBetween(event->rect().top() + offset, event->rect().bottom() + offset);
    // Among several clusters, the current tile also says which one the time strip shows.
    const int current = (m_isKeyed && hasFocus()) || !m_model.only().isValid() ? currentIndex().row() : -1;
    paintCaptions(painter);
    const int rows = m_model.rowCount();
    if (m_fit->diagram && rows > 0 && !m_model.state(0).isPaused && !m_model.state(0).isOffline) {
        painter.translate(0, -offset);
        m_fit->diagram->paint(painter);
        painter.translate(0, offset);
    }
    for (int row = first; row <= last && row < rows; ++row) {
        const QRect rect = m_fit->layout.rect(row).translated(0, -offset);
        if (rect.isEmpty() || !event->region().intersects(rect))
            continue;
        if (m_model.kind(row) == BoardModel::RowKind::Section) {
            if (row == m_hovered)
                painter.fillRect(rect.adjusted(0, 0, 0, -m_theme.unit(0.5)), m_theme.colours().accentSoft);
            if (row > 0)
                painter.fillRect(QRect(rect.topLeft(), QSize(rect.width(), 1)), m_theme.colours().line);
            m_fit->large.paintHeader(painter, rect, m_model.section(row));
            continue;
        }
        const TilePainter &tiles = m_fit->layout.isSmall(row) ? m_fit->small : m_fit->large;
        const auto scale = m_scales.find(m_model.cluster(row));
        tiles.paint(painter, rect, *m_model.tile(row),
                    {.isCurrent = row == current,
                     .isHovered = row == m_hovered,
                     .hasFocus = hasFocus(),
                     .scale = scale == m_scales.end() ? TrendScale() : scale->second});
    }
}

bool BoardView::viewportEvent(QEvent *event)
{
    switch (event->type()) {
    case QEvent::WindowBlocked:
        // Sorting discards the accessible tiles. If the one that had the focus goes while Orca introduces a dialog,
        // the dialog's title and question are never said.
        m_model.setOrderHeld(true);
        m_pointerRests->start(DialogIsRead);
        break;
    case QEvent::Leave:
    case QEvent::HoverLeave:
        setHovered(-1);
        if (QApplication::activeModalWidget())
            break;
        [[fallthrough]];
    case QEvent::WindowUnblocked:
        m_pointerRests->stop();
        m_model.setOrderHeld(false);
        break;
    case QEvent::ToolTip: {
        const auto *help = static_cast<QHelpEvent *>(event);
        showToolTip(help->pos(), help->globalPos());
        return true;
    }
    default: // Qt may add events.
        break;
    }
    return QListView::viewportEvent(event);
}

void BoardView::holdOrder()
{
    m_model.setOrderHeld(true);
    // Among several clusters, one that turns critical may be out of sight until it moves up.
    m_pointerRests->start(m_model.only().isValid() ? Milliseconds(PointerRests) : Milliseconds(3000));
}

void BoardView::showToolTip(const QPoint &position, const QPoint &globalPosition)
{
    const QModelIndex index = indexAt(position);
    if (!index.isValid()) {
        QToolTip::hideText();
        return;
    }
    QString text;
    if (m_model.kind(index.row()) == BoardModel::RowKind::Section) {
        text = m_model.section(index.row()).verdict;
    } else {
        const TileContentPtr tile = m_model.tile(index.row());
        QStringList lines{tile->name + QStringLiteral(" – ") + tile->word, tile->product};
        lines << tile->reason << tile->latency << tile->loadWords << tile->corner << tile->silence;
        lines.removeAll(QString());
        if (tile->isLeader)
            lines << tr("Presumed leader: it has the lowest id in the cluster. No endpoint names the leader.");
        text = lines.join(u'\n');
    }
    // Escaped, because text from a node must never be interpreted as markup, which Qt would detect automatically.
    QToolTip::showText(globalPosition,
                       QStringLiteral("<div style='white-space:pre'>") + text.toHtmlEscaped() +
                           QStringLiteral("</div>"),
                       viewport(), visualRect(index));
}

void BoardView::setHovered(int row)
{
    if (row == m_hovered)
        return;
    for (const int changed : {std::exchange(m_hovered, row), row}) {
        if (changed >= 0)
            viewport()->update(m_fit->layout.rect(changed).translated(0, -verticalOffset()));
    }
}

void BoardView::mousePressEvent(QMouseEvent *event)
{
    m_isKeyed = false;
    QAbstractItemView::mousePressEvent(event);
    m_pressed = event->button() == Qt::LeftButton ? indexAt(event->position().toPoint()).row() : -1;
}

void BoardView::mouseMoveEvent(QMouseEvent *event)
{
    holdOrder();
    const QModelIndex at = indexAt(event->position().toPoint());
    setHovered(at.row());
    viewport()->setCursor(at.isValid() ? Qt::PointingHandCursor : Qt::ArrowCursor);
}

void BoardView::mouseReleaseEvent(QMouseEvent *event)
{
    QAbstractItemView::mouseReleaseEvent(event); // NOLINT(bugprone-parent-virtual-call)
    const QModelIndex at = indexAt(event->position().toPoint());
    const int pressed = std::exchange(m_pressed, -1);
    if (event->button() != Qt::LeftButton || !at.isValid() || at.row() != pressed)
        return;
    if (m_model.kind(at.row()) == BoardModel::RowKind::Section)
        Q_EMIT clusterOpened(m_model.cluster(at.row()));
    else
        Q_EMIT tileOpened(m_model.cluster(at.row()), m_model.target(at.row()));
}

void BoardView::mouseDoubleClickEvent(QMouseEvent *event)
{
    // The first click already opened the tile.
    event->accept();
}

void BoardView::contextMenuEvent(QContextMenuEvent *event)
{
    const bool isByMouse = event->reason() == QContextMenuEvent::Mouse;
    const QModelIndex at = isByMouse ? indexAt(event->pos()) : currentIndex();
    if (at.isValid() && m_model.target(at.row()).isValid())
        Q_EMIT tileMenuWanted(m_model.cluster(at.row()), m_model.target(at.row()),
                              isByMouse ? event->globalPos() : viewport()->mapToGlobal(visualRect(at).center()));
}

void BoardView::keyPressEvent(QKeyEvent *event)
{
    const QModelIndex at = currentIndex();
    if ((event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter) && at.isValid() &&
        m_model.target(at.row()).isValid()) {
        if (event->modifiers().testFlag(Qt::ShiftModifier))
            Q_EMIT clusterOpened(m_model.cluster(at.row()));
        else
            Q_EMIT tileOpened(m_model.cluster(at.row()), m_model.target(at.row()));
        return;
    }
    // Printable keys are shortcuts of the window. The list view's type-ahead search would capture `/` and `?`.
    if (!event->text().isEmpty() && event->text().at(0).isPrint()) {
        event->ignore();
        return;
    }
    QListView::keyPressEvent(event);
    if (event->key() >= Qt::Key_Home && event->key() <= Qt::Key_PageDown && !std::exchange(m_isKeyed, true))
        viewport()->update();
}

void BoardView::focusInEvent(QFocusEvent *event)
{
    executeDelayedItemsLayout();
    QAbstractItemView::focusInEvent(event);
    m_isKeyed |= event->reason() == Qt::TabFocusReason || event->reason() == Qt::BacktabFocusReason;
    if (!currentIndex().isValid() || m_model.kind(currentIndex().row()) == BoardModel::RowKind::Section) {
        const int first = m_fit->layout.moved(-1, BoardLayout::Move::First, viewport()->height());
        if (first >= 0)
            setCurrentIndex(m_model.index(first));
    }
    viewport()->update();
}

QModelIndex BoardView::moveCursor(CursorAction action, Qt::KeyboardModifiers)
{
    executeDelayedItemsLayout();
    const bool isMirrored = isRightToLeft();
    BoardLayout::Move move = BoardLayout::Move::First;
    switch (action) {
    case MoveUp:
        move = BoardLayout::Move::Up;
        break;
    case MoveDown:
        move = BoardLayout::Move::Down;
        break;
    case MoveLeft:
        move = isMirrored ? BoardLayout::Move::Right : BoardLayout::Move::Left;
        break;
    case MoveRight:
        move = isMirrored ? BoardLayout::Move::Left : BoardLayout::Move::Right;
        break;
    case MoveHome:
        move = BoardLayout::Move::First;
        break;
    case MoveEnd:
        move = BoardLayout::Move::Last;
        break;
    case MovePageUp:
        move = BoardLayout::Move::PageUp;
        break;
    case MovePageDown:
        move = BoardLayout::Move::PageDown;
        break;
    case MoveNext:
        move = BoardLayout::Move::Right;
        break;
    case MovePrevious:
        move = BoardLayout::Move::Left;
        break;
    }
    const int row = m_fit->layout.moved(currentIndex().row(), move, viewport()->height());
    return row >= 0 && row < m_model.rowCount() ? m_model.index(row) : QModelIndex();
}

void BoardView::setSelection(const QRect &rect, QItemSelectionModel::SelectionFlags command)
{
    const QModelIndex at = indexAt(rect.topLeft());
    selectionModel()->select(at.isValid() ? QItemSelection(at, at) : QItemSelection(), command);
}

QRegion BoardView::visualRegionForSelection(const QItemSelection &selection) const
{
    QRegion region;
    for (const QModelIndex &index : selection.indexes())
        region += visualRect(index);
    return region;
}

void BoardView::dataChanged(const QModelIndex &topLeft, const QModelIndex &bottomRight, const QList<int> &)
{
    if (!topLeft.isValid() || !bottomRight.isValid())
        return;
    const int offset = verticalOffset();
    const auto [first, last] = m_fit->layout.rowsBetween(offset, offset + viewport()->height());
    const int from = std::max(first, topLeft.row());
    const int to = std::min(last, bottomRight.row());
    for (int row = from; row <= to; ++row)
        viewport()->update(m_fit->layout.rect(row).translated(0, -offset));
#if QT_CONFIG(accessibility)
    if (QAccessible::isActive()) {
        QAccessibleTableModelChangeEvent event(this, QAccessibleTableModelChangeEvent::DataChanged);
        event.setFirstRow(topLeft.row());
        event.setLastRow(bottomRight.row());
        QAccessible::updateAccessibility(&event);
    }
#endif
}

/// QListView would look for the tile in its own layout, which is empty, and leave a screen reader silent.
void BoardView::currentChanged(const QModelIndex &current, const QModelIndex &previous)
{
    QAbstractItemView::currentChanged(current, previous); // NOLINT(bugprone-parent-virtual-call)
    speech::pointToCurrent(*this);
}

} // namespace rollcall
