// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/panels/BoardArea.h"

#include "ui/panels/AdvicePanel.h"
#include "ui/panels/HistoryPanel.h"
#include "ui/panels/MembershipPanel.h"
#include "ui/panels/TrendPanel.h"
#include "ui/tiles/BoardView.h"

#include <QScopedValueRollback>

namespace rollcall {

namespace {

/// Panels one below the other.
struct Column
{
    std::vector<Panel *> panels = {};
    int spare = 0;
    int stretch = 0;

    bool take(Panel *panel, int gap)
    {
        const int needed = panel->leastHeight() + (panels.empty() ? 0 : gap);
        if (panel->leastHeight() == 0 || (needed > spare && !panels.empty()))
            return false;
        panels.push_back(panel);
        spare -= needed;
        stretch += panel->stretch();
        return true;
    }

    void place(const QRect &room, int gap) const
    {
        int y = room.top();
        for (Panel *panel : panels) {
            const int height = panel == panels.back() && stretch > 0
                                   ? room.bottom() + 1 - y
                                   : panel->leastHeight() + spare * panel->stretch() / std::max(1, stretch);
            panel->setGeometry(room.left(), y, room.width(), height);
            y += height + gap;
        }
    }
};

} // namespace

BoardArea::BoardArea(const PageContext &context, BoardModel &model, Page &page)
    : QWidget(&page),
      m_clusters(context.clusters),
      m_theme(context.theme),
      m_model(model),
      m_view(new BoardView(model, context.theme, this)),
      m_panels{new AdvicePanel(context, this), new MembershipPanel(context, this), new TrendPanel(context, this),
               new HistoryPanel(context, this)}
{
    for (Panel *panel : m_panels) {
        connect(panel, &Panel::wanted, &page, &Page::wanted);
        connect(panel, &Panel::announced, &page, &Page::announced);
    }
    connect(m_view, &BoardView::contentHeightChanged, this, &BoardArea::refresh, Qt::QueuedConnection);
    connect(&m_theme, &Theme::changed, this, &BoardArea::refresh);
}

QSize BoardArea::minimumSizeHint() const
{
    return {m_theme.unit(30), m_theme.unit(8)};
}

void BoardArea::refresh()
{
    if (m_isRefreshing || !isVisible())
        return;
    const QScopedValueRollback refreshing(m_isRefreshing, true);
    m_view->resize(width(), m_view->height());
    m_view->setHeightBudget(std::min(height() * 3 / 5, height() - m_theme.unit(28)));
    const int margin = m_theme.unit(2);
    const QRect room = rect().adjusted(margin, m_view->contentHeight(), -margin, -m_theme.unit(1.5));
    const bool hasPanels =
        m_clusters.contains(m_model.only()) && m_view->density() != Density::Wall && room.height() >= m_theme.unit(10);
    m_view->resize(width(), hasPanels ? room.top() : height());
    for (Panel *panel : m_panels) {
        if (hasPanels)
            panel->refresh(m_model.only());
        else
            panel->hide();
    }
    if (hasPanels)
        placePanels(room);
}

void BoardArea::placePanels(const QRect &room)
{
    const int gap = m_theme.unit(1.5);
    const bool isWide = room.width() >= 105 * fontMetrics().averageCharWidth();
    Column left{.spare = room.height()};
    Column right{.spare = room.height()};
    for (Panel *panel : m_panels) {
        // Words on the left, pictures on the right.
        const bool isPicture = panel == m_panels[1] || panel == m_panels[2];
        panel->setVisible((isWide && isPicture && right.take(panel, gap)) || left.take(panel, gap));
    }
    if (left.stretch == 0 && right.panels.size() > 1) { // or the left half would stay empty
        const std::vector<Panel *> pictures = std::exchange(right, Column{.spare = room.height()}).panels;
        if (!left.take(pictures.front(), gap))
            right.take(pictures.front(), gap);
        right.take(pictures.back(), gap);
    }
    const int half = right.panels.empty() ? 0 : (room.width() + gap) / 2;
    left.place(room.adjusted(0, 0, -half, 0), gap);
    right.place(room.adjusted(half, 0, 0, 0), gap);
}

void BoardArea::resizeEvent(QResizeEvent *)
{
    refresh();
}

void BoardArea::showEvent(QShowEvent *)
{
    refresh();
}

} // namespace rollcall
