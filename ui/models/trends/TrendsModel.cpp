// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/models/trends/TrendsModel.h"

#include "cluster/RuleSettings.h"
#include "health/tracking/TargetTracker.h"
#include "history/samples/ObservationSamples.h"
#include "ui/models/Words.h"

#include <QCoreApplication>
#include <cmath>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 Second = 1000;
constexpr qint64 Minute = 60 * Second;
constexpr qint64 Hour = 60 * Minute;
constexpr qint64 Day = 24 * Hour;
constexpr qint64 ShortestRange = 2 * Second;

bool hasPoints(const std::vector<SeriesLine> &lines)
{
    return std::ranges::any_of(lines, [](const SeriesLine &line) { return !line.points.empty(); });
}

} // namespace

const std::vector<qint64> &TrendsModel::spans()
{
    static const std::vector<qint64> All{15 * Minute, Hour,     6 * Hour, 24 * Hour,
                                         7 * Day,     30 * Day, 90 * Day, 730 * Day};
    return All;
}

QString TrendsModel::spanText(qint64 span)
{
    if (span < Hour)
        return tr("%1 min").arg(span / Minute);
    if (span < 2 * Day)
        return tr("%1 h").arg(span / Hour);
    if (span < 365 * Day)
        return tr("%1 d").arg(span / Day);
    return tr("%1 y").arg(span / (365 * Day));
}

TrendsModel::TrendsModel(OpenClusters &clusters, QObject *parent)
    : QObject(parent), m_clusters(clusters), m_span(spans()[1])
{
    connect(&m_bands, &IncidentBands::changed, this, &TrendsModel::changed);
    m_cluster.onClosed(this, [this] { setCluster({}); });
}

qint64 TrendsModel::utcNow() const
{
    if (!m_cluster.isOpen())
        return m_range.to;
    // The snapshot may be old. The engine's clock gives its age.
    const ClusterStatePtr state = m_clusters.state(m_cluster);
    const auto since = std::chrono::duration_cast<std::chrono::milliseconds>(m_clusters.now() - state->at);
    return state->utc.toMSecsSinceEpoch() + std::max<qint64>(0, since.count());
}

void TrendsModel::setCluster(ClusterKey cluster)
{
    const bool isOther = m_cluster.set(cluster);
    SeriesSource *source = m_cluster.isOpen() ? m_clusters.series(cluster) : nullptr;
    if (!isOther && source == m_source) {
        refresh();
        return;
    }
    if (m_source)
        m_source->disconnect(this);
    m_source = source;
    m_sourceSince = utcNow();
    m_reading = {};
    m_readingCatalogue = {};
    m_wasRead = false;
    m_lines.clear();
    m_events.clear();
    m_due.clear();
    m_known.clear();
    m_charts.clear();
    m_offered.clear();
    if (!std::exchange(m_activities, {}).isEmpty())
        Q_EMIT targetsChanged();
    m_bands.setHistory(source ? m_clusters.history(cluster) : nullptr);
    m_hasCatalogue = false;
    m_firstSample = 0;
    if (isOther) {
        m_hidden.clear();
        m_isolated.clear();
        m_zooms.clear();
        m_crosshair.reset();
        m_follows = true;
        if (m_span == 0)
            m_span = spans()[1];
    }
    if (m_source) {
        connect(m_source, &SeriesSource::grown, this, &TrendsModel::grown);
        connect(m_source, &SeriesSource::backfilled, this, &TrendsModel::readCatalogue);
    }
    if (m_follows)
        m_range = {utcNow() - m_span, utcNow()};
    refresh();
    Q_EMIT chartsChanged();
    Q_EMIT rangeChanged();
    Q_EMIT changed();
    readCatalogue();
}

void TrendsModel::refresh()
{
    QStringList targets;
    if (m_cluster.isOpen()) {
        for (const TargetStatePtr &target : m_clusters.state(m_cluster)->targets)
            targets << target->settings.seriesName();
    }
    if (targets == m_targets)
        return;
    m_targets = targets;
    if (!m_isOfUsers && !m_targets.contains(m_isolated))
        m_isolated.clear();
    Q_EMIT targetsChanged();
    read();
}

