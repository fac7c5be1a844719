// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "report/period/PeriodSummary.h"

#include "health/wording/Phrases.h"
#include "history/samples/ObservationSamples.h"
#include "history/samples/SampleLines.h"
#include "report/period/PeakLoad.h"

#include <algorithm>

namespace rollcall {

namespace {

/// The highest rate within each bar.
std::vector<LineChart::Point> busiestRates(const PeriodInput &period, const Availability &availability)
{
    const auto rates = clusterRates(period.load, figures::UsersRequests, std::min(HourMs, availability.barLength));
    const std::vector<qint64> &edges = availability.edges;
    std::vector<LineChart::Point> points;
    bool isAfterGap = false;
    // The first bar is cut, and may lack its busy hours.
    for (std::size_t i = 2; i < edges.size(); ++i) {
        const auto end = rates.lower_bound(edges[i]);
        const auto peak = std::ranges::max_element(rates.lower_bound(edges[i - 1]), end, {},
                                                   [](const auto &each) { return each.second; });
        if (peak != end)
            points.push_back({peak->first, peak->second, isAfterGap});
        isAfterGap = peak == end;
    }
    return points;
}

QStringList periodCaveats(const PeriodInput &period, const Availability &availability, const PeriodStyle &style)
{
    const Phrases phrases(style.wording.language(), nullptr);
    if (availability.total().watched == 0)
        return {phrases.text({QT_TRANSLATE_NOOP("Wording", "No availability was recorded in this period.")})};
    QStringList lines;
    if (const qint64 first = std::ranges::min_element(period.uptime, {}, &UptimeSpan::from)->from;
        first > period.from + MinuteMs)
        lines += phrases.say({QT_TRANSLATE_NOOP("Wording", "The record of availability begins on {time}.")},
                             {{"time", style.time(first)}});
    lines += availability.caveats(style);
    constexpr std::size_t Most = 5;
    auto gaps = notableGaps(period);
    const std::size_t count = gaps.size();
    std::ranges::stable_sort(gaps, {}, [](const auto &gap) { return gap.first - gap.second; });
    gaps.resize(std::min(count, Most));
    std::ranges::sort(gaps);
    for (const auto &gap : gaps)
        lines += phrases.sentence({gapText(gap, style)});
    if (count > Most)
        lines += phrases.say({QT_TRANSLATE_NOOP("Wording", "These are the longest of {count} gaps.")},
                             {{"count", phrases.figure(double(count))}});
    return lines;
}

QString maintenanceLine(const MaintenanceWindow &window, qint64 end, const PeriodStyle &style)
{
    const Phrases phrases(style.wording.language(), nullptr);
    const qint64 to = window.to.toMSecsSinceEpoch();
    QStringList parts{
        phrases.say({to > end ? QT_TRANSLATE_NOOP("Wording", "Maintenance since {first}, running until {last}")
                              : QT_TRANSLATE_NOOP("Wording", "Maintenance from {first} to {last}")},
                    {{"first", style.time(window.from.toMSecsSinceEpoch())}, {"last", style.time(to)}})};
    if (window.repeat != MaintenanceWindow::Repeat::Once)
        parts += phrases.text({window.repeat == MaintenanceWindow::Repeat::Daily
                                   ? QT_TRANSLATE_NOOP("Wording", "repeats daily")
                                   : QT_TRANSLATE_NOOP("Wording", "repeats weekly")});
    for (const QString &text : {window.targets.join(u", "), window.reason, window.by}) {
        if (!text.isEmpty())
            parts += Wording::plain(text, 400);
    }
    return parts.join(u" · ");
}

} // namespace

PeriodSummary::PeriodSummary(const PeriodInput &period, const PeriodStyle &style)
    : availability(period.uptime, period.from, period.to, style.zone),
      caveats(periodCaveats(period, availability, style))
{
    const Phrases phrases(style.wording.language(), nullptr);
    if (!period.damage.isEmpty())
        caveats.prepend(phrases.text({QT_TRANSLATE_NOOP(
            "Wording", "Some of the stored data cannot be read, so this summary may be incomplete.")}));
    for (const MaintenanceWindow &window : period.maintenance)
        maintenance += maintenanceLine(window, period.to, style);
    const auto end = [&](qint64 at) {
        if (availability.barLength > DayMs)
            return QDateTime::fromMSecsSinceEpoch(at, style.zone).date().toString(Qt::ISODate);
        return availability.barLength == DayMs ? style.day(at) : style.time(at);
    };
    title = phrases.say({QT_TRANSLATE_NOOP("Wording", "{first} to {last}")},
                        {{"first", end(period.from)}, {"last", end(period.to)}});
    const UptimeTally &total = availability.total();
    if (total.watched > 0)
        figures = {
            {phrases.text({availability.isOfUsers() ? QT_TRANSLATE_NOOP("Wording", "Available, of the time watched")
                                                    : QT_TRANSLATE_NOOP("Wording", "Reachable, of the time watched")}),
             {total.percent(style)}},
            {phrases.text({QT_TRANSLATE_NOOP("Wording", "Outage")}), {style.length(total.outage)}},
            {phrases.text({QT_TRANSLATE_NOOP("Wording", "Degraded")}), {style.length(total.degraded)}},
            {phrases.text({QT_TRANSLATE_NOOP("Wording", "Watched")}), {style.length(total.watched)}}};
    figures.push_back(
        {phrases.text({QT_TRANSLATE_NOOP("Wording", "Not watched")}), {style.length(availability.unwatched())}});
    if (total.unclear >= 1000)
        figures.push_back({phrases.text({QT_TRANSLATE_NOOP("Wording", "Unknown")}), {style.length(total.unclear)}});
    if (total.planned > 0)
        figures.push_back(
            {phrases.text({QT_TRANSLATE_NOOP("Wording", "Planned downtime")}), {style.length(total.planned)}});
    load.title = phrases.text(
        {availability.barLength == DayMs  ? QT_TRANSLATE_NOOP("Wording", "Requests a second, busiest hour of each day")
         : availability.barLength > DayMs ? QT_TRANSLATE_NOOP("Wording", "Requests a second at the busiest times")
                                          : QT_TRANSLATE_NOOP("Wording", "Requests a second")});
    load.from = period.from;
    load.to = period.to;
    load.lines = {{phrases.text({QT_TRANSLATE_NOOP("Wording", "All nodes")}), busiestRates(period, availability)}};
}

std::vector<ChangeLine> latestChanges(const PeriodInput &period, const Wording &wording)
{
    constexpr std::size_t MostGrouped = 200;
    std::vector<HistoryEvent> events;
    for (auto event = period.load.events.rbegin(); event != period.load.events.rend() && events.size() < MostGrouped;
         ++event) {
        const auto covers = [at = event->at](const AccountRow &row) {
            return row.incident == 0 && row.begin.toMSecsSinceEpoch() <= at && at <= row.end.toMSecsSinceEpoch();
        };
        // 0.2.0 took the version of whichever node answered for that of the proxy.
        if (event->target != u"proxy" && event->at >= period.from && event->at <= period.to &&
            !changeText(*event, QStringLiteral(""), wording).isEmpty() && std::ranges::none_of(period.rows, covers))
            events.push_back(*event);
    }
    std::ranges::reverse(events);
    return changeLines(events, wording);
}

std::vector<std::pair<qint64, qint64>> notableGaps(const PeriodInput &period)
{
    auto gaps = unwatchedWithin(period.uptime, period.from, period.to);
    std::erase_if(
        gaps, [&period](const auto &gap) { return gap.first == period.from || gap.second - gap.first < MinuteMs / 2; });
    std::ranges::reverse(gaps);
    return gaps;
}

QString gapText(const std::pair<qint64, qint64> &gap, const PeriodStyle &style)
{
    const QString last = style.time(gap.second);
    return Phrases(style.wording.language(), nullptr)
        .say({QT_TRANSLATE_NOOP("Wording", "Not watched from {first} to {last} ({time})")},
             {{"first", style.time(gap.first)},
              {"last", style.day(gap.first) == style.day(gap.second) ? last.section(u' ', -1) : last},
              {"time", style.length(gap.second - gap.first)}});
}

} // namespace rollcall
