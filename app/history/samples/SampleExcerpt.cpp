// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "history/samples/SampleExcerpt.h"

#include "history/samples/SampleCodec.h"
#include "history/samples/SampleLines.h"
#include "history/samples/SampleReader.h"
#include "history/samples/SampleTables.h"

#include <QVariant>
#include <algorithm>
#include <cmath>
#include <map>

namespace rollcall {

namespace {

std::vector<SeriesPoint> unpackedLine(const SampleExcerpt::Line &line)
{
    if (line.tier == Tier::Raw) {
        const auto samples = samplecodec::decodeRaw(line.packed);
        return samples ? pointsOf(samples.value()) : std::vector<SeriesPoint>();
    }
    auto spans = samplecodec::decodeSpans(line.packed);
    return spans ? std::move(spans).value() : std::vector<SeriesPoint>();
}

bool isFinitePoint(const SeriesPoint &point)
{
    return std::isfinite(point.minimum) && std::isfinite(point.mean) && std::isfinite(point.maximum);
}

/// From both the chunks and the tail.
std::vector<RawSample> samplesWithin(SampleTables &tables, qint64 series, qint64 from, qint64 to)
{
    std::vector<RawSample> all = SampleReader(tables).rawOf(series, from, to - 1);
    std::ranges::copy_if(tables.series()[series].tail, std::back_inserter(all),
                         [=](const RawSample &each) { return each.at >= from && each.at < to; });
    std::erase_if(all, [](const RawSample &each) { return !std::isfinite(each.value); });
    putInOrder(all);
    return all;
}

class SampleFiller
{
public:
    SampleFiller(SampleTables &tables, const SampleExcerpt &excerpt)
        : m_tables(tables), m_reader(tables), m_excerpt(excerpt), m_restarts(SampleReader::restartsIn(excerpt.events))
    {}

    bool addLine(const SampleExcerpt::Line &line)
    {
        const std::optional<qint64> series = m_tables.seriesOf(line.key);
        return series && (line.tier == Tier::Raw ? addRaw(*series, line.key, unpackedLine(line))
                                                 : addSpans(*series, line.tier, unpackedLine(line)));
    }

    bool addEvents()
    {
        constexpr qint64 Waking = 20'000;
        const std::vector<HistoryEvent> own = m_reader.eventsOf(m_excerpt.from, m_excerpt.to + Waking);
        return std::ranges::all_of(m_excerpt.events, [&](const HistoryEvent &event) {
            const auto twinNear = [&](qint64 at, qint64 distance) -> const HistoryEvent * {
                for (auto it = std::ranges::lower_bound(own, at - distance, {}, &HistoryEvent::at);
                     it != own.end() && it->at <= at + distance; ++it) {
                    if (it->kind == event.kind && it->target == event.target &&
                        it->facts[u"code"] == event.facts[u"code"])
                        return &*it;
                }
                return nullptr;
            };
            if (twinNear(event.at, MinuteMs))
                return true;
            // What this computer noticed on waking had happened earlier. On the hour, the next excerpt begins instead.
            const HistoryEvent *late = m_excerpt.to % HourMs == 0 ? nullptr : twinNear(m_excerpt.to, Waking);
            return (!late || m_tables.removeEvent(*late)) && m_tables.writeEvent(event);
        });
    }

private:
    template <class Point, class Encode>
    bool write(qint64 series, Tier tier, const std::vector<Point> &points, Encode encode)
    {
        for (auto at = points.begin(); at != points.end();) {
            const qint64 period = beginOf(at->at, periodOf(tier));
            const auto end = std::ranges::lower_bound(points, period + periodOf(tier), {}, &Point::at);
            if (!m_tables.writeChunk(tier, series, period, encode(std::span(at, end))))
                return false;
            at = end;
        }
        return true;
    }

    bool addRaw(qint64 series, const SeriesKey &key, const std::vector<SeriesPoint> &given)
    {
        const std::vector<RawSample> own = samplesWithin(m_tables, series, beginOf(given.front().at, HourMs),
                                                         beginOf(given.back().at, HourMs) + HourMs);
        // Older releases kept figures without noting the time as watched.
        const qint64 step = (given.back().at - given.front().at) / std::ssize(given);
        const qint64 near = std::min(step * 3 / 4, 5 * MinuteMs);
        std::vector<RawSample> all = own;
        for (const SeriesPoint &point : given) {
            const auto next = std::ranges::lower_bound(own, point.at - near, {}, &RawSample::at);
            if (next == own.end() || next->at > point.at + near)
                all.push_back({point.at, point.mean});
        }
        if (all.size() == own.size())
            return true;
        putInOrder(all);
        std::vector<SeriesPoint> points = pointsOf(all);
        markBreaks(points, 0, 0, m_restarts[key.target], key.metric.endsWith(u"_total"));
        points.front().isAfterGap = points.front().at - m_excerpt.from > std::max(3 * step, MinuteMs);
        return write(series, Tier::Raw, all, samplecodec::encodeRaw) &&
               addSpans(series, Tier::Minute, rolledUp(points, MinuteMs));
    }

