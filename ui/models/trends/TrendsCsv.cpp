// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/models/trends/TrendsCsv.h"
#include "base/Spreadsheet.h"
#include "base/Utc.h"
#include "history/samples/ObservationSamples.h"
#include "ui/models/trends/TrendsModel.h"

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

QLatin1StringView unitName(TrendUnit unit)
{
    switch (unit) {
    case TrendUnit::Count:
        return "count"_L1;
    case TrendUnit::LatencyMs:
        return "ms"_L1;
    case TrendUnit::Bytes:
        return "bytes"_L1;
    case TrendUnit::Seconds:
        return "s"_L1;
    case TrendUnit::Percent:
        return "percent"_L1;
    case TrendUnit::Rate:
        return "per_second"_L1;
    case TrendUnit::Score:
        return "score"_L1;
    }
    return {};
}

QString csvRowOf(const TrendChart &chart, const SeriesKey &key, const SeriesPoint &point)
{
    const auto number = [](double value) { return QString::number(value, 'g', 12); };
    return QStringList{QDateTime::fromMSecsSinceEpoch(point.at, Utc).toString(Qt::ISODateWithMs),
                       spreadsheetCell(key.target),
                       spreadsheetCell(figures::isCounter(key.metric) ? chart.id : key.metric),
                       unitName(chart.unit),
                       number(point.minimum),
                       number(point.mean),
                       number(point.maximum),
                       QString::number(point.count),
                       point.isAfterGap ? u"1"_s : u"0"_s,
                       point.isAfterRestart ? u"1"_s : u"0"_s,
                       point.isForeign ? u"prometheus"_s : u"rollcall"_s}
        .join(u',');
}

} // namespace

QString trendsCsv(const TrendsModel &model)
{
    QString text = u"time,node,metric,unit,minimum,mean,maximum,samples,after_gap,after_restart,source\n"_s;
    for (const TrendChart &chart : model.charts()) {
        for (const QString &target : model.targets()) {
            const SeriesLine *line = chart.isShown && model.isVisible(target) ? model.line(chart, target) : nullptr;
            if (line == nullptr)
                continue;
            for (const SeriesPoint &point : line->points) {
                if (point.at >= model.range().from && point.at <= model.range().to)
                    text += csvRowOf(chart, line->key, point) + u'\n';
            }
        }
    }
    return text;
}

} // namespace rollcall
