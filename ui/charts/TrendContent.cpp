// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/charts/TrendContent.h"

#include "health/wording/Wording.h"
#include "ui/models/TrendsModel.h"

#include <algorithm>

namespace rollcall {

ChartContent trendContent(const TrendsModel &model, const TrendChart &chart, const Colours &colours)
{
    ChartContent content;
    content.title = chart.title;
    content.unit = chart.unit;
    content.from = model.range().from;
    content.to = std::max(model.range().to, content.from + 1);
    content.events = model.events();
    const QStringList &targets = model.targets();
    for (qsizetype target = 0; target < targets.size(); ++target) {
        const SeriesLine *line = model.isVisible(targets[target]) ? model.line(chart, targets[target]) : nullptr;
        if (line == nullptr || line->points.empty())
            continue;
        const int place = static_cast<int>(target);
        content.lines.push_back({Wording::plain(targets[target], 60), colours.chartLine(place),
                                 place >= Colours::LineColours, line->points});
    }
    return content;
}

std::vector<ChartReading> trendReadings(const TrendsModel &model, const TrendChart &chart, std::optional<qint64> at)
{
    std::vector<ChartReading> readings;
    std::size_t line = 0;
    for (const QString &target : at ? model.targets() : QStringList()) {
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
    for (const TrendForecast &each : forecasts)
        content.forecasts.push_back({colours.chartLine(each.target), model.range().to, each.value,
                                     each.value + each.perMinute * static_cast<double>(ahead) / Minute});
    return content;
}

} // namespace rollcall