    /// Of two spans for the same time, the one with more samples stays.
    bool addSpans(qint64 series, Tier tier, std::vector<SeriesPoint> all)
    {
        const qint64 period = periodOf(tier);
        const qint64 next = all.back().at + lengthOf(tier);
        for (SeriesPoint own :
             m_reader.spansOf(tier, series, beginOf(all.front().at, period), beginOf(next, period) + period - 1)) {
            own.isAfterGap &= own.at != next;
            all.push_back(own);
        }
        std::ranges::stable_sort(all, {},
                                 [](const SeriesPoint &each) { return std::pair(each.at, -qint64(each.count)); });
        const auto isSameTime = [](const SeriesPoint &a, const SeriesPoint &b) { return a.at == b.at; };
        all.erase(std::unique(all.begin(), all.end(), isSameTime), all.end());
        return write(series, tier, all, samplecodec::encodeSpans) &&
               (tier == Tier::Hour || addSpans(series, Tier::Hour, rolledUp(all, HourMs)));
    }

    SampleTables &m_tables;
    SampleReader m_reader;
    const SampleExcerpt &m_excerpt;
    std::map<QString, std::vector<qint64>> m_restarts;
};

} // namespace

bool SampleExcerpt::isSound() const
{
    qint64 pointsLeft = 50'000'000;
    return std::ranges::all_of(lines, [&](const Line &line) {
        const auto isPlausible = [&](const SeriesPoint &point) {
            return point.at >= from && point.at < to && point.count <= 1'000'000 && isFinitePoint(point) &&
                   (line.tier == Tier::Raw || point.at % lengthOf(line.tier) == 0);
        };
        const std::vector<SeriesPoint> points = unpackedLine(line);
        pointsLeft -= std::max<qint64>(std::ssize(points), 500); // also limits the number of series
        return pointsLeft >= 0 && !points.empty() && line.key.metric.size() + line.key.target.size() <= 2000 &&
               std::ranges::all_of(points, isPlausible) && std::ranges::is_sorted(points, {}, &SeriesPoint::at);
    });
}

SampleExcerpt sampleExcerptOf(SampleTables &tables, qint64 from, qint64 to)
{
    SampleReader reader(tables);
    SampleExcerpt excerpt{.from = from, .to = to, .events = reader.eventsOf(from, to - 1)};
    std::erase_if(excerpt.events, [](const HistoryEvent &event) { // these are about this computer
        return event.kind == HistoryEvent::Kind::WatchStarted || event.kind == HistoryEvent::Kind::ClockSetBack;
    });
    for (const auto &[key, series] : tables.ids()) {
        qint64 end = to;
        if (const auto raw = samplesWithin(tables, series, from, to); !raw.empty()) {
            excerpt.lines.push_back({key, Tier::Raw, samplecodec::encodeRaw(raw)});
            end = raw.front().at;
        }
        for (const Tier tier : {Tier::Minute, Tier::Hour}) {
            auto spans = reader.spansOf(tier, series, from, end - lengthOf(tier));
            std::erase_if(spans, std::not_fn(isFinitePoint));
            if (spans.empty())
                continue;
            excerpt.lines.push_back({key, tier, samplecodec::encodeSpans(spans)});
            end = spans.front().at;
        }
    }
    return excerpt;
}

bool fillSamples(SampleTables &tables, const SampleExcerpt &excerpt, qint64 now)
{
    if (!tables.begin())
        return false;
    SampleFiller filler(tables, excerpt);
    bool isGood = filler.addEvents();
    std::map<QString, qint64> rolled; // readers use the coarser tiers only up to there
    for (const SampleExcerpt::Line &line : excerpt.lines) {
        isGood = isGood && filler.addLine(line);
        const SampleTables::Target &target = tables.targets()[line.key.target];
        rolled[line.key.target] =
            std::max(target.rolledUntil, beginOf(target.oldest == 0 ? now : target.oldest, DayMs));
    }
    for (const auto &[name, until] : rolled)
        isGood = isGood && tables.run("INSERT OR REPLACE INTO rolled(target, until) VALUES (?, ?)", {name, until});
    if (!tables.finish(isGood))
        return false;
    for (const auto &[name, until] : rolled) {
        tables.targets()[name].rolledUntil = until;
        tables.targets()[name].forgets = true;
    }
    tables.addCommits(int(excerpt.lines.size()));
    return true;
}

} // namespace rollcall
