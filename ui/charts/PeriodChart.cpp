// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/charts/PeriodChart.h"
#include "history/samples/ObservationSamples.h"
#include "ui/charts/TimeChart.h"
#include "ui/charts/TrendContent.h"
#include <QVBoxLayout>

using namespace Qt::StringLiterals;

namespace rollcall {

PeriodChart::PeriodChart(const PageContext &context, QString name, QWidget *parent)
    : QWidget(parent), m_theme(context.theme), m_name(std::move(name)), m_model(context.clusters)
{
    hide();
    m_model.setGlance(true);
    connect(&m_model, &TrendsModel::changed, this, &PeriodChart::showContent);
    connect(&m_theme, &Theme::changed, this, &PeriodChart::showContent);
}

void PeriodChart::rest()
{
    m_isResting = true;
    m_model.setHidden(true);
    hide();
}

void PeriodChart::showPeriod(ClusterKey cluster, const TrendRange &range, std::vector<IncidentBand> bands,
                             QStringList blamed)
{
    m_isResting = false;
    m_bands = std::move(bands);
    m_blamed = std::move(blamed);
    m_model.setCluster(cluster);
    m_model.setHidden(false);
    // A hundredth of the width is worth a new reading.
    if (std::abs(range.from - m_model.range().from) + std::abs(range.to - m_model.range().to) > range.span() / 100)
        m_model.fixRange(range);
    showContent();
}

void PeriodChart::makeChart()
{
    m_chart = new TimeChart(m_theme, this);
    m_chart->setObjectName(m_name);
    m_chart->setEmbedded();
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->addWidget(m_chart);
    connect(m_chart, &TimeChart::columnsChanged, this, [this] { m_model.setColumns(m_chart->columns()); });
    connect(m_chart, &TimeChart::crosshairWanted, this, [this](std::optional<qint64> at) {
        if (const TrendChart *chart = m_model.firstWithData())
            m_chart->setCrosshair(at, trendReadings(m_model, *chart, at));
    });
    connect(m_chart, &TimeChart::zoomWanted, this, [this](qint64 from, qint64 to) {
        const TrendChart *chart = m_model.firstWithData();
        Q_EMIT wanted({.page = u"trends"_s,
                       .from = QDateTime::fromMSecsSinceEpoch(from),
                       .to = QDateTime::fromMSecsSinceEpoch(to),
                       .search = chart && chart->isOfUsers ? figures::OfActivity : QString()});
    });
}

void PeriodChart::showContent()
{
    const TrendChart *chart = m_isResting ? nullptr : m_model.firstWithData();
    if (chart && !m_chart)
        makeChart();
    setVisible(chart != nullptr);
    if (!chart)
        return;
    ChartContent content = trendContent(m_model, *chart, m_theme.colours(), m_blamed);
    content.incidents = m_bands;
    m_chart->setAccessibleName(content.title);
    m_chart->setContent(content);
}

} // namespace rollcall