TrendRange TrendsModel::latest(qint64 span) const
{
    const qint64 now = utcNow();
    return {m_isFitted ? std::clamp(m_firstSample, now - Hour, now - Minute) : now - span, now};
}

void TrendsModel::tick()
{
    if (!m_follows || !m_cluster.isOpen())
        return;
    const qint64 now = utcNow();
    // Shifts of less than a pixel are invisible.
    if (std::abs(now - m_range.to) >=
        std::max<qint64>(Second, std::max(m_span, m_range.span()) / std::max(1, m_columns)))
        setRange(latest(m_range.span()));
}

TrendsModel::Stage TrendsModel::stage() const
{
    if (!m_cluster.isOpen())
        return Stage::NoCluster;
    if (!m_source)
        return Stage::NoStore;
    if (!m_hasCatalogue)
        return Stage::Waiting;
    return m_known.isEmpty() ? Stage::NoHistory : Stage::Data;
}

QString TrendsModel::trouble() const
{
    return m_cluster.isOpen() ? m_clusters.historyTrouble(m_cluster) : QString();
}

bool TrendsModel::isVisible(const QString &target) const
{
    return m_isolated.isEmpty() ? !m_hidden.contains(target) : target == m_isolated;
}

QStringList TrendsModel::sickTargets() const
{
    QStringList sick;
    if (!m_follows || !m_cluster.isOpen())
        return sick;
    const ClusterStatePtr state = m_clusters.state(m_cluster);
    for (const TargetStatePtr &target : state->targets) {
        if (state->confirmedState(target->id) >= State::Warning)
            sick << target->settings.seriesName();
    }
    return sick;
}

void TrendsModel::toggle(const QString &target)
{
    if (!m_isolated.isEmpty()) {
        // Ends the isolation, but keeps the other targets hidden, so that only the toggled one changes.
        for (const QString &each : targets()) {
            if (each != m_isolated)
                m_hidden.insert(each);
        }
        m_isolated.clear();
    }
    if (!m_hidden.remove(target))
        m_hidden.insert(target);
    Q_EMIT changed();
}

void TrendsModel::isolate(const QString &target)
{
    m_hidden.clear();
    m_isolated = m_isolated == target ? QString() : target;
    Q_EMIT changed();
}

void TrendsModel::showAll()
{
    m_hidden.clear();
    m_isolated.clear();
    Q_EMIT changed();
}

void TrendsModel::setChartShown(const QString &id, bool isShown)
{
    (isShown ? m_put : m_asked).remove(id);
    (isShown ? m_asked : m_put).insert(id);
    chooseCharts();
    read();
}

void TrendsModel::setOfUsers(bool isOfUsers)
{
    if (std::exchange(m_isOfUsers, isOfUsers) == isOfUsers)
        return;
    Q_EMIT targetsChanged();
    chooseCharts();
    showAll();
    read();
}

void TrendsModel::setSubject(std::optional<Code> cause, const ChartedActivities &activities)
{
    const QStringList ids = trends::chartsAbout(cause, activities);
    const bool areOthers = std::exchange(m_suffering, activities) != activities;
    if (std::exchange(m_preferred, ids) != ids || areOthers) {
        chooseCharts();
        read();
    }
}

void TrendsModel::setOnlyChart(const QString &id)
{
    if (std::exchange(m_only, id) != id) {
        chooseCharts();
        read();
    }
}

void TrendsModel::chooseCharts()
{
    std::vector<TrendChart> charts = m_offered;
    std::erase_if(charts, [this](auto &it) { return it.isOfUsers != m_isOfUsers && !m_preferred.contains(it.id); });
    for (TrendChart &chart : charts) {
        const bool isWanted = m_asked.contains(chart.id) || m_preferred.contains(chart.id);
        chart.isShown =
            m_only.isEmpty() ? isWanted || (chart.isShown && !m_put.contains(chart.id)) : chart.id == m_only;
    }
    // Without a sign, "not found" comes last.
    std::ranges::stable_sort(charts, {},
                             [this](const auto &each) { return std::size_t(m_preferred.indexOf(each.id)); });
    if (std::exchange(m_charts, charts) != charts)
        Q_EMIT chartsChanged();
}

