// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/bundle/BundleForm.h"

#include "base/Utc.h"
#include "ui/charts/TimeChart.h"
#include "ui/charts/TrendContent.h"
#include "ui/models/Words.h"
#include "ui/widgets/FieldRow.h"

#include <QCheckBox>
#include <QComboBox>
#include <QLineEdit>
#include <QLocale>
#include <QSignalBlocker>
#include <QTimer>
#include <QVBoxLayout>
#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 Hour = 3600000;
constexpr qint64 Day = 24 * Hour;
constexpr qint64 Usual = 14 * Day; ///< as the vendor asks for
constexpr qint64 Megabyte = 1000000;
constexpr qint64 Given = 0; ///< in place of a length: chosen on the chart or for an incident

} // namespace

BundleForm::BundleForm(OpenClusters &clusters, const Theme &theme, QWidget *parent)
    : QWidget(parent), m_clusters(clusters), m_theme(theme), m_trends(clusters)
{
    setObjectName(u"bundleForm"_s);
    auto *whole = new QVBoxLayout(this);
    whole->setContentsMargins(0, 0, 0, 0);
    whole->setSpacing(m_theme.unit(1.5));
    auto *fields = new QWidget(this);
    FieldRow row(fields, theme);
    whole->addWidget(fields);

    m_span = row.addChoice(tr("Time &range:"), "bundleSpan");
    m_span->addItem(tr("Last hour"), Hour);
    m_span->addItem(tr("Last 24 hours"), Day);
    m_span->addItem(tr("Last 7 days"), 7 * Day);
    m_span->addItem(tr("Last 2 weeks"), Usual);
    m_span->setCurrentIndex(3);
    m_hidden = row.addChoice(tr("H&ide:"), "bundleHidden");
    m_hidden->addItem(tr("Secrets only"), static_cast<int>(RedactionMode::Secrets));
    m_hidden->addItem(tr("Secrets and people"), static_cast<int>(RedactionMode::People));
    m_hidden->addItem(tr("Secrets, people and servers"), static_cast<int>(RedactionMode::Identities));
    m_hidden->setCurrentIndex(1);
    m_hidden->setToolTip(tr("Names and addresses are replaced by pseudonyms, the same ones in all files. Hiding the "
                            "servers too leaves out the recording."));
    m_size = row.addChoice(tr("At &most:"), "bundleSize");
    for (const qint64 size : {10, 50, 200, 1000})
        m_size->addItem(QLocale().formattedDataSize(size * Megabyte, 0, QLocale::DataSizeSIFormat), size * Megabyte);
    m_size->setCurrentIndex(1);
    m_size->setToolTip(tr("Shared among the nodes. Of longer logs, the latest part is kept."));
    m_logs = new QCheckBox(tr("&Logs"), this);
    m_logs->setObjectName(u"bundleLogs"_s);
    m_logs->setChecked(true);
    row.addWidget(m_logs);
    m_hosts = new QCheckBox(tr("Files of the hosts, over &ssh"), this);
    m_hosts->setObjectName(u"bundleHosts"_s);
    m_hosts->setChecked(true);
    row.addWidget(m_hosts);
    m_key = new QLineEdit(this);
    m_key->setPlaceholderText(tr("OpenPGP key; empty: not encrypted"));
    m_key->setMinimumWidth(m_theme.unit(30));
    row.addField(tr("&Encrypt to:"), m_key, "bundleKey");
    makeChart();
    whole->addWidget(m_chart);

    m_typing = new QTimer(this);
    m_typing->setSingleShot(true);
    m_typing->setInterval(300);
    connect(m_typing, &QTimer::timeout, this, &BundleForm::changed);
    connect(m_key, &QLineEdit::textEdited, m_typing, qOverload<>(&QTimer::start));
    for (QComboBox *box : {m_hidden, m_size})
        connect(box, &QComboBox::activated, this, &BundleForm::changed);
    for (QCheckBox *box : {m_logs, m_hosts})
        connect(box, &QCheckBox::clicked, this, &BundleForm::changed);
    connect(m_span, &QComboBox::activated, this, [this] {
        const qint64 span = m_span->currentData().toLongLong();
        if (span > 0)
            m_trends.setSpan(span);
        Q_EMIT changed();
    });
    m_trends.setSpan(Usual);
    connect(&m_trends, &TrendsModel::rangeChanged, this, &BundleForm::showRange);
    connect(&m_theme, &Theme::changed, this, &BundleForm::restyle);
    restyle();
}

