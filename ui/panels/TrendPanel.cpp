// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/panels/TrendPanel.h"

#include "diagnosis/Diagnosis.h"
#include "health/model/Entry.h"
#include "ui/charts/TimeChart.h"
#include "ui/charts/TrendContent.h"
#include "ui/models/trends/TrendCharts.h"
#include "ui/widgets/Label.h"

#include <QAbstractButton>
#include <QBoxLayout>

namespace rollcall {

using namespace Qt::StringLiterals;

TrendPanel::TrendPanel(const PageContext &context, QWidget *parent)
    : Panel(context, u"boardTrend"_s, tr("Trends"), parent),
      m_model(context.clusters),
      m_note(new Label(m_theme, Label::Role::Muted, tr("The chart appears here once figures are stored."), this))
{
    m_note->setAlignment(Qt::AlignCenter);
    m_body->addWidget(m_note);
    connect(addButton(tr("Trends"), u"trends"_s), &QAbstractButton::clicked, this, [this] { openTrends(); });
    m_model.setGlance(true);
    connect(&m_model, &TrendsModel::changed, this, &TrendPanel::showChart);
    connect(&m_model, &TrendsModel::changed, this, &TrendPanel::changed);
    connect(&m_theme, &Theme::changed, this, &TrendPanel::showChart);
}

void TrendPanel::setSubject(const Problem *problem)
{
    m_hasProblem = problem != nullptr;
    m_cause.reset();
    if (problem) {
        const Code cause = problem->cause().code;
        // The users' table tells what fails, and a dead node has no figures.
        if (familyOf(cause) == Family::Load || cause == Code::NodeGoroutinesOverThreshold ||
            (entryOf(cause).charts && problem->activities().isEmpty() && cause != Code::NodeUnreachable &&
             cause != Code::ComponentFailed))
            m_cause = cause;
    }
    m_model.setSubject(m_cause);
}

void TrendPanel::refresh(ClusterKey cluster)
{
    m_hasLoad = std::ranges::any_of(m_clusters.state(cluster)->targets, [](const TargetStatePtr &each) {
        return each->settings.isNode() && (each->goroutines || each->threads);
    });
    m_model.setCluster(cluster);
    m_model.tick();
}

TrendPanel::Relevance TrendPanel::relevance() const
{
    const TrendChart *chart = m_model.firstWithData();
    if (chart ? trends::chartsAbout({}, {}).contains(chart->id) : m_hasLoad)
        return m_cause && familyOf(*m_cause) == Family::Load ? Relevance::Problem : Relevance::Load;
    if (chart && m_cause && trends::chartsAbout(m_cause, {}).contains(chart->id))
        return Relevance::Problem;
    return m_hasProblem ? Relevance::None : Relevance::General;
}

void TrendPanel::openTrends(const QDateTime &from, const QDateTime &to)
{
    Q_EMIT wanted({.page = u"trends"_s, .from = from, .to = to, .search = u"nodes"_s});
}

void TrendPanel::makeChart()
{
    m_chart = new TimeChart(m_theme, this);
    m_chart->setEmbedded();
    m_body->addWidget(m_chart, 1);
    connect(m_chart, &TimeChart::columnsChanged, this, [this] { m_model.setColumns(m_chart->columns()); });
    connect(m_chart, &TimeChart::crosshairWanted, this, [this](std::optional<qint64> at) {
        if (const TrendChart *chart = m_model.firstWithData())
            m_chart->setCrosshair(at, trendReadings(m_model, *chart, at));
    });
    connect(m_chart, &TimeChart::zoomWanted, this, [this](qint64 from, qint64 to) {
        openTrends(QDateTime::fromMSecsSinceEpoch(from), QDateTime::fromMSecsSinceEpoch(to));
    });
}

void TrendPanel::showChart()
{
    const bool isShown = !m_model.charts().empty();
    m_note->setVisible(!isShown);
    if (isShown && !m_chart)
        makeChart();
    if (m_chart)
        m_chart->setVisible(isShown);
    if (!isShown)
        return setCaption({});
    const TrendChart *chart = m_model.firstWithData();
    ChartContent content = trendOutlook(m_model, chart ? *chart : m_model.charts().front(), m_theme.colours());
    content.isThresholdFixed = true;
    content.hasFigures = false; // the tiles have the current ones
    setTitle(content.title);
    const qint64 end = m_model.range().to;
    startWithData(content, end);
    const qint64 minutes = (end - content.from + 30'000) / 60'000;
    const bool isCrowded = isVisible() && width() < m_theme.unit(45);
    setCaption(isCrowded       ? QString()
               : minutes >= 60 ? tr("last hour")
               : minutes > 1   ? tr("last %1 min").arg(minutes)
                               : tr("last minute"));
    m_chart->setAccessibleName(std::exchange(content.title, {}));
    m_chart->setContent(content);
}

} // namespace rollcall
