// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "report/period/Availability.h"

#include "health/model/Activity.h"
#include "health/wording/Phrases.h"
#include "health/wording/summary/ActivityStates.h"
#include "history/samples/SampleLines.h"
#include "report/Account.h"

#include <algorithm>
#include <cmath>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

qint64 barLengthFor(qint64 period)
{
    for (const qint64 length : {MinuteMs, 10 * MinuteMs, HourMs}) {
        if (period <= 72 * length)
            return length;
    }
    return (period / DayMs / 93 + 1) * DayMs;
}

/// Days follow the calendar, because some have 23 or 25 hours.
std::vector<qint64> barEdges(qint64 from, qint64 to, qint64 length, const QTimeZone &zone)
{
    std::vector<qint64> edges{from};
    while (edges.back() < to) {
        const QDate day = QDateTime::fromMSecsSinceEpoch(edges.back(), zone).date().addDays(length / DayMs);
        const qint64 next =
            length < DayMs ? beginOf(edges.back(), length) + length : day.startOfDay(zone).toMSecsSinceEpoch();
        edges.push_back(std::min(to, next > edges.back() ? next : edges.back() + length));
    }
    return edges;
}

std::optional<UptimeSpan::Level> levelIn(const UptimeSpan &span, const Activity *activity)
{
    if (!activity)
        return span.level;
    if (span.failing.contains(activity->id))
        return span.level == UptimeSpan::Level::Unclear ? span.level : UptimeSpan::Level::Outage;
    if (span.slow.contains(activity->id))
        return UptimeSpan::Level::Degraded;
    return span.seen.contains(activity->id)
               ? std::optional(span.level == UptimeSpan::Level::Unclear && span.basis != UptimeSpan::Basis::Verdicts
                                   ? span.level
                                   : UptimeSpan::Level::Served)
               : std::nullopt;
}

BarStrip::Bar barOf(const UptimeTally &tally, qint64 length, const QString &when, const PeriodStyle &style)
{
    using Mark = BarStrip::Mark;
    const Phrases phrases(style.wording.language(), nullptr);
    BarStrip::Bar bar;
    QStringList clauses;
    for (const auto &[mark, time, text] : std::initializer_list<std::tuple<Mark, qint64, const char *>>{
             {Mark::Outage, tally.outage, QT_TRANSLATE_NOOP("Wording", "failed for {time}")},
             {Mark::Degraded, tally.degraded, QT_TRANSLATE_NOOP("Wording", "degraded for {time}")},
             {Mark::Planned, tally.planned, QT_TRANSLATE_NOOP("Wording", "planned downtime of {time}")},
             {Mark::Unclear, tally.unclear, QT_TRANSLATE_NOOP("Wording", "impact unknown for {time}")},
             {Mark::Good, tally.watched, QT_TRANSLATE_NOOP("Wording", "watched for {time}")}}) {
        if (time == 0)
            continue;
        bar.mark = std::max(bar.mark, mark);
        clauses += phrases.say({text}, {{"time", style.length(time)}});
    }
    bar.isPartial = bar.mark == Mark::Good && tally.watched < length * 9 / 10;
    bar.text =
        when + u" · "_s +
        (clauses.isEmpty() ? phrases.text({QT_TRANSLATE_NOOP("Wording", "not watched")}) : phrases.joined(clauses));
    return bar;
}

} // namespace

QString PeriodStyle::day(qint64 utcMs) const
{
    return locale.toString(QDateTime::fromMSecsSinceEpoch(utcMs, zone).date(),
                           Phrases(wording.language(), nullptr).text({QT_TRANSLATE_NOOP("Wording", "d MMM")}));
}

QString PeriodStyle::time(qint64 utcMs) const
{
    return day(utcMs) + QDateTime::fromMSecsSinceEpoch(utcMs, zone).toString(u" HH:mm");
}

QString PeriodStyle::length(qint64 ms) const
{
    const Phrases phrases(wording.language(), nullptr);
    if (const qint64 minutes = (ms + MinuteMs / 2) / MinuteMs; ms > 2 * HourMs && ms < 3 * DayMs && minutes % 60 != 0)
        return exactLength(60 * minutes, wording);
    return ms <= 0 ? phrases.say({QT_TRANSLATE_NOOP("Wording", "{number} min")}, {{"number", phrases.figure(0)}})
                   : phrases.duration(std::chrono::seconds(std::max<qint64>(1, (ms + 500) / 1000)));
}

void UptimeTally::add(UptimeSpan::Level level, bool isPlanned, qint64 length)
{
    watched += length;
    if (level == UptimeSpan::Level::Served)
        return;
    if (isPlanned)
        planned += length;
    else if (level == UptimeSpan::Level::Unclear)
        unclear += length;
    else
        (level == UptimeSpan::Level::Outage ? outage : degraded) += length;
}

