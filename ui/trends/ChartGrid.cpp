// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/trends/ChartGrid.h"

#include "ui/charts/TrendContent.h"

#include <QGridLayout>
#include <QPainter>
#include <QSvgGenerator>

namespace rollcall {

using namespace Qt::StringLiterals;

ChartGrid::ChartGrid(TrendsModel &model, const OpenClusters &clusters, Theme &theme, QWidget *parent)
    : QScrollArea(parent), m_model(model), m_clusters(clusters), m_theme(theme)
{
    setFrameShape(QFrame::NoFrame);
    setWidgetResizable(true);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);
    setFocusPolicy(Qt::NoFocus);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_content = new QWidget(this);
    m_grid = new QGridLayout(m_content);
    m_grid->setContentsMargins(0, 0, 0, 0);
    m_grid->setSpacing(m_theme.gap());
    setWidget(m_content);
    viewport()->setAutoFillBackground(false);
    m_content->setAutoFillBackground(false);
    connect(&m_model, &TrendsModel::crosshairChanged, this, &ChartGrid::showCrosshair);
}

TimeChart *ChartGrid::makeChart()
{
    auto *chart = new TimeChart(m_theme, m_content);
    connect(chart, &TimeChart::zoomWanted, this, [this](qint64 from, qint64 to) { m_model.zoom({from, to}); });
    connect(chart, &TimeChart::backWanted, &m_model, &TrendsModel::zoomBack);
    connect(chart, &TimeChart::panWanted, &m_model, &TrendsModel::pan);
    connect(chart, &TimeChart::crosshairWanted, &m_model, &TrendsModel::setCrosshair);
    Q_EMIT chartAdded(chart);
    connect(chart, &TimeChart::columnsChanged, this, [this, chart] { m_model.setColumns(chart->columns()); });
    chart->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    return chart;
}

void ChartGrid::showCharts()
{
    m_shown.clear();
    for (const TrendChart &chart : m_model.charts()) {
        if (chart.isShown)
            m_shown.push_back(chart);
    }
    while (m_charts.size() > m_shown.size()) {
        delete m_charts.back();
        m_charts.pop_back();
    }
    while (m_charts.size() < m_shown.size())
        m_charts.push_back(makeChart());
    for (std::size_t i = 0; i < m_shown.size(); ++i) {
        m_charts[i]->setObjectName(u"trend_"_s + m_shown[i].id);
        m_charts[i]->setAccessibleName(tr("%1 over time").arg(m_shown[i].title));
    }
    arrange();
}

void ChartGrid::arrange()
{
    const int columns = m_charts.size() > 1 && width() >= m_theme.unit(96) ? 2 : 1;
    for (int i = 0; TimeChart * chart : m_charts) {
        const QLayoutItem *there = m_grid->itemAtPosition(i / columns, i % columns);
        if (!there || there->widget() != chart) {
            m_grid->removeWidget(chart);
            m_grid->addWidget(chart, i / columns, i % columns);
            chart->show();
        }
        ++i;
    }
}

void ChartGrid::resizeEvent(QResizeEvent *event)
{
    QScrollArea::resizeEvent(event);
    arrange();
}

void ChartGrid::showCrosshair()
{
    const std::optional<qint64> at = m_model.crosshair();
    // One box of values is enough: that of the chart under the pointer, or with the focus, or else of the first.
    const auto read = std::ranges::max_element(
        m_charts, {}, [](const TimeChart *chart) { return std::pair(chart->underMouse(), chart->hasFocus()); });
    for (std::size_t i = 0; i < m_charts.size() && i < m_shown.size(); ++i)
        m_charts[i]->setCrosshair(at, trendReadings(m_model, m_shown[i], at), m_charts[i] == *read);
}

QSize ChartGrid::chartsSize() const
{
    return m_content->childrenRect().size();
}

void ChartGrid::paintCharts(QPainter &painter) const
{
    for (TimeChart *chart : m_charts)
        chart->render(&painter, chart->geometry(), chart->viewport()->rect());
}

bool ChartGrid::showContents()
{
    bool hasThreshold = false;
    for (std::size_t i = 0; i < m_charts.size() && i < m_shown.size(); ++i) {
        ChartContent content = trendOutlook(m_model, m_shown[i], m_theme.colours());
        content.isThresholdFixed = m_clusters.isRecorded();
        hasThreshold = hasThreshold || content.hasThreshold;
        m_charts[i]->setContent(content);
    }
    showCrosshair();
    return hasThreshold;
}

void ChartGrid::writePng(QIODevice &buffer) const
{
    // Twice the screen resolution, because the image will be viewed elsewhere.
    QImage image(chartsSize() * 2, QImage::Format_RGB32);
    image.setDevicePixelRatio(2);
    image.fill(m_theme.colours().card);
    QPainter painter(&image);
    paintCharts(painter);
    painter.end();
    image.save(&buffer, "PNG");
}

void ChartGrid::writeSvg(QIODevice &buffer, const QString &title) const
{
    QSvgGenerator svg;
    svg.setOutputDevice(&buffer);
    svg.setSize(chartsSize());
    svg.setViewBox(QRect(QPoint(), chartsSize()));
    svg.setTitle(title);
    QPainter painter(&svg);
    paintCharts(painter);
    painter.end();
}

} // namespace rollcall