const TrendChart *TrendsModel::firstWithData() const
{
    const auto found = std::ranges::find_if(m_charts, [this](const TrendChart &chart) {
        return m_lines.contains(chart.id) && hasPoints(*m_lines.constFind(chart.id));
    });
    return found == m_charts.end() ? nullptr : &*found;
}

void TrendsModel::setSpan(qint64 span)
{
    m_zooms.clear();
    m_span = span;
    m_isFitted = false;
    m_follows = true;
    setRange({utcNow() - span, utcNow()});
}

void TrendsModel::zoom(TrendRange range)
{
    if (range.from > range.to)
        std::swap(range.from, range.to);
    if (range.span() < ShortestRange || range == m_range)
        return;
    m_zooms.push_back({m_range, m_span, m_follows});
    fixRange(range);
}

void TrendsModel::fixRange(TrendRange range)
{
    m_span = 0;
    m_isFitted = false;
    m_follows = false;
    setRange(range);
}

bool TrendsModel::zoomBack()
{
    if (m_zooms.empty())
        return false;
    const Zoom back = m_zooms.back();
    m_zooms.pop_back();
    m_span = back.span;
    m_follows = back.follows;
    const qint64 now = utcNow();
    setRange(back.follows ? TrendRange{now - back.range.span(), now} : back.range);
    return true;
}

void TrendsModel::showMoment(qint64 at)
{
    setSpan(Hour);
    if (at < m_range.from + Hour / 4)
        zoom({at - Hour / 2, at + Hour / 2});
    setCrosshair(at);
}

void TrendsModel::zoomIn()
{
    const qint64 quarter = m_range.span() / 4;
    qint64 middle = m_crosshair.value_or(m_range.from + 2 * quarter);
    middle = std::clamp(middle, m_range.from + quarter, m_range.to - quarter);
    zoom({middle - quarter, middle + quarter});
}

void TrendsModel::pan(qint64 by)
{
    const qint64 now = utcNow();
    const qint64 span = m_range.span();
    const qint64 to = std::min(m_range.to + by, std::max(now, m_range.to));
    m_isFitted = false;
    m_follows = by > 0 && to >= now;
    setRange({to - span, to});
}

void TrendsModel::setColumns(int columns)
{
    columns = std::max(1, columns);
    if (columns == m_columns)
        return;
    m_columns = columns;
    read();
}

void TrendsModel::setRange(TrendRange range)
{
    m_range = range;
    if (m_crosshair && (*m_crosshair < range.from || *m_crosshair > range.to))
        setCrosshair(std::nullopt);
    Q_EMIT rangeChanged();
    read();
}

std::optional<QString> TrendsModel::metricOf(const TrendChart &chart, const QString &target) const
{
    if (chart.isOfUsers) // a rare activity may have begun since the catalogue was read
        return m_isOfUsers || m_suffering.targets.contains(target) ? std::optional(chart.id) : std::nullopt;
    for (const QString &metric : chart.metrics) {
        if (m_known.contains({target, metric}))
            return metric;
    }
    return std::nullopt;
}

void TrendsModel::readCatalogue()
{
    if (!m_source)
        return;
    m_catalogueAt = utcNow();
    m_readingCatalogue = m_source->catalogue(std::bind_front(&TrendsModel::takeCatalogue, this));
}

