// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/panels/BoardArea.h"
#include "ui/panels/BoardTools.h"
#include "ui/panels/HistoryPanel.h"
#include "ui/panels/PartCard.h"
#include "ui/panels/PartStrip.h"
#include "ui/panels/ProblemCard.h"
#include "ui/panels/TrendPanel.h"
#include "ui/panels/UsersPanel.h"
#include "ui/tiles/BoardView.h"
#include "ui/widgets/Card.h"
#include "ui/widgets/Label.h"
#include <QPainter>
#include <QScopedValueRollback>
#include <QVBoxLayout>

namespace rollcall {

namespace {

constexpr int LeastChart = 17; // units

} // namespace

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
      m_users(new UsersPanel(context, this)),
      m_trend(new TrendPanel(context, this))
{
    connect(m_users, &UsersPanel::formChanged, this, &BoardArea::refresh);
    connect(
        m_trend, &TrendPanel::changed, this,
        [this] {
            if (m_trend->relevance() != m_placedFor)
                refresh();
        },
        Qt::QueuedConnection);
    m_nothingFound->setAlignment(Qt::AlignCenter);
    for (Panel *panel : std::initializer_list<Panel *>{m_problem, m_history, m_users, m_trend}) {
        connect(panel, &Panel::wanted, &page, &Page::wanted);
        connect(panel, &Panel::announced, &page, &Page::announced);
    }
    connect(m_parts, &PartStrip::selectionChanged, this, &BoardArea::refresh);
    connect(m_part, &PartCard::closed, this, &BoardArea::closePart);
    connect(m_part, &PartCard::problemWanted, this, &BoardArea::showProblem);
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

void BoardArea::showProblem(int index)
{
    closePart();
    m_problem->choose(index);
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

void BoardArea::showPart(QWidget *part, bool isShown)
{
    if (!isShown && part->isAncestorOf(window()->focusWidget()))
        m_view->setFocus();
    part->setVisible(isShown);
}

void BoardArea::refresh()
{
    if (m_isRefreshing || !isVisible())
        return;
    const QScopedValueRollback refreshing(m_isRefreshing, true);
    const ClusterKey cluster = m_model.only();
    const bool hasCards = m_clusters.contains(cluster) && m_view->density() != Density::Wall;
    showPart(m_tools, hasTools());
    m_nothingFound->setTextOrHide(m_model.isFiltered() && m_model.tileCount() == 0
                                      ? tr("Nothing matches the filter. Escape clears it.")
                                      : QString());

    const QRect room = rect().adjusted(m_theme.padding(), m_theme.gap(), -m_theme.padding(), -m_theme.gap());
    if (hasCards) {
        m_users->refresh(cluster);
        QRect rest = placeCards(room);
        m_problem->refresh(cluster);
        m_part->refresh(cluster);
        m_trend->setSubject(m_problem->problem());
        m_trend->refresh(cluster);
        if (m_trend->relevance() != m_placedFor)
            rest = placeCards(room);
        placeFigures(rest);
        m_history->setMembershipShown(!m_view->showsIslands());
        if (!m_problem->problem())
            m_history->refresh(cluster);
    } else {
        placeTiles(room, true);
        showPart(m_users, false);
        showPart(m_trend, false);
    }
    showPart(m_part, hasCards && m_parts->selected());
    showPart(m_problem, hasCards && !m_parts->selected() && m_problem->problem());
    showPart(m_history, hasCards && !m_parts->selected() && !m_problem->problem());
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
    const bool isWall = m_view->density() == Density::Wall;
    QRect line = tiles.adjusted(m_theme.padding(), 0, -m_theme.padding(), 0);
    const PartsSize parts =
        m_parts->setCluster(hasParts ? m_clusters.state(m_model.only()) : nullptr, line.width(), isWall);
    const int strip = parts.inRow.isEmpty() ? 0 : parts.inRow.height() + m_theme.unit();
    m_view->resize(tiles.width(), m_view->height());
    m_view->setHeightBudget(tiles.height() - strip, parts);
    const QRect inside = m_view->placeOfParts();
    if (isWall) // a part that fails comes first there
        tiles.setTop(tiles.top() + strip);
    const int below = isWall || !inside.isEmpty() ? 0 : strip;
    tiles.setHeight(tiles.height() - below);
    if (!fills)
        tiles.setHeight(std::min(tiles.height(), std::max(m_view->contentHeight(), m_theme.unit(6))));
    m_view->setGeometry(tiles);
    m_nothingFound->setGeometry(tiles);
    line.moveTop(isWall ? line.top() + m_theme.unit() : tiles.bottom() + 1);
    line.setHeight(parts.inRow.height());
    m_parts->place(inside.isEmpty() ? line : inside.translated(tiles.topLeft()));
    const QRect card(room.topLeft(), QPoint(room.right(), tiles.bottom() + below + rim));
    if (std::exchange(m_card, card) != card)
        update();
}

QRect BoardArea::placeCards(const QRect &room)
{
    const int gap = m_theme.gap();
    QRect side = room;
    QRect rest = room;
    m_placedFor = m_trend->relevance();
    if (room.width() >= m_theme.unit(98) && m_view->density() != Density::List) {
        side.setLeft(room.right() + 1 - std::clamp(room.width() * 37 / 100, m_theme.unit(40), m_theme.unit(68)));
        rest.setRight(side.left() - gap - 1);
        const bool isCrowded = m_clusters.state(m_model.only())->file->nodes.size() > BoardShape::MostNodes;
        // On a low screen, the frames of the map come before the figures.
        const int spared = std::clamp(room.height() - m_theme.unit(34), m_theme.unit(7), m_theme.unit(20));
        placeTiles(rest.adjusted(0, 0, 0, isCrowded ? -leastFigures(rest) : -spared), false);
    } else {
        placeTiles(room.adjusted(0, 0, 0, -std::max(m_theme.unit(25), room.height() * 2 / 5)), false);
        side.setWidth(m_users->applies() || m_placedFor != TrendPanel::Relevance::None ? room.width() * 11 / 20
                                                                                       : room.width());
        side.setTop(m_card.bottom() + 1 + gap);
        rest.setLeft(side.right() + 1 + gap);
    }
    rest.setTop(m_card.bottom() + 1 + gap);
    m_problem->setGeometry(side);
    m_history->setGeometry(side);
    m_part->setGeometry(side);
    return rest;
}

/// The height that many nodes must leave. They may crowd out a chart that does not tell about the problem.
int BoardArea::leastFigures(const QRect &room) const
{
    const int users = m_users->applies() ? m_users->heightFor(m_users->leastForm(), room.width()) + m_theme.gap() : 0;
    const int chart = m_placedFor == TrendPanel::Relevance::Problem ? m_theme.unit(LeastChart + 3) + m_theme.gap() : 0;
    const int most = room.height() / 2;
    return users + chart <= most ? users + chart : std::min(users, most);
}

/// The users take their least form and the chart the rest, unless there is room for the whole table too. If even that
/// does not fit, the chart goes: the tiles still show the goroutines.
void BoardArea::placeFigures(QRect room)
{
    using Form = UsersPanel::Form;
    using Relevance = TrendPanel::Relevance;
    const bool hasUsers = m_users->applies() && room.height() >= m_theme.unit(5);
    const auto leftBy = [&](Form form) {
        return room.height() - (hasUsers ? m_users->heightFor(form, room.width()) + m_theme.gap() : 0);
    };
    const int leastChart = m_theme.unit(LeastChart);
    Form form = leftBy(Form::Whole) >= 2 * leastChart ? Form::Whole : m_users->leastForm();
    const bool isWanted = m_placedFor != Relevance::None &&
                          (m_placedFor != Relevance::General || !m_users->hasRows() || form == Form::Whole);
    const bool hasChart = isWanted && leftBy(form) >= leastChart;
    if (!hasChart && leftBy(Form::Whole) >= -m_theme.unit(6))
        form = Form::Whole;
    showPart(m_users, hasUsers);
    if (hasUsers) {
        const bool fills = !hasChart && (m_users->hasRows() || leftBy(form) < 0);
        m_users->place(form, fills ? room : room.adjusted(0, 0, 0, -leftBy(form) - m_theme.gap()));
        room.setTop(m_users->geometry().bottom() + 1 + m_theme.gap());
    }
    if (hasChart)
        m_trend->setGeometry(room);
    showPart(m_trend, hasChart);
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
