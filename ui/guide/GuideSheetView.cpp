// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/guide/GuideSheetView.h"
#include "ui/guide/GuideRowView.h"
#include "ui/theme/FlatStyle.h"
#include "ui/widgets/Card.h"
#include "ui/widgets/Fold.h"
#include "ui/widgets/TabOrder.h"
#include <QBoxLayout>
#include <QKeyEvent>
#include <QPainter>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QScrollBar>
#include <algorithm>
#include <utility>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

/// Texts and controls from top to bottom. A field keeps the arrow keys for itself, so it is left to Tab.
QList<QWidget *> linesIn(const QWidget &root)
{
    QList<QWidget *> lines;
    for (QWidget *child : childrenInOrder(root)) {
        if (!child->isVisible() || child->property(GuideRowView::IsReadWithRow).toBool() ||
            qobject_cast<QAbstractScrollArea *>(child))
            continue;
        if (child->focusPolicy() != Qt::NoFocus)
            lines << child;
        else
            lines << linesIn(*child);
    }
    return lines;
}

/// Lies over the cards, which would cover a ring that the view painted itself.
class FocusRing final : public QWidget
{
public:
    FocusRing(const Theme &theme, QWidget *parent) : QWidget(parent), m_theme(theme)
    {
        setAttribute(Qt::WA_TransparentForMouseEvents);
        hide();
    }

protected:
    void paintEvent(QPaintEvent *) override
    {
        QPainter painter(this);
        paintFocusRing(painter, rect(), m_theme.colours().accent);
    }

private:
    const Theme &m_theme;
};

/// Tells apart the lines, and the buttons that have the same name.
QString subjectOf(const QWidget &widget)
{
    const auto *label = qobject_cast<const QLabel *>(&widget);
    return label ? label->text() : widget.accessibleDescription();
}

/// The widget in these views that takes the place of `old`; null if there is none.
QWidget *successorIn(const QList<GuideSectionView *> &views, const QWidget &old)
{
    for (const GuideSectionView *view : views) {
        for (QWidget *each : view->findChildren<QWidget *>()) {
            const bool isUnique = old.objectName().contains(u':');
            if (each->objectName() == old.objectName() &&
                (isUnique || (!subjectOf(old).isEmpty() && subjectOf(*each) == subjectOf(old))))
                return each;
        }
    }
    return nullptr;
}

} // namespace

GuideSheetView::GuideSheetView(const Theme &theme, QWidget *parent) : ScrollArea(parent), m_theme(theme)
{
    m_ring = new FocusRing(theme, this);
    setObjectName(u"guideSheet"_s);
    setAccessibleDescription(tr("Up and Down read line by line."));
    setFocusPolicy(Qt::TabFocus);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    body()->setSpacing(0);
    body()->addStretch(1);
    installEventFilter(this);
    verticalScrollBar()->hide();
    connect(verticalScrollBar(), &QScrollBar::rangeChanged, this,
            [this](int, int most) { verticalScrollBar()->setVisible(most > 0); });
    connect(&theme, &Theme::changed, this, [this] {
        arrange();
        showSections();
    });
    arrange();
}

void GuideSheetView::arrange()
{
    const bool isCard = m_look == Look::OneCard;
    const int edge = isCard ? m_theme.unit(0.5) : 0;
    const int inner = isCard ? m_theme.padding() - edge : 0;
    setViewportMargins(edge, edge, edge, edge);
    body()->setContentsMargins(inner, inner, inner, inner);
    setVerticalScrollBarPolicy(m_look != Look::Cards ? Qt::ScrollBarAsNeeded : Qt::ScrollBarAlwaysOn);
    update();
}

void GuideSheetView::setSections(std::vector<GuideSection> sections, Look look)
{
    if (sections == m_sections && look == m_look)
        return;
    if (std::ranges::any_of(findChildren<QAbstractButton *>(), &QAbstractButton::isDown))
        return; // the click might be lost; the page calls again within a second
    m_sections = std::move(sections);
    if (std::exchange(m_look, look) != look)
        arrange();
    showSections();
}

GuideSectionView::Place GuideSheetView::placeOf(std::size_t index) const
{
    const GuideSection &section = m_sections[index];
    if (m_look != Look::Cards)
        return {.heading = section.isJoined ? Label::Role::Section : Label::Role::Title,
                .isOnCard = section.alert != GuideMark::None,
                .gap = index == 0 ? 0 : m_theme.unit(1.75)};
    const auto isJoined = [this](std::size_t at) {
        return at > 0 && at < m_sections.size() && m_sections[at].isJoined && !m_sections[at - 1].foldsRest &&
               m_sections[at - 1].alert == GuideMark::None;
    };
    return {.heading = isJoined(index) ? Label::Role::Section : Label::Role::Title,
            .isOnCard = true,
            .beginsCard = !isJoined(index),
            .endsCard = !isJoined(index + 1),
            .gap = index == 0                                                           ? 0
                   : isJoined(index) && (section.isFolded || section.heading.isEmpty()) ? m_theme.unit(0.5)
                                                                                        : m_theme.gap()};
}