std::optional<double> UptimeTally::share() const
{
    const qint64 known = watched - planned - unclear;
    return known > 0 && !showsOnlyHarm ? std::optional(1 - double(outage) / double(known)) : std::nullopt;
}

QString UptimeTally::percent(const PeriodStyle &style) const
{
    const Phrases phrases(style.wording.language(), nullptr);
    const std::optional<double> part = share();
    if (!part)
        return u"–"_s;
    return phrases.say(
        {QT_TRANSLATE_NOOP("Wording", "{number} %")},
        {{"number", outage == 0 ? phrases.figure(100) : phrases.figure(std::min(99.99, *part * 100), 2)}});
}

Availability::Availability(const std::vector<UptimeSpan> &uptime, qint64 from, qint64 to, const QTimeZone &zone)
    : barLength(barLengthFor(to - from)), edges(barEdges(from, to, barLength, zone)), rows(1)
{
    const std::vector<UptimeSpan> spans = spansWithin(uptime, from, to);
    for (const Activity &activity : allActivities()) {
        if (std::ranges::any_of(spans, [&activity](const UptimeSpan &each) { return each.seen.contains(activity.id); }))
            rows.push_back({&activity});
    }
    for (Row &row : rows) {
        row.bars.resize(edges.size() - 1);
        for (const UptimeSpan &span : spans) {
            const std::optional<UptimeSpan::Level> level = levelIn(span, row.activity);
            if (!level)
                continue;
            row.total.add(*level, span.isPlanned, span.to - span.from);
            if (*level == UptimeSpan::Level::Served && !row.activity)
                good[span.basis] += span.to - span.from;
            for (auto i = std::size_t(std::ranges::upper_bound(edges, span.from) - edges.begin() - 1);
                 edges[i] < span.to; ++i)
                row.bars[i].add(*level, span.isPlanned,
                                std::min(span.to, edges[i + 1]) - std::max(span.from, edges[i]));
        }
        row.total.showsOnlyHarm = row.total.watched == row.total.outage + row.total.planned + row.total.unclear &&
                                  row.total.watched < total().watched;
    }
}

bool Availability::isOfUsers() const
{
    const auto most = std::ranges::max_element(good, {}, [](const auto &each) { return each.second; });
    return most == good.end() || most->first == UptimeSpan::Basis::Verdicts ? rows.size() > 1
                                                                            : most->first == UptimeSpan::Basis::Users;
}

QStringList Availability::caveats(const PeriodStyle &style) const
{
    const Phrases phrases(style.wording.language(), nullptr);
    QStringList lines;
    const auto add = [&](qint64 length, qint64 least, const char *text) {
        if (length >= least)
            lines += phrases.say({text}, {{"time", style.length(length)}});
    };
    const auto timeBy = [this](UptimeSpan::Basis basis) { return good.contains(basis) ? good.at(basis) : 0; };
    add(total().unclear, 1000,
        QT_TRANSLATE_NOOP("Wording",
                          "For {time}, nothing showed whether the service worked. That time counts neither way."));
    add(timeBy(UptimeSpan::Basis::Reachability), isOfUsers() ? 5 * MinuteMs : 1,
        QT_TRANSLATE_NOOP("Wording",
                          "For {time}, the service was only known to be reachable: nothing saw users' requests."));
    add(timeBy(UptimeSpan::Basis::Verdicts), 1000,
        QT_TRANSLATE_NOOP(
            "Wording",
            "Rollcall 0.4.0 recorded {time} as good. It missed some outages, so the figures may be too high."));
    return lines;
}

std::vector<BarStrip> Availability::strips(const PeriodStyle &style) const
{
    QStringList names;
    for (const qint64 edge : edges)
        names += barLength < DayMs ? style.time(edge) : style.day(edge);
    std::vector<BarStrip> all;
    for (const Row &row : rows) {
        BarStrip strip{row.activity ? activityTitle(*row.activity, style.wording)
                                    : Phrases(style.wording.language(), nullptr)
                                          .text({isOfUsers() ? QT_TRANSLATE_NOOP("Wording", "Overall")
                                                             : QT_TRANSLATE_NOOP("Wording", "Reachable")}),
                       row.total.percent(style)};
        for (std::size_t i = 0; i < row.bars.size(); ++i)
            strip.bars.push_back(barOf(row.bars[i], edges[i + 1] - edges[i], names[qsizetype(i)], style));
        all.push_back(std::move(strip));
    }
    return all;
}

} // namespace rollcall