void BundleForm::makeChart()
{
    m_chart = new TimeChart(m_theme, this);
    m_chart->setObjectName(u"bundleChart"_s);
    m_chart->setAccessibleName(tr("Goroutines in the chosen time range"));
    m_chart->setToolTip(tr("Drag to choose a time range, double-click to return"));
    connect(m_chart, &TimeChart::zoomWanted, this, [this](qint64 from, qint64 to) { m_trends.zoom({from, to}); });
    connect(m_chart, &TimeChart::backWanted, &m_trends, &TrendsModel::zoomBack);
    connect(m_chart, &TimeChart::panWanted, &m_trends, &TrendsModel::pan);
    connect(m_chart, &TimeChart::columnsChanged, this, [this] { m_trends.setColumns(m_chart->columns()); });
    connect(&m_trends, &TrendsModel::changed, this, &BundleForm::showChart);
    connect(&m_trends, &TrendsModel::chartsChanged, this, [this] {
        // The others would be read for nothing.
        for (const TrendChart &chart : std::vector<TrendChart>(m_trends.charts())) {
            if (chart.isShown && chart.id != u"goroutines")
                m_trends.setChartShown(chart.id, false);
        }
    });
}

void BundleForm::setCluster(ClusterKey cluster)
{
    m_trends.setCluster(cluster);
    const ClusterStatePtr state = m_clusters.contains(cluster) ? m_clusters.state(cluster) : nullptr;
    m_hosts->setVisible(state && std::ranges::any_of(state->targets, [](const TargetStatePtr &target) {
                            return !target->settings.ssh.isEmpty();
                        }));
    showChart();
}

void BundleForm::setRange(const QDateTime &from, const QDateTime &to)
{
    m_trends.setSpan(Usual); // where a double-click on the chart leads back to
    m_trends.zoom({from.toMSecsSinceEpoch(), to.toMSecsSinceEpoch()});
}

void BundleForm::tick()
{
    if (isVisible())
        m_trends.tick();
}

void BundleForm::showRange()
{
    showChart();
    const bool wasGiven = std::exchange(m_isRangeGiven, !m_trends.followsNow());
    // A range that follows the present moves on without anybody choosing anything.
    if (!m_isRangeGiven && !wasGiven && m_span->currentData().toLongLong() == m_trends.span())
        return;
    {
        const QSignalBlocker quiet(m_span);
        m_span->removeItem(m_span->findData(Given));
        if (m_isRangeGiven) {
            const auto moment = [](qint64 at) { return words::moment(QDateTime::fromMSecsSinceEpoch(at, Utc)); };
            m_span->addItem(tr("%1 to %2").arg(moment(m_trends.range().from), moment(m_trends.range().to)), Given);
        }
        m_span->setCurrentIndex(m_span->findData(m_isRangeGiven ? Given : m_trends.span()));
    }
    Q_EMIT changed();
}

void BundleForm::showChart()
{
    const auto &charts = m_trends.charts();
    const auto chart = std::ranges::find(charts, u"goroutines"_s, &TrendChart::id);
    const bool hasData = m_trends.stage() == TrendsModel::Stage::Data && chart != charts.end();
    m_chart->setVisible(hasData);
    if (!hasData)
        return;
    ChartContent content = trendContent(m_trends, *chart, m_theme.colours());
    content.isThresholdFixed = true;
    m_chart->setContent(content);
}

void BundleForm::restyle()
{
    m_chart->setFixedHeight(m_theme.unit(22));
    showChart();
}

QString BundleForm::rangeText() const
{
    return m_span->currentText();
}

BundleOptions BundleForm::options() const
{
    BundleOptions options;
    if (m_isRangeGiven) {
        options.from = QDateTime::fromMSecsSinceEpoch(m_trends.range().from, Utc);
        options.to = QDateTime::fromMSecsSinceEpoch(m_trends.range().to, Utc);
    } else if (m_trends.span() != Usual) {
        options.from = QDateTime::fromMSecsSinceEpoch(m_trends.utcNow() - m_trends.span(), Utc);
    }
    options.mostBytes = m_size->currentData().toLongLong();
    options.mode = static_cast<RedactionMode>(m_hidden->currentData().toInt());
    options.hasLogs = m_logs->isChecked();
    options.asksHosts = m_hosts->isChecked();
    options.encryptTo = m_key->text().trimmed();
    return options;
}

} // namespace rollcall
