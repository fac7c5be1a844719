// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/models/trends/TrendCharts.h"

#include "diagnosis/ChangeWording.h"
#include "health/model/ActivityCauses.h"
#include "health/model/Entry.h"
#include "health/wording/Phrases.h"
#include "health/wording/summary/ActivityStates.h"
#include "history/samples/ObservationSamples.h"
#include "ui/models/Words.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QLocale>
#include <QSet>
#include <array>
#include <cmath>
#include <map>

void rollcall::ChartedActivities::add(const Finding &finding)
{
    const Activity *activity = activityOf(finding);
    if (!activity || activity->hasConnections)
        return;
    targets << figures::OfActivity + activity->id;
    areSlow = areSlow && finding.code == Code::ActivitySlow;
}

namespace rollcall::trends {

using namespace Qt::StringLiterals;

namespace {

struct Trends
{
    Q_DECLARE_TR_FUNCTIONS(Trends)
};

constexpr qint64 Second = 1000;
constexpr qint64 Minute = 60 * Second;
constexpr qint64 Hour = 60 * Minute;
constexpr qint64 Day = 24 * Hour;

TrendUnit unitOf(const QString &metric)
{
    if (metric.endsWith("bytes"_L1))
        return TrendUnit::Bytes;
    if (metric.endsWith("_ms"_L1) || metric.endsWith("Ms"_L1))
        return TrendUnit::LatencyMs;
    if (metric.endsWith("seconds"_L1))
        return TrendUnit::Seconds;
    return TrendUnit::Count;
}

std::vector<TrendChart> known()
{
    return {
        {u"goroutines"_s, Trends::tr("Goroutines"), TrendUnit::Count, {u"goroutines"_s}},
        {u"threads"_s, Trends::tr("Threads"), TrendUnit::Count, {u"threads"_s}},
        {u"latency"_s, Trends::tr("Latency"), TrendUnit::LatencyMs, {u"latency_ms"_s}},
        {u"failures"_s,
         Trends::tr("Failed requests"),
         TrendUnit::Percent,
         {figures::UsersErrors},
         true,
         figures::UsersRequests},
        {u"memory"_s,
         Trends::tr("Memory"),
         TrendUnit::Bytes,
         {u"resident_memory_bytes"_s, u"go_memstats_heap_inuse_bytes"_s, u"jvm_memory_bytes_used"_s}},
        {u"cpu"_s, Trends::tr("CPU (100 % is one core)"), TrendUnit::Percent, {figures::Cpu}},
        {u"requests"_s, Trends::tr("Requests a second"), TrendUnit::Rate, {figures::UsersRequests}},
        {u"all_requests"_s,
         Trends::tr("Requests a second, with health checks"),
         TrendUnit::Rate,
         {u"http_requests_total"_s}},
        {u"connections"_s,
         Trends::tr("Database connections"),
         TrendUnit::Count,
         {u"db_master_connections"_s, u"go_sql_open_connections"_s, u"db_server_connections"_s}},
        {u"lag"_s, Trends::tr("Lag of the slowest replica"), TrendUnit::Bytes, {u"db_replica_lag_abs"_s}},
        {u"websockets"_s, Trends::tr("WebSockets"), TrendUnit::Count, {u"websockets"_s}},
        {u"health"_s, Trends::tr("Gossip health score (0 is best)"), TrendUnit::Score, {u"health_score"_s}},
        {figures::Delivery, Trends::tr("Message delivery"), TrendUnit::LatencyMs, {figures::Delivery}, false},
        {figures::ClockOffset, Trends::tr("Clock offset"), TrendUnit::LatencyMs, {figures::ClockOffset}, false},
        {figures::Attempted, Trends::tr("Attempts a minute"), TrendUnit::Count, {figures::Attempted}, true, {}, true},
        {figures::Failed, Trends::tr("Failed attempts"), TrendUnit::Percent, {figures::Failed}, true, {}, true},
        {figures::MeanTime, Trends::tr("Mean time"), TrendUnit::LatencyMs, {figures::MeanTime}, true, {}, true},
    };
}

TrendChart otherChart(const QString &metric)
{
    if (!figures::isCounter(metric))
        return {metric, Wording::plain(metric, 60), unitOf(metric), {metric}, false};
    const QString stem = metric.section(u'_', 0, -2);
    const QString name = Wording::plain(stem, 60);
    if (metric.endsWith(u"_sum"))
        return {stem + u"_mean", Trends::tr("%1, mean").arg(name), TrendUnit::LatencyMs, {metric}, false,
                stem + u"_count"};
    return {metric + u"_per_second", Trends::tr("%1, a second").arg(name), TrendUnit::Rate, {metric}, false};
}

/// Since the point before; absent across a gap or a restart. A span has the time of its first sample, which is its
/// minimum, but one from Prometheus has that of its middle.
std::optional<double> growthAt(const std::vector<SeriesPoint> &counter, qint64 from, qint64 to, bool isTimed)
{
    const auto now = std::ranges::lower_bound(counter, to, {}, &SeriesPoint::at);
    if (now == counter.begin() || now == counter.end())
        return {};
    const SeriesPoint &before = *(now - 1);
    if (now->at != to || before.at != from || now->isAfterGap || now->isAfterRestart || now->minimum < before.maximum)
        return {};
    const auto value = !isTimed ? &SeriesPoint::maximum : now->isForeign ? &SeriesPoint::mean : &SeriesPoint::minimum;
    return (*now).*value - before.*value;
}

std::vector<SeriesPoint> ratesOf(const std::vector<SeriesPoint> &counter, const SeriesLine *whole, TrendUnit unit)
{
    const double scale = unit == TrendUnit::Percent ? 100 : unit == TrendUnit::LatencyMs ? 1000 : 1;
    std::vector<SeriesPoint> rates;
    bool isAfterGap = false;
    for (std::size_t i = 1; i < counter.size(); ++i) {
        const qint64 from = counter[i - 1].at;
        SeriesPoint point = counter[i];
        const std::optional<double> grown = growthAt(counter, from, point.at, !whole);
        const double per =
            whole ? growthAt(whole->points, from, point.at, false).value_or(0) : double(point.at - from) / Second;
        if (!grown || per <= 0) {
            isAfterGap = !rates.empty();
            continue;
        }
        const bool isShare = whole && unit == TrendUnit::Percent;
        point.minimum = point.mean = point.maximum = scale * (isShare ? std::min(*grown, per) : *grown) / per;
        point.isAfterGap = std::exchange(isAfterGap, false);
        rates.push_back(point);
    }
    return rates;
}

/// The smallest value of 1, 2, 2.5 or 5 times a power of ten that is at least `least`.
double niceStep(double least)
{
    const double power = std::pow(10, std::floor(std::log10(least)));
    for (const double factor : {1.0, 2.0, 2.5, 5.0}) {
        if (factor * power >= least * 0.9999)
            return factor * power;
    }
    return 10 * power;
}

qint64 timeStep(qint64 span, int most)
{
    constexpr std::array<qint64, 25> Steps{
        Second,      2 * Second,  5 * Second, 10 * Second, 30 * Second, Minute,    2 * Minute, 5 * Minute, 10 * Minute,
        15 * Minute, 30 * Minute, Hour,       2 * Hour,    3 * Hour,    6 * Hour,  12 * Hour,  Day,        2 * Day,
        7 * Day,     14 * Day,    30 * Day,   60 * Day,    91 * Day,    182 * Day, 365 * Day};
    for (const qint64 step : Steps) {
        if (span / step < std::max(1, most))
            return step;
    }
    return Steps.back();
}

} // namespace

std::vector<TrendChart> chartsFor(const std::vector<SeriesInfo> &catalogue)
{
    QSet<QString> metrics;
    for (const SeriesInfo &info : catalogue)
        metrics.insert(info.key.metric);
    std::vector<TrendChart> charts;
    QSet<QString> claimed{figures::Succeeded, figures::Cores};
    for (TrendChart &chart : known()) {
        const bool isKnown = std::any_of(chart.metrics.begin(), chart.metrics.end(),
                                         [&](const QString &metric) { return metrics.contains(metric); });
        if (!isKnown && !chart.isOfUsers)
            continue;
        if (chart.id == u"all_requests")
            chart.isShown = !metrics.contains(figures::UsersRequests);
        // If there are goroutines, the number of threads is less useful.
        if (chart.id == u"threads" && !charts.empty())
            chart.isShown = std::any_of(catalogue.begin(), catalogue.end(), [&](const SeriesInfo &info) {
                return info.key.metric == u"threads" &&
                       std::none_of(catalogue.begin(), catalogue.end(), [&](const SeriesInfo &other) {
                           return other.key.target == info.key.target &&
                                  charts.front().metrics.contains(other.key.metric);
                       });
            });
        for (const QString &metric : chart.metrics)
            claimed.insert(metric);
        charts.push_back(std::move(chart));
    }
    QStringList others;
    for (const QString &metric : metrics) {
        if (!claimed.contains(metric))
            others << metric;
    }
    others.sort();
    for (const QString &metric : others)
        charts.push_back(otherChart(metric));
    return charts;
}

QStringList chartsAbout(std::optional<Code> cause, const ChartedActivities &activities)
{
    static const std::map<Shown, QString> Ids{{Shown::Lag, u"lag"_s},
                                              {Shown::Failures, u"failures"_s},
                                              {Shown::Latency, u"latency"_s},
                                              {Shown::Connections, u"connections"_s},
                                              {Shown::Memory, u"memory"_s},
                                              {Shown::WebSockets, u"websockets"_s},
                                              {Shown::Clock, figures::ClockOffset},
                                              {Shown::Gossip, u"health"_s},
                                              {Shown::Delivery, figures::Delivery}};
    QStringList ids;
    if (!activities.targets.isEmpty())
        ids << (activities.areSlow ? figures::MeanTime : figures::Failed);
    for (const auto &[figure, id] : Ids) {
        if (cause && entryOf(*cause).charts.testFlag(figure))
            ids.append(id);
    }
    return ids << u"goroutines"_s << u"threads"_s;
}

std::vector<SeriesLine> drawnLines(const TrendChart &chart, std::vector<SeriesLine> stored)
{
    if (!figures::isCounter(chart.metrics.value(0)))
        return stored;
    std::vector<SeriesLine> lines;
    const std::size_t step = chart.whole.isEmpty() ? 1 : 2;
    for (std::size_t i = 0; i + step <= stored.size(); i += step)
        lines.push_back({stored[i].key, stored[i].tier,
                         ratesOf(stored[i].points, step == 2 ? &stored[i + 1] : nullptr, chart.unit)});
    return lines;
}

QStringList activitiesIn(const std::vector<SeriesInfo> &catalogue)
{
    QStringList targets;
    for (const Activity &activity : allActivities()) {
        const SeriesKey key{figures::OfActivity + activity.id, figures::Attempted};
        if (std::ranges::count(catalogue, key, &SeriesInfo::key) > 0)
            targets << key.target;
    }
    return targets;
}

QString lineName(const QString &target)
{
    const Activity *activity =
        target.startsWith(figures::OfActivity) ? activityNamed(target.section(u':', 1)) : nullptr;
    return activity ? activityTitle(*activity, words::wording()) : Wording::plain(target, 60);
}

namespace {

constexpr std::array<QLatin1StringView, 5> ByteUnits{"B"_L1, "KiB"_L1, "MiB"_L1, "GiB"_L1, "TiB"_L1};

/// The index of the unit for displaying a value.
std::size_t bytePower(double value)
{
    std::size_t power = 0;
    for (double rest = std::abs(value); rest >= 1024 && power + 1 < ByteUnits.size(); rest /= 1024)
        ++power;
    return power;
}

} // namespace

QString figure(TrendUnit unit, double value)
{
    const QLocale locale;
    switch (unit) {
    case TrendUnit::LatencyMs:
        if (value < 0)
            return u'−' + words::latency(-value);
        return value > 0 ? words::latency(value) : Trends::tr("%1 ms").arg(locale.toString(0));
    case TrendUnit::Bytes: {
        const std::size_t power = bytePower(value);
        value /= std::pow(1024, power);
        const bool isWhole = power == 0 || std::abs(value) >= 100 || std::abs(value - std::round(value)) < 0.005;
        return locale.toString(value, 'f', isWhole ? 0 : 1) + u' ' + ByteUnits[power];
    }
    case TrendUnit::Seconds:
        return Trends::tr("%1 s").arg(locale.toString(value, 'f', std::abs(value) < 10 ? 2 : 0));
    case TrendUnit::Percent:
        return value < 1 ? Trends::tr("%1 %").arg(figure(TrendUnit::Count, value)) // an axis may need hundredths
                         : Phrases(words::wording().language(), nullptr).percent(value / 100);
    case TrendUnit::Count:
    case TrendUnit::Score:
    case TrendUnit::Rate:
        break;
    }
    const bool isWhole = std::abs(value) >= 100 || std::abs(value - std::round(value)) < 0.005;
    return locale.toString(value, 'f', isWhole ? 0 : std::abs(value) < 1 ? 2 : 1);
}

QString valueTickText(TrendUnit unit, double tick, double highest)
{
    const std::size_t power = bytePower(highest);
    if (unit != TrendUnit::Bytes || power == 0)
        return figure(unit, tick);
    const double value = tick / std::pow(1024, power);
    const auto isExact = [value](double parts) { return std::abs(value * parts - std::round(value * parts)) < 0.001; };
    return QLocale().toString(value, 'f', isExact(1) ? 0 : isExact(10) ? 1 : 2) + u' ' + ByteUnits[power];
}

std::vector<double> valueTicks(TrendUnit unit, double low, double high, int most)
{
    if (!(high > low))
        high = low + 1;
    double scale = 1;
    if (unit == TrendUnit::Bytes) {
        while (high / scale >= 1024 && scale < 1e12)
            scale *= 1024;
    }
    double step = niceStep((high - low) / scale / std::max(1, most - 1)) * scale;
    if (unit == TrendUnit::Count)
        step = std::max(1.0, step);
    std::vector<double> ticks;
    const auto label = [&](double tick) { return valueTickText(unit, tick, ticks.back()); };
    // Labels are rounded, so steps that are too fine would repeat them.
    for (int attempt = 0; attempt < 12; ++attempt, step = niceStep(1.5 * step / scale) * scale) {
        ticks = {std::floor(low / step) * step};
        while (ticks.back() < high && ticks.size() < 64)
            ticks.push_back(ticks.back() + step);
        if (std::ranges::adjacent_find(ticks, {}, label) == ticks.end())
            break;
    }
    return ticks;
}

std::vector<qint64> timeTicks(qint64 from, qint64 to, int most)
{
    std::vector<qint64> ticks;
    if (to <= from)
        return ticks;
    const qint64 step = timeStep(to - from, most);
    // Uses local time, so that days start at local midnight. Steps by calendar day, because some days have 23 or 25
    // hours.
    QDateTime at = QDateTime::fromMSecsSinceEpoch(from);
    if (step >= Day) {
        at = at.date().startOfDay();
        const qint64 days = step / Day;
        at = at.date().addDays(-(at.date().toJulianDay() % days)).startOfDay();
        for (; at.toMSecsSinceEpoch() <= to; at = at.date().addDays(days).startOfDay()) {
            if (at.toMSecsSinceEpoch() >= from)
                ticks.push_back(at.toMSecsSinceEpoch());
        }
        return ticks;
    }
    const qint64 offset = qint64{at.offsetFromUtc()} * Second;
    const qint64 local = from + offset;
    for (qint64 tick = (local + step - 1) / step * step - offset; tick <= to; tick += step)
        ticks.push_back(tick);
    return ticks;
}

QString tickText(qint64 at, qint64 from, qint64 to)
{
    const QDateTime time = QDateTime::fromMSecsSinceEpoch(at);
    const qint64 span = to - from;
    if (span > 200 * Day)
        return QLocale().toString(time.date(), Trends::tr("MMM yyyy"));
    const bool isMidnight = time.time() == QTime(0, 0);
    if (span > 3 * Day || isMidnight)
        return QLocale().toString(time.date(), Trends::tr("d MMM"));
    return time.time().toString(span < 5 * Minute || time.time().second() != 0 ? u"HH:mm:ss"_s : u"HH:mm"_s);
}

QString momentText(qint64 at)
{
    return words::moment(QDateTime::fromMSecsSinceEpoch(at), {});
}

QString eventText(const HistoryEvent &event)
{
    const QString target = event.target.isEmpty()       ? Trends::tr("The cluster")
                           : event.target == u"proxy"_s ? Trends::tr("The proxy")
                                                        : Wording::plain(event.target, 120);
    switch (event.kind) {
    case HistoryEvent::Kind::Restart:
    case HistoryEvent::Kind::VersionChange:
    case HistoryEvent::Kind::ConfigChange:
    case HistoryEvent::Kind::PluginChange:
    case HistoryEvent::Kind::GuidedStep:
    case HistoryEvent::Kind::PodReplaced:
    case HistoryEvent::Kind::Failover:
        return changeText(event, target, words::wording());
    case HistoryEvent::Kind::IncidentOpened:
        return Trends::tr("%1: %2 (began)").arg(target, incidentReason(event, words::wording()));
    case HistoryEvent::Kind::IncidentClosed:
        return Trends::tr("%1: %2 (over)").arg(target, incidentReason(event, words::wording()));
    case HistoryEvent::Kind::WatchStarted:
        return Trends::tr("Rollcall started watching");
    case HistoryEvent::Kind::ClockSetBack:
        return Trends::tr("The clock of this computer was set back by %1")
            .arg(words::age(std::chrono::seconds(event.facts.value("seconds"_L1).toInteger())));
    }
    return {};
}

} // namespace rollcall::trends
