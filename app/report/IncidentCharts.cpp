// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "report/IncidentCharts.h"
#include "health/model/Entry.h"
#include "history/samples/ObservationSamples.h"

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

struct ReportedFigure
{
    QString title;
    QString unit;
    QStringList metrics;     ///< for each target, the first that it has
    ShownFigures chart = {}; ///< only shown for findings with this chart; none: always
    double divisor = 1;
};

const std::vector<ReportedFigure> &reportedFigures()
{
    constexpr double MiB = 1024.0 * 1024;
    static const std::vector<ReportedFigure> all{
        {u"Failed requests"_s, u"%"_s, {figures::UsersErrors}},
        {u"Latency"_s, u"ms"_s, {figures::Latency}},
        {u"Goroutines or threads"_s, {}, {figures::Goroutines, figures::Threads}},
        {u"Memory"_s,
         u"MiB"_s,
         {u"resident_memory_bytes"_s, u"go_memstats_heap_inuse_bytes"_s, u"jvm_memory_bytes_used"_s},
         Shown::Memory,
         MiB},
        {u"Database connections"_s,
         {},
         {u"db_master_connections"_s, u"go_sql_open_connections"_s, u"db_server_connections"_s},
         Shown::Connections},
        {u"Lag of the slowest replica"_s, u"MiB"_s, {u"db_replica_lag_abs"_s}, Shown::Lag, MiB},
        {u"Message delivery"_s, u"ms"_s, {figures::Delivery}, Shown::Delivery},
        {u"Clock offset"_s, u"s"_s, {figures::ClockOffset}, Shown::Clock, 1000},
    };
    return all;
}

bool isRelevant(const ReportedFigure &figure, const IncidentCase &of)
{
    const auto fits = [&figure](const Incident &incident) {
        return entryOf(incident.code).charts.testAnyFlags(figure.chart);
    };
    return !figure.chart || fits(of.incident) || std::ranges::any_of(of.effects, fits);
}

std::vector<SeriesPoint> shownPoints(const IncidentCase &of, const SeriesKey &key)
{
    const auto line = std::ranges::find(of.series.lines, key, &SeriesLine::key);
    std::vector<SeriesPoint> points;
    if (line != of.series.lines.end())
        std::ranges::copy_if(line->points, std::back_inserter(points),
                             [from = of.shownFrom(), to = of.shownTo()](const SeriesPoint &point) {
                                 return point.at >= from && point.at <= to;
                             });
    return points;
}

/// There is no rate without requests, across a gap, or across a restart.
std::vector<LineChart::Point> failureRates(const std::vector<SeriesPoint> &failed, const std::vector<SeriesPoint> &all)
{
    std::vector<LineChart::Point> rates;
    for (std::size_t i = 1; i < std::min(failed.size(), all.size()); ++i) {
        const double errors = failed[i].maximum - failed[i - 1].maximum;
        const double requests = all[i].maximum - all[i - 1].maximum;
        if (all[i].at == failed[i].at && !all[i].isAfterGap && !all[i].isAfterRestart && requests > 0 && errors >= 0)
            rates.push_back(
                {all[i].at, 100 * std::min(1.0, errors / requests), rates.empty() || rates.back().at != all[i - 1].at});
    }
    return rates;
}

std::vector<LineChart::Point> curveOf(const IncidentCase &of, const ReportedFigure &figure, const QString &target)
{
    if (figure.metrics.contains(figures::UsersErrors))
        return failureRates(shownPoints(of, {target, figures::UsersErrors}),
                            shownPoints(of, {target, figures::UsersRequests}));
    std::vector<LineChart::Point> curve;
    for (qsizetype i = 0; i < figure.metrics.size() && curve.empty(); ++i) {
        for (const SeriesPoint &point : shownPoints(of, {target, figure.metrics[i]}))
            curve.push_back({point.at, point.maximum / figure.divisor, point.isAfterGap || point.isAfterRestart});
    }
    return curve;
}

} // namespace

bool isChartedInReports(const QString &metric)
{
    return metric == figures::UsersRequests ||
           std::ranges::any_of(reportedFigures(),
                               [&metric](const ReportedFigure &each) { return each.metrics.contains(metric); });
}

qint64 usualStepOf(const std::vector<SeriesPoint> &points)
{
    std::vector<qint64> steps;
    for (std::size_t i = 1; i < points.size(); ++i)
        steps.push_back(points[i].at - points[i - 1].at);
    std::ranges::sort(steps);
    return steps.empty() ? 0 : steps[steps.size() / 2];
}

QStringList chartedTargets(const IncidentCase &of)
{
    QStringList targets;
    for (const SeriesLine &line : of.series.lines) {
        if (!line.points.empty())
            targets.append(line.key.target);
    }
    targets.removeDuplicates();
    targets.sort();
    std::stable_partition(targets.begin(), targets.end(),
                          [&of](const QString &name) { return of.incident.targets.contains(name); });
    return targets;
}

std::pair<double, QString> worstFailureRateOf(const IncidentCase &of)
{
    std::pair<double, QString> worst;
    for (const QString &target : chartedTargets(of)) {
        for (const LineChart::Point &point : curveOf(of, reportedFigures().front(), target)) {
            if (point.at > of.begin().toMSecsSinceEpoch() && point.at <= of.end().toMSecsSinceEpoch())
                worst = std::max(worst, {point.value / 100, target});
        }
    }
    return worst;
}

std::vector<LineChart> incidentCharts(const IncidentCase &of)
{
    const QStringList targets = chartedTargets(of).mid(0, LineChart::MostLines);
    const qint64 began = of.begin().toMSecsSinceEpoch();
    const qint64 ended = of.end().toMSecsSinceEpoch();
    qint64 from = began;
    qint64 to = ended;
    std::vector<LineChart> charts;
    for (const ReportedFigure &figure : reportedFigures()) {
        LineChart chart{.title = figure.title, .unit = figure.unit, .markFrom = began, .markTo = ended};
        bool hasData = false;
        for (const QString &target : isRelevant(figure, of) ? targets : QStringList()) {
            chart.lines.push_back({target, curveOf(of, figure, target)});
            if (const auto &points = chart.lines.back().points; !points.empty()) {
                hasData = true;
                from = std::min(from, points.front().at);
                to = std::max(to, points.back().at);
            }
        }
        if (hasData)
            charts.push_back(std::move(chart));
    }
    for (LineChart &chart : charts) {
        chart.from = from;
        chart.to = to;
    }
    return charts;
}

} // namespace rollcall
