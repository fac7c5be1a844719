// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/panels/BoardArea.h"
#include "ui/panels/BoardTools.h"
#include "ui/panels/HistoryPanel.h"
#include "ui/panels/PartCard.h"
#include "ui/panels/PartStrip.h"
#include "ui/panels/ProblemCard.h"
#include "ui/panels/TrendPanel.h"
#include "ui/parts/Card.h"
#include "ui/parts/Label.h"
#include "ui/tiles/BoardView.h"
#include <QPainter>
#include <QScopedValueRollback>
#include <QVBoxLayout>

namespace rollcall {

BoardArea::BoardArea(const PageContext &context, BoardModel &model, Page &page)
    : QWidget(&page),
      m_clusters(context.clusters),
      m_theme(context.theme),
      m_model(model),
      m_tools(new BoardTools(m_theme, this)),
      m_view(new BoardView(model, m_theme, this)),
      m_nothingFound(new Label(m_theme, Label::Role::Muted, {}, this)),
      m_parts(new PartStrip(m_theme, this)),
      m_part(new PartCard(context, *m_parts, this)),
      m_problem(new ProblemCard(context, this)),
      m_history(new HistoryPanel(context, this)),
      m_trend(new TrendPanel(context, this))
{
    connect(m_trend, &TrendPanel::editWanted, &page, &Page::editWanted);
    m_nothingFound->setAlignment(Qt::AlignCenter);
    for (Panel *panel : std::initializer_list<Panel *>{m_problem, m_history, m_trend}) {
        connect(panel, &Panel::wanted, &page, &Page::wanted);
        connect(panel, &Panel::announced, &page, &Page::announced);
    }
    connect(m_parts, &PartStrip::selectionChanged, this, &BoardArea::refresh);
    connect(m_part, &PartCard::closed, this, &BoardArea::closePart);
    connect(m_part, &PartCard::problemWanted, this, [this](int index) {
        closePart();
        m_problem->choose(index);
    });
    connect(m_problem, &ProblemCard::chosen, this, &BoardArea::refresh);
    connect(m_view, &BoardView::contentHeightChanged, this, &BoardArea::refresh, Qt::QueuedConnection);
    connect(m_view, &BoardView::captionsChanged, this, [this] { m_tools->setTitle(m_view->captions().title); });
    m_tools->setTitle(m_view->captions().title);
    connect(
        &m_theme, &Theme::changed, this,
        [this] {
            updateGeometry();
            refresh();
        },
        Qt::QueuedConnection);
}

QSize BoardArea::minimumSizeHint() const
{
    return {m_theme.unit(30), m_theme.unit(m_view->density() == Density::Wall ? 8 : 46)};
}

void BoardArea::setToolsWanted(bool areWanted)
{
    if (std::exchange(m_areToolsWanted, areWanted) != areWanted)
        refresh();
}

bool BoardArea::closePart()
{
    const bool wasOpen = !m_part->isHidden();
    if (m_part->isAncestorOf(window()->focusWidget()))
        m_parts->setFocus();
    m_parts->select({});
    return wasOpen;
}

bool BoardArea::hasTools() const
{
    if (m_view->density() != Density::Desk)
        return m_view->density() == Density::List;
    return m_areToolsWanted || m_model.isFiltered() || !m_clusters.contains(m_model.only()) ||
           m_clusters.state(m_model.only())->file->nodes.size() > BoardShape::MostNodes;
}

void BoardArea::refresh()
{
    if (m_isRefreshing || !isVisible())
        return;
    const QScopedValueRollback refreshing(m_isRefreshing, true);
    const ClusterKey cluster = m_model.only();
    const bool hasCards = m_clusters.contains(cluster) && m_view->density() != Density::Wall;
    const auto show = [this](QWidget *part, bool isShown) {
        if (!isShown && part->isAncestorOf(window()->focusWidget()))
            m_view->setFocus();
        part->setVisible(isShown);
    };
    show(m_tools, hasTools());
    m_nothingFound->setTextOrHide(m_model.isFiltered() && m_model.tileCount() == 0
                                      ? tr("Nothing matches the filter. Escape clears it.")
                                      : QString());

    const QRect room = rect().adjusted(m_theme.padding(), m_theme.gap(), -m_theme.padding(), -m_theme.gap());
    bool hasChart = false;
    if (hasCards) {
        const TrendPanel::Relevance before = m_trend->relevance();
        hasChart = placeCards(room);
        m_problem->refresh(cluster);
        m_part->refresh(cluster);
        m_trend->setSubject(m_problem->problem());
        m_trend->refresh(cluster);
        if (m_trend->relevance() != before)
            hasChart = placeCards(room);
        if (!m_problem->problem())
            m_history->refresh(cluster);
    } else {
        placeTiles(room, true);
    }
    show(m_part, hasCards && m_parts->selected());
    show(m_problem, hasCards && !m_parts->selected() && m_problem->problem());
    show(m_history, hasCards && !m_parts->selected() && !m_problem->problem());
    show(m_trend, hasChart);
}

void BoardArea::placeTiles(const QRect &room, bool fills)
{
    const int rim = Theme::CardRadius - 1; // the view is opaque, and must leave the corners alone
    QRect tiles = room.adjusted(1, rim, -1, -rim);
    if (!m_tools->isHidden()) {
        m_tools->setGeometry(tiles.left() + m_theme.padding(), room.top() + m_theme.gap(),
                             tiles.width() - 2 * m_theme.padding(), m_tools->sizeHint().height());
        tiles.setTop(m_tools->geometry().bottom() + m_theme.unit(0.5));
    }
    const bool hasParts = m_clusters.contains(m_model.only()) && !m_model.isFiltered();
    const int strip = m_parts->setCluster(hasParts ? m_clusters.state(m_model.only()) : nullptr, tiles.width(),
                                          m_view->density() == Density::Wall);
    tiles.setHeight(tiles.height() - strip);
    m_view->resize(tiles.width(), m_view->height());
    m_view->setHeightBudget(tiles.height());
    if (!fills)
        tiles.setHeight(std::min(tiles.height(), std::max(m_view->contentHeight(), m_theme.unit(6))));
    m_view->setGeometry(tiles);
    m_nothingFound->setGeometry(tiles);
    m_parts->setGeometry(tiles.left(), tiles.bottom(), tiles.width(), strip); // their lines meet in one row of pixels
    m_parts->setTrunk(m_view->trunk());
    const QRect card(room.topLeft(), QPoint(room.right(), tiles.bottom() + strip + rim));
    if (std::exchange(m_card, card) != card)
        update();
}

bool BoardArea::placeCards(const QRect &room)
{
    const int gap = m_theme.gap();
    QRect side = room;
    QRect chart = room;
    const TrendPanel::Relevance relevance = m_trend->relevance();
    bool hasChart = relevance != TrendPanel::Relevance::None;
    if (room.width() >= m_theme.unit(98) && m_view->density() != Density::List) {
        side.setLeft(room.right() + 1 - std::clamp(room.width() * 37 / 100, m_theme.unit(40), m_theme.unit(68)));
        chart.setRight(side.left() - gap - 1);
        const int least = m_theme.unit(22);
        const bool givesWay = relevance != TrendPanel::Relevance::Telling &&
                              m_clusters.state(m_model.only())->file->nodes.size() > BoardShape::MostNodes;
        placeTiles(chart.adjusted(0, 0, 0, givesWay ? 0 : -least), false);
        hasChart = hasChart && (!givesWay || room.bottom() - m_card.bottom() >= least);
    } else {
        placeTiles(room.adjusted(0, 0, 0, -std::max(m_theme.unit(25), room.height() * 2 / 5)), false);
        side.setWidth(hasChart ? room.width() * 11 / 20 : room.width());
        side.setTop(m_card.bottom() + 1 + gap);
        chart.setLeft(side.right() + 1 + gap);
    }
    chart.setTop(m_card.bottom() + 1 + gap);
    m_problem->setGeometry(side);
    m_history->setGeometry(side);
    m_part->setGeometry(side);
    if (hasChart)
        m_trend->setGeometry(chart);
    return hasChart;
}

void BoardArea::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    paintCard(painter, m_card, m_theme.colours());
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