void TrendsModel::takeCatalogue(std::vector<SeriesInfo> &&catalogue)
{
    m_hasCatalogue = true;
    m_known.clear();
    for (const SeriesInfo &info : catalogue)
        m_known.insert({info.key.target, info.key.metric});
    m_offered = trends::chartsFor(catalogue);
    chooseCharts();
    if (const QStringList all = trends::activitiesIn(catalogue); std::exchange(m_activities, all) != all)
        Q_EMIT targetsChanged();
    const qint64 first = catalogue.empty() ? 0 : std::ranges::min(catalogue, {}, &SeriesInfo::first).first;
    if (std::exchange(m_firstSample, first) != first && m_isFitted) {
        m_range = latest(m_span);
        Q_EMIT rangeChanged();
    }
    Q_EMIT changed();
    read();
}

void TrendsModel::setHidden(bool isHidden)
{
    if (std::exchange(m_isHidden, isHidden) && !isHidden)
        grown();
}

void TrendsModel::grown()
{
    if (m_isHidden)
        return;
    // The set of metrics fills at first, and then rarely changes.
    const qint64 interval = std::clamp((utcNow() - m_sourceSince) / 4, 2 * Second, 15 * Minute);
    if (!m_hasCatalogue || m_known.isEmpty() || std::abs(utcNow() - m_catalogueAt) >= interval)
        readCatalogue();
    else if (m_isGlance)
        return;
    else if (m_reading.isRunning())
        m_isStale = true;
    else if (m_follows) // a pixel may stand for minutes, which would hide what is happening now
        setRange(latest(m_range.span()));
    else if (m_range.to >= m_catalogueAt - Minute)
        read();
}

void TrendsModel::read()
{
    if (!m_source || m_known.isEmpty() || m_range.span() <= 0)
        return;
    m_due.clear();
    for (const TrendChart &chart : m_charts) {
        if (chart.isShown)
            m_due.insert(m_due.begin(), chart);
    }
    m_lines.removeIf([this](const auto &kept) {
        return std::ranges::none_of(m_due, [&kept](const TrendChart &chart) { return chart.id == kept.key(); });
    });
    m_isStale = false;
    m_bands.cover(m_range.from, m_range.to);
    readNext();
}

/// Reads one chart at a time. This skips requests that a new range makes obsolete, and draws one chart while the next
/// is read.
void TrendsModel::readNext()
{
    SeriesQuery query{.keys = {}, .from = m_range.from, .to = m_range.to, .columns = m_columns, .wantsForeign = true};
    TrendChart chart;
    if (!m_due.empty()) { // if all charts are done, reads the events
        chart = m_due.back();
        m_due.pop_back();
    }
    for (const QString &target : targetsOf(chart)) {
        const auto metric = metricOf(chart, target);
        if (metric)
            query.keys.push_back({target, *metric});
        if (metric && !chart.whole.isEmpty())
            query.keys.push_back({target, chart.whole});
    }
    query.keepsNewest = m_follows && !chart.isOfUsers && std::ranges::none_of(chart.metrics, figures::isCounter);
    m_reading = m_source->read(std::move(query), [this, chart](SeriesAnswer &&answer) {
        m_events = std::move(answer.events);
        m_lines[chart.id] = trends::drawnLines(chart, std::move(answer.lines));
        if (m_isGlance && hasPoints(m_lines[chart.id]))
            m_due.clear();
        m_wasRead = m_wasRead || m_due.empty();
        if (!m_due.empty())
            readNext();
        else if (m_isStale)
            read();
        Q_EMIT changed();
    });
}

const SeriesLine *TrendsModel::line(const TrendChart &chart, const QString &target) const
{
    const auto metric = metricOf(chart, target);
    const auto known = m_lines.constFind(chart.id);
    if (!metric || known == m_lines.cend())
        return nullptr;
    const auto found = std::ranges::find_if(
        *known, [&](const SeriesLine &line) { return line.key.target == target && line.key.metric == *metric; });
    return found == known->end() ? nullptr : &*found;
}

