// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/node/NodeCharts.h"
#include "ui/charts/TimeChart.h"
#include "ui/charts/TrendContent.h"
#include "ui/widgets/Card.h"
#include "ui/widgets/EmptyState.h"
#include <QGridLayout>
#include <QVBoxLayout>

using namespace Qt::StringLiterals;

namespace rollcall {

NodeCharts::NodeCharts(const PageContext &context, QWidget *parent)
    : QWidget(parent),
      m_theme(context.theme),
      m_model(context.clusters),
      m_grid(new QGridLayout(this)),
      m_empty(new Card(m_theme)),
      m_emptyState(new EmptyState(m_theme, tr("No charts yet"),
                                  tr("Measurements of the last hour appear here once they are stored.")))
{
    m_empty->body()->addWidget(m_emptyState);
    m_grid->setContentsMargins(0, 0, 0, 0);
    m_grid->setSpacing(m_theme.gap());
    m_grid->addWidget(m_empty, 0, 0);
    connect(&m_model, &TrendsModel::changed, this, &NodeCharts::showCharts);
    connect(&m_theme, &Theme::changed, this, &NodeCharts::showCharts);
}

void NodeCharts::follow(ClusterKey cluster, const QString &target)
{
    m_cluster = cluster;
    m_target = target;
    if (!isVisible())
        return;
    m_model.setCluster(cluster);
    if (m_model.isolated() != target)
        m_model.isolate(target);
    m_model.tick();
}

void NodeCharts::showEvent(QShowEvent *)
{
    m_model.setHidden(false);
    follow(m_cluster, m_target);
    showCharts();
}

void NodeCharts::hideEvent(QHideEvent *)
{
    m_model.setHidden(true);
}

void NodeCharts::resizeEvent(QResizeEvent *)
{
    if (columns() != m_columns)
        showCharts();
}

int NodeCharts::columns() const
{
    return width() >= m_theme.unit(96) ? 2 : 1;
}

void NodeCharts::addCard()
{
    auto *card = new Card(m_theme, {}, this);
    auto *chart = new TimeChart(m_theme, card);
    chart->setEmbedded();
    chart->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    card->body()->addWidget(chart, 1);
    card->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    if (m_cards.empty())
        connect(chart, &TimeChart::columnsChanged, this, [this, chart] { m_model.setColumns(chart->columns()); });
    connect(chart, &TimeChart::crosshairWanted, this, &NodeCharts::showCrosshair);
    connect(chart, &TimeChart::zoomWanted, this, [this](qint64 from, qint64 to) {
        Q_EMIT wanted({.page = u"trends"_s,
                       .from = QDateTime::fromMSecsSinceEpoch(from),
                       .to = QDateTime::fromMSecsSinceEpoch(to)});
    });
    m_cards.emplace_back(card, chart);
}

void NodeCharts::showCharts()
{
    if (!isVisible())
        return;
    const bool isRearranged = std::exchange(m_columns, columns()) != columns();
    m_shown.clear();
    for (const TrendChart &chart : m_model.charts()) {
        const SeriesLine *line = m_model.line(chart, m_target);
        if (line && !line->points.empty() && std::ssize(m_shown) / 2 < m_columns)
            m_shown.push_back(chart);
    }
    m_emptyState->setVisible(!m_model.isAwaited());
    m_empty->setVisible(m_shown.empty());
    while (m_cards.size() < m_shown.size())
        addCard();
    for (std::size_t i = 0; i < m_cards.size(); ++i) {
        const auto [card, chart] = m_cards[i];
        if (isRearranged || m_grid->indexOf(card) < 0) {
            m_grid->removeWidget(card);
            m_grid->addWidget(card, int(i) / m_columns, int(i) % m_columns);
        }
        if (i >= m_shown.size())
            continue;
        ChartContent content = trendOutlook(m_model, m_shown[i], m_theme.colours());
        content.isThresholdFixed = true;
        std::erase_if(content.events, [this](const HistoryEvent &event) {
            return !event.target.isEmpty() && event.target != m_target;
        });
        card->setTitle(std::exchange(content.title, {}));
        chart->setAccessibleName(card->accessibleName());
        chart->setMinimumHeight(m_theme.unit(14));
        chart->setContent(content);
    }
    // Otherwise each card that appears would resize those before it.
    m_grid->setEnabled(false);
    for (std::size_t i = 0; i < m_cards.size(); ++i)
        m_cards[i].first->setVisible(i < m_shown.size());
    m_grid->setEnabled(true);
    m_grid->activate();
}

void NodeCharts::showCrosshair(std::optional<qint64> at)
{
    for (std::size_t i = 0; i < m_shown.size(); ++i)
        m_cards[i].second->setCrosshair(at, trendReadings(m_model, m_shown[i], at));
}

} // namespace rollcall