void GuideSheetView::showSections()
{
    QList<GuideSectionView *> unused = std::exchange(m_views, {});
    QList<GuideSectionView *> added;
    for (std::size_t i = 0; i < m_sections.size(); ++i) {
        const auto known = std::ranges::find_if(
            unused, [this, i](const GuideSectionView *view) { return view->fits(m_sections[i], placeOf(i)); });
        GuideSectionView *view = known == unused.end() ? makeView(i) : *known;
        if (!unused.removeOne(view))
            added << view;
        view->setSection(m_sections[i]);
        if (body()->indexOf(view) != static_cast<int>(i)) {
            body()->removeWidget(view);
            body()->insertWidget(static_cast<int>(i), view);
        }
        m_views << view;
        if (m_sections[i].foldsRest && !m_isOpen.value(m_sections[i].id))
            break;
    }
    // All at once, so that the sheet is never shorter in between and keeps its scroll position.
    body()->setEnabled(false);
    for (GuideSectionView *view : std::as_const(added))
        view->show();
    body()->setEnabled(true); // a disabled layout would keep the deleted views
    discard(unused);
}

GuideSectionView *GuideSheetView::makeView(std::size_t index)
{
    auto *view = new GuideSectionView(m_theme, m_sections[index], placeOf(index), widget());
    connect(view, &GuideSectionView::rowAdded, this, &GuideSheetView::connectRow);
    connect(view, &GuideSectionView::actionWanted, this, &GuideSheetView::actionWanted, Qt::QueuedConnection);
    for (QAbstractButton *button : view->findChildren<QAbstractButton *>())
        button->installEventFilter(this);
    if (Fold *fold = view->fold()) {
        fold->setOpen(m_isOpen.value(m_sections[index].id));
        connect(fold, &Fold::toggled, this, [this, id = m_sections[index].id](bool isOpen) { m_isOpen[id] = isOpen; });
        if (m_sections[index].foldsRest)
            connect(fold, &Fold::toggled, this, &GuideSheetView::showSections, Qt::QueuedConnection);
    }
    return view;
}

void GuideSheetView::connectRow(GuideRowView *row)
{
    connect(row, &GuideRowView::copyWanted, this, &GuideSheetView::copyWanted);
    connect(row, &GuideRowView::answered, this, &GuideSheetView::answered, Qt::QueuedConnection);
    connect(row, &GuideRowView::fieldChanged, this, &GuideSheetView::fieldChanged, Qt::QueuedConnection);
    connect(row, &GuideRowView::ticked, this, &GuideSheetView::ticked, Qt::QueuedConnection);
    connect(row, &GuideRowView::actionWanted, this, &GuideSheetView::actionWanted, Qt::QueuedConnection);
    for (QAbstractButton *button : row->findChildren<QAbstractButton *>())
        button->installEventFilter(this);
}

/// Their successors get the focus and what was typed.
void GuideSheetView::discard(const QList<GuideSectionView *> &views)
{
    for (const GuideSectionView *view : views) {
        for (const QPlainTextEdit *field : view->findChildren<QPlainTextEdit *>()) {
            if (auto *next =
                    field->isReadOnly() ? nullptr : qobject_cast<QPlainTextEdit *>(successorIn(m_views, *field)))
                next->setPlainText(field->toPlainText());
        }
        if (const QWidget *focus = window()->focusWidget(); focus && view->isAncestorOf(focus)) {
            QWidget *next = successorIn(m_views, *focus);
            (next ? next : this)->setFocus();
        }
        delete view;
    }
}

/// paintEvent() only covers the viewport.
bool GuideSheetView::event(QEvent *event)
{
    if (event->type() == QEvent::FocusIn || event->type() == QEvent::FocusOut) {
        m_ring->setVisible(event->type() == QEvent::FocusIn);
        m_ring->raise();
    } else if (event->type() == QEvent::Resize) {
        m_ring->setGeometry(rect());
        if (m_mostHeight > 0)
            fitHeight(m_mostHeight);
    } else if (event->type() == QEvent::Paint) {
        QPainter painter(this);
        if (m_look == Look::OneCard)
            paintCard(painter, rect(), m_theme.colours());
        return true;
    }
    return ScrollArea::event(event);
}

bool GuideSheetView::eventFilter(QObject *watched, QEvent *event)
{
    const int key = event->type() == QEvent::KeyPress ? static_cast<QKeyEvent *>(event)->key() : 0;
    if (key != Qt::Key_Up && key != Qt::Key_Down)
        return ScrollArea::eventFilter(watched, event);
    const QList<QWidget *> lines = linesIn(*widget());
    if (QWidget *next = lines.value(lines.indexOf(focusWidget()) + (key == Qt::Key_Down ? 1 : -1))) {
        next->setFocus(Qt::TabFocusReason);
        ensureWidgetVisible(next, 0);
    }
    return true;
}

QString GuideSheetView::fieldText(const QString &row) const
{
    const auto *field = findChild<QPlainTextEdit *>(GuideRowView::fieldName(row));
    return field ? field->toPlainText() : QString();
}

void GuideSheetView::clearField(const QString &row)
{
    if (auto *field = findChild<QPlainTextEdit *>(GuideRowView::fieldName(row)))
        field->clear();
}

void GuideSheetView::fitHeight(int most)
{
    m_mostHeight = most;
    const QMargins edges = viewportMargins();
    const int inner = width() - edges.left() - edges.right();
    const int needed =
        body()->hasHeightForWidth() ? body()->totalHeightForWidth(inner) : body()->totalSizeHint().height();
    setFixedHeight(std::min(most, needed + edges.top() + edges.bottom()));
}

void GuideSheetView::toTop()
{
    verticalScrollBar()->setValue(0);
}

} // namespace rollcall