std::optional<SeriesPoint> TrendsModel::pointAt(const TrendChart &chart, const QString &target, qint64 at) const
{
    const SeriesLine *found = line(chart, target);
    if (found == nullptr || found->points.empty())
        return std::nullopt;
    const std::vector<SeriesPoint> &points = found->points;
    const auto after = std::upper_bound(points.begin(), points.end(), at,
                                        [](qint64 time, const SeriesPoint &point) { return time < point.at; });
    // At the edges, a point also covers times slightly beyond its own pixel.
    const qint64 near = std::max<qint64>(Minute / 2, 2 * m_range.span() / std::max(1, m_columns));
    if (after == points.begin())
        return after->at - at <= near ? std::optional(*after) : std::nullopt;
    const SeriesPoint &before = *(after - 1);
    if (after == points.end() || after->isAfterGap) {
        if (at - before.at <= near)
            return before;
        if (after != points.end() && after->at - at <= near)
            return *after;
        return std::nullopt;
    }
    return at - before.at <= after->at - at ? before : *after;
}

void TrendsModel::setCrosshair(std::optional<qint64> at)
{
    if (at)
        at = std::clamp(*at, m_range.from, m_range.to);
    if (at == m_crosshair)
        return;
    m_crosshair = at;
    Q_EMIT crosshairChanged();
}

void TrendsModel::moveCrosshair(int columns)
{
    const double step = static_cast<double>(m_range.span()) / std::max(1, m_columns);
    setCrosshair(m_crosshair.value_or(m_range.to) + static_cast<qint64>(std::llround(columns * step)));
}

std::optional<HistoryEvent> TrendsModel::jump(int direction)
{
    const std::vector<HistoryEvent> &all = m_events;
    std::optional<HistoryEvent> found;
    const qint64 from = m_crosshair.value_or(direction > 0 ? m_range.from - 1 : m_range.to + 1);
    if (direction > 0) {
        const auto next = std::find_if(all.begin(), all.end(), [&](const auto &event) { return event.at > from; });
        if (next != all.end())
            found = *next;
    } else {
        const auto next = std::find_if(all.rbegin(), all.rend(), [&](const auto &event) { return event.at < from; });
        if (next != all.rend())
            found = *next;
    }
    if (found)
        setCrosshair(found->at);
    return found;
}

QString TrendsModel::readOut(qint64 at) const
{
    QStringList parts{trends::momentText(at)};
    for (const TrendChart &chart : m_charts) {
        if (!chart.isShown)
            continue;
        QStringList figures;
        for (const QString &target : targets()) {
            if (!isVisible(target))
                continue;
            const auto point = pointAt(chart, target, at);
            if (!point)
                continue;
            const QString figure = trends::lineName(target) + u' ' + trends::figure(chart.unit, point->mean);
            figures << (point->isForeign ? tr("%1 (from Prometheus)").arg(figure) : figure);
        }
        if (!figures.isEmpty())
            parts << chart.title + u": " + figures.join(u", "_s);
    }
    return parts.join(u"; "_s);
}

std::optional<int> TrendsModel::threshold() const
{
    if (!m_cluster.isOpen())
        return std::nullopt;
    const ClusterStatePtr state = m_clusters.state(m_cluster);
    std::optional<int> lowest = state->file->rules->goroutineThreshold;
    if (lowest)
        return lowest;
    for (const TargetStatePtr &target : state->targets) {
        if (const auto own = goroutineThresholdOf(target->facts, *state->file->rules);
            own && (!lowest || *own < *lowest))
            lowest = static_cast<int>(*own);
    }
    return lowest;
}

std::vector<TrendForecast> TrendsModel::forecasts() const
{
    std::vector<TrendForecast> forecasts;
    if (!m_follows || m_isOfUsers || !m_cluster.isOpen())
        return forecasts;
    const ClusterStatePtr state = m_clusters.state(m_cluster);
    for (const TargetStatePtr &target : state->targets) {
        for (const Finding &finding : target->findings) {
            if (finding.code == Code::GoroutinesRising && target->goroutines &&
                isVisible(target->settings.seriesName()))
                forecasts.push_back(
                    TrendForecast::of(target->id.value, *target->goroutines, finding.evidence->figures));
        }
    }
    return forecasts;
}

} // namespace rollcall
