// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/charts/TrendContent.h"

#include "ui/models/trends/TrendsModel.h"
#include "ui/theme/MixedColour.h"

#include <algorithm>

namespace rollcall {

namespace {

/// The mean of the last few points, so that one slow answer makes no outlier.
double recentLevelOf(const ChartLine &line)
{
    const std::size_t count = std::min<std::size_t>(5, line.points.size());
    double sum = 0;
    for (std::size_t i = line.points.size() - count; i < line.points.size(); ++i)
        sum += std::abs(line.points[i].mean);
    return sum / static_cast<double>(count);
}

/// Keeps a few outliers: first those that are marked already, then those at more than twice the median.
void chooseOutliers(std::vector<ChartLine> &lines)
{
    constexpr std::size_t Most = 5;
    std::vector<std::pair<double, ChartLine *>> ranked;
    ranked.reserve(lines.size());
    for (ChartLine &line : lines)
        ranked.emplace_back(recentLevelOf(line), &line);
    std::ranges::stable_sort(ranked, std::greater(), [](const auto &each) { return each.first; });
    const double median = ranked.empty() ? 0 : ranked[ranked.size() / 2].first;
    std::stable_partition(ranked.begin(), ranked.end(), [](const auto &each) { return each.second->isOutlier; });
    for (std::size_t i = 0; i < ranked.size(); ++i)
        ranked[i].second->isOutlier = i < Most && (ranked[i].second->isOutlier || ranked[i].first > 2 * median);
}

} // namespace

ChartContent trendContent(const TrendsModel &model, const TrendChart &chart, const Colours &colours,
                          const QStringList &blamed)
{
    ChartContent content;
    content.title = chart.title;
    content.unit = chart.unit;
    content.from = model.range().from;
    content.to = std::max(model.range().to, content.from + 1);
    content.events = model.events();
    content.incidents = model.incidents();
    const QStringList &targets = model.targetsOf(chart);
    const QStringList sick = blamed + model.sickTargets();
    std::vector<int> places;
    for (int place = 0; place < targets.size(); ++place) {
        const QString &target = targets[place];
        const QString name = trends::lineName(target);
        if (name.size() > content.longestName.size())
            content.longestName = name;
        const SeriesLine *line = model.isVisible(target) ? model.line(chart, target) : nullptr;
        if (line == nullptr || line->points.empty())
            continue;
        places.push_back(place);
        content.lines.push_back({name, {}, false, line->points, sick.contains(target)});
    }
    chooseOutliers(content.lines);
    const QColor grey =
        mixed(colours.card, colours.secondary, colours.kind == Colours::Kind::HighContrast ? 0.7 : 0.45);
    for (std::size_t i = 0; i < places.size(); ++i) {
        ChartLine &line = content.lines[i];
        line.isMuted = !chart.isOfUsers && !line.isOutlier && std::ssize(places) > Colours::LineColours;
        line.isDashed = !line.isMuted && !line.isOutlier && places[i] >= Colours::LineColours;
        line.colour = line.isMuted ? grey : colours.chartLine(places[i]);
    }
    return content;
}

void startWithData(ChartContent &content, qint64 end)
{
    qint64 first = end - 60'000;
    for (const ChartLine &line : content.lines)
        first = std::min(first, line.points.front().at);
    if (first - content.from > (end - content.from) / 20 && content.forecasts.empty()) {
        content.from = first;
        content.to = end;
    }
}

std::vector<ChartReading> trendReadings(const TrendsModel &model, const TrendChart &chart, std::optional<qint64> at)
{
    std::vector<ChartReading> readings;
    std::size_t line = 0;
    for (const QString &target : at ? model.targetsOf(chart) : QStringList()) {
        const SeriesLine *known = model.isVisible(target) ? model.line(chart, target) : nullptr;
        if (known == nullptr || known->points.empty())
            continue;
        if (const auto point = model.pointAt(chart, target, *at))
            readings.push_back({line, *point});
        ++line;
    }
    return readings;
}

ChartContent trendOutlook(const TrendsModel &model, const TrendChart &chart, const Colours &colours)
{
    constexpr qint64 Minute = 60'000;
    ChartContent content = trendContent(model, chart, colours);
    const std::vector<TrendForecast> forecasts = model.forecasts();
    const qint64 ahead = forecasts.empty() ? 0 : std::min(model.range().span() / 3, 60 * Minute);
    content.to += ahead;
    if (chart.id != u"goroutines")
        return content;
    content.hasThreshold = true;
    content.threshold = model.threshold();
    for (const TrendForecast &each : forecasts) {
        const auto end = [&](double perMinute) { return each.value + perMinute * static_cast<double>(ahead) / Minute; };
        content.forecasts.push_back({colours.chartLine(each.target), model.range().to, each.value, end(each.perMinute),
                                     end(each.slowest), end(each.fastest)});
    }
    return content;
}

} // namespace rollcall
