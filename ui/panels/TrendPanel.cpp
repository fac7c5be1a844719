// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/panels/TrendPanel.h"

#include "diagnosis/Diagnosis.h"
#include "health/catalogue/Entry.h"
#include "history/samples/ObservationSamples.h"
#include "ui/charts/TimeChart.h"
#include "ui/charts/TrendContent.h"
#include "ui/models/TrendCharts.h"
#include "ui/panels/UsersTable.h"
#include "ui/parts/Label.h"
#include "ui/parts/SegmentedSwitch.h"
#include "ui/widgets/HostConsent.h"

#include <QAbstractButton>
#include <QBoxLayout>

namespace rollcall {

using namespace Qt::StringLiterals;

TrendPanel::TrendPanel(const PageContext &context, QWidget *parent)
    : Panel(context, u"boardTrend"_s, tr("Trends"), parent),
      m_prompts(context.prompts),
      m_live(context.live),
      m_model(context.clusters),
      m_views(new SegmentedSwitch(m_theme, tr("View"), {}, this)),
      m_note(new Label(m_theme, Label::Role::Muted, {}, this))
{
    m_views->addSegment(tr("Users"), u"boardTrend.users"_s);
    m_views->addSegment({}, u"boardTrend.chart"_s);
    addLeadWidget(m_views);
    m_body->addWidget(m_note);
    connect(addButton(tr("Trends"), u"trends"_s), &QAbstractButton::clicked, this, [this] { openTrends(); });
    connect(m_views, &SegmentedSwitch::activated, this, [this](int view) {
        m_chosen = view == suggestedView() ? std::nullopt : std::optional(View(view));
        showChart();
    });

    m_model.setGlance(true);
    connect(&m_model, &TrendsModel::changed, this, &TrendPanel::showChart);
    connect(&m_theme, &Theme::changed, this, &TrendPanel::showChart);
}

void TrendPanel::setSubject(const Problem *problem)
{
    m_ofProblem.reset();
    m_cause = problem ? std::optional(problem->cause().code) : std::nullopt;
    if (!problem)
        return m_model.setSubject({});
    const Code cause = problem->cause().code;
    const bool isLeak = cause == Code::GoroutinesRising || cause == Code::GoroutinesAbovePeers ||
                        cause == Code::NodeGoroutinesOverThreshold;
    ChartedActivities activities;
    if (!isLeak && !problem->activities().isEmpty()) {
        m_ofProblem = Users;
        for (const auto *findings : {&problem->roots, &problem->effects})
            std::ranges::for_each(*findings, std::bind_front(&ChartedActivities::add, &activities));
    } else if (isLeak || cause == Code::GoroutinesWaiting ||
               (entryOf(cause).charts && cause != Code::NodeUnreachable)) { // a dead node has no figures
        m_ofProblem = Chart;
    }
    m_model.setSubject(cause, activities);
}

void TrendPanel::refresh(ClusterKey cluster)
{
    if (cluster != m_model.cluster())
        m_chosen.reset();
    m_users.refresh(m_clusters, cluster);
    m_model.setCluster(cluster);
    m_model.tick();
    m_views->currentIndex() == m_chosen.value_or(suggestedView()) ? showView() : showChart();
}

bool TrendPanel::tellsOfProblem() const
{
    if (!m_cause || !m_ofProblem)
        return false;
    if (m_ofProblem == Users || familyOf(*m_cause) == Family::Load)
        return true;
    // Without data of its own, the model falls back to the charts of a healthy cluster.
    const TrendChart *chart = m_model.firstWithData();
    return chart && trends::chartsAbout(m_cause, {}).contains(chart->id) &&
           !trends::chartsAbout({}, {}).contains(chart->id);
}

TrendPanel::Relevance TrendPanel::relevance() const
{
    if (!m_cause || tellsOfProblem())
        return Relevance::Telling;
    return m_users.hasActivities() ? Relevance::General : Relevance::None;
}

TrendPanel::View TrendPanel::suggestedView() const
{
    if (relevance() == Relevance::General)
        return Users;
    const bool isSeen = m_users.isCounted() || std::ranges::any_of(m_users.activities(), [](const ActivityState &each) {
                            return each.perMinute || each.lastSuccess.isValid();
                        });
    return m_users.rowCount() == 0 ? Chart : m_ofProblem.value_or(isSeen ? Users : Chart);
}

void TrendPanel::openTrends(const QDateTime &from, const QDateTime &to)
{
    const TrendChart *chart = m_model.firstWithData();
    const bool isOfUsers =
        m_views->currentIndex() == Users ? m_users.isCounted() || m_users.rowCount() > 0 : chart && chart->isOfUsers;
    Q_EMIT wanted(
        {.page = u"trends"_s, .from = from, .to = to, .search = isOfUsers ? figures::OfActivity : u"nodes"_s});
}

void TrendPanel::openRow(const QModelIndex &index)
{
    const bool hasSeries = m_users.activities()[std::size_t(index.row())].perMinute.has_value();
    if (m_users.offer(index.row()).isEmpty())
        Q_EMIT wanted({.page = u"trends"_s, .search = hasSeries ? m_users.row(index.row()).key : u"nodes"_s});
    else if (const AgreementRequest request = m_live.awaitedForHosts(m_model.cluster()); !request.agreements.empty())
        askForHosts(this, m_prompts, m_live, request, [] {});
    else if (m_live.path(m_model.cluster()).isEmpty())
        Q_EMIT wanted({u"logs"_s});
    else
        Q_EMIT editWanted(m_model.cluster());
}

void TrendPanel::showView()
{
    const bool hasUsers = m_users.hasActivities();
    const bool showsUsers = hasUsers && m_chosen.value_or(suggestedView()) == Users;
    const TrendChart *chart = m_model.firstWithData();
    const QString title = chart                      ? chart->title
                          : m_model.charts().empty() ? tr("Chart")
                                                     : m_model.charts().front().title;
    m_views->setVisible(hasUsers);
    m_views->setCurrentIndex(showsUsers ? Users : Chart);
    m_views->segment(Chart)->setText(
        fontMetrics().elidedText(title, Qt::ElideRight, std::max(m_theme.unit(6), width() - m_theme.unit(25))));
    m_views->segment(Chart)->setToolTip(title);
    setTitle(hasUsers ? QString() : title);
    if (accessibleName().isEmpty())
        setAccessibleName(tr("Trends"));
    m_note->setAlignment(showsUsers ? Qt::AlignLeft | Qt::AlignTop : Qt::AlignCenter);
    m_note->setTextOrHide(showsUsers                 ? m_users.remedy()
                          : m_model.charts().empty() ? tr("The chart appears here once figures are stored.")
                                                     : QString());
    if (showsUsers && !m_table) {
        m_table = makeUsersTable(m_users, m_theme, this);
        m_table->setAccessibleName(tr("What users do"));
        m_body->insertWidget(m_body->indexOf(m_note), m_table, 1);
        connect(m_table, &QTableView::activated, this, &TrendPanel::openRow);
    }
    if (m_table)
        m_table->setVisible(showsUsers && m_users.rowCount() > 0);
    if (!showsUsers)
        return;
    if (m_chart)
        m_chart->hide();
    if (m_users.rowCount() == 0)
        return;
    layout()->activate();
    fitUsersTable(*m_table, m_users, m_theme);
    const auto worst = std::ranges::max_element(m_users.activities(), {}, &ActivityState::state);
    const int row = worst->state >= State::Warning ? int(worst - m_users.activities().begin()) : 0;
    if (m_table->isVisible() && std::exchange(m_worstRow, row) != row)
        m_table->scrollTo(m_users.index(row, 0));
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
    showView();
    const bool isShown = m_views->currentIndex() == Chart && !m_model.charts().empty();
    if (isShown && !m_chart)
        makeChart();
    if (m_chart)
        m_chart->setVisible(isShown);
    if (!isShown)
        return setCaption({});
    const TrendChart *chart = m_model.firstWithData();
    ChartContent content = trendOutlook(m_model, chart ? *chart : m_model.charts().front(), m_theme.colours());
    content.isThresholdFixed = true;
    const qint64 end = m_model.range().to;
    startWithData(content, end);
    const qint64 minutes = (end - content.from + 30'000) / 60'000;
    const bool isCrowded = isVisible() && !m_views->isHidden() && width() < m_theme.unit(60);
    setCaption(isCrowded       ? QString()
               : minutes >= 60 ? tr("last hour")
               : minutes > 1   ? tr("last %1 min").arg(minutes)
                               : tr("last minute"));
    m_chart->setAccessibleName(std::exchange(content.title, {}));
    m_chart->setContent(content);
}

} // namespace rollcall
