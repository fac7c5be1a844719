// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/incidents/IncidentChart.h"
#include "history/samples/ObservationSamples.h"
#include "ui/charts/TimeChart.h"
#include "ui/charts/TrendContent.h"
#include <QVBoxLayout>

using namespace Qt::StringLiterals;

namespace rollcall {

IncidentChart::IncidentChart(const PageContext &context, QWidget *parent)
    : QWidget(parent), m_theme(context.theme), m_model(context.clusters)
{
    hide();
    m_model.setGlance(true);
    connect(&m_model, &TrendsModel::changed, this, &IncidentChart::showContent);
    connect(&m_theme, &Theme::changed, this, &IncidentChart::showContent);
}

std::pair<Code, ChartedActivities> IncidentChart::subjectOf(const IncidentCase &of)
{
    ChartedActivities activities;
    for (const Incident *each : of.all())
        activities.add({each->code, each->severity, {}, each->evidence, {}});
    return {std::ranges::count(of.all(), Code::ErrorsHigh, &Incident::code) > 0 ? Code::ErrorsHigh : of.incident.code,
            activities};
}

void IncidentChart::rest()
{
    m_isResting = true;
    m_model.setHidden(true);
    hide();
}

void IncidentChart::showIncident(ClusterKey cluster, const IncidentCase &of)
{
    m_isResting = false;
    m_band = {of.begin().toMSecsSinceEpoch(),
              of.isOngoing() ? std::numeric_limits<qint64>::max() : of.end().toMSecsSinceEpoch(), of.severity()};
    m_blamed = of.incident.targets;
    const qint64 present = of.knownUntil.toMSecsSinceEpoch();
    const qint64 end = std::min(m_band.to, present);
    const qint64 margin = std::max<qint64>(120'000, end - m_band.from);
    const TrendRange range{m_band.from - margin, std::min(present, end + margin)};
    m_model.setCluster(cluster);
    const auto [charted, activities] = subjectOf(of);
    m_model.setSubject(charted, activities);
    m_model.setHidden(false);
    // A hundredth of the width is worth a new reading.
    if (std::abs(range.from - m_model.range().from) + std::abs(range.to - m_model.range().to) > range.span() / 100)
        m_model.fixRange(range);
    showContent();
}

void IncidentChart::makeChart()
{
    m_chart = new TimeChart(m_theme, this);
    m_chart->setObjectName(u"incidentChart"_s);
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

void IncidentChart::showContent()
{
    const TrendChart *chart = m_isResting ? nullptr : m_model.firstWithData();
    if (chart && !m_chart)
        makeChart();
    setFixedHeight(m_theme.unit(26));
    setVisible(chart != nullptr);
    if (!chart)
        return;
    ChartContent content = trendContent(m_model, *chart, m_theme.colours(), m_blamed);
    content.incidents = {m_band};
    m_chart->setAccessibleName(content.title);
    m_chart->setContent(content);
}

} // namespace rollcall
