// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "history/samples/SampleReader.h"
#include "history/samples/SampleLines.h"

#include <QJsonDocument>
#include <QSqlQuery>
#include <QVariant>
#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr const char *SelectChunks =
    "SELECT body FROM chunk WHERE series = ? AND tier = ? AND period > ? AND period <= ? ORDER BY period";

} // namespace

std::vector<RawSample> SampleReader::rawOf(qint64 series, qint64 from, qint64 to)
{
    std::vector<RawSample> all;
    std::unique_ptr<QSqlQuery> rows;
    if (!m_tables.run(SelectChunks, {series, static_cast<int>(Tier::Raw), from - periodOf(Tier::Raw), to}, &rows))
        return all;
    while (m_tables.next(*rows)) {
        // A damaged chunk becomes a gap; the rest of the file is still shown.
        const auto samples = samplecodec::decodeRaw(rows->value(0).toByteArray());
        if (!samples) {
            m_tables.noteDamage();
            continue;
        }
        for (const RawSample &sample : samples.value()) {
            if (sample.at >= from && sample.at <= to)
                all.push_back(sample);
        }
    }
    return all;
}

template <class Take>
void SampleReader::eachChunk(Tier tier, qint64 series, qint64 from, qint64 to, Take take)
{
    std::unique_ptr<QSqlQuery> rows;
    if (!m_tables.run(SelectChunks, {series, static_cast<int>(tier), from - periodOf(tier), to}, &rows))
        return;
    while (m_tables.next(*rows)) {
        if (m_spans.read(rows->value(0).toByteArray()).ok())
            take(m_spans);
        else
            m_tables.noteDamage();
    }
}

std::vector<SeriesPoint> SampleReader::spansOf(Tier tier, qint64 series, qint64 from, qint64 to)
{
    std::vector<SeriesPoint> all;
    eachChunk(tier, series, from, to, [&](const samplecodec::Spans &spans) {
        for (std::size_t i = 0; i < spans.size(); ++i) {
            if (spans.at[i] >= from && spans.at[i] <= to)
                all.push_back(spans.point(i));
        }
    });
    return all;
}

std::optional<qint64> SampleReader::firstPeriod(Tier tier, qint64 series)
{
    return m_tables.number("SELECT min(period) FROM chunk WHERE series = ? AND tier = ?",
                           {series, static_cast<int>(tier)});
}

std::vector<HistoryEvent> SampleReader::eventsOf(qint64 from, qint64 to)
{
    std::vector<HistoryEvent> events;
    std::unique_ptr<QSqlQuery> rows;
    if (!m_tables.run("SELECT at, kind, target, facts FROM event WHERE at >= ? AND at <= ? ORDER BY at, id",
                      {from, std::min(to, std::numeric_limits<qint64>::max() - 1)}, &rows))
        return events;
    while (m_tables.next(*rows)) {
        const int kind = rows->value(1).toInt();
        if (kind < 0 || kind > static_cast<int>(HistoryEvent::Kind::PluginChange))
            continue;
        events.push_back({.at = rows->value(0).toLongLong(),
                          .kind = static_cast<HistoryEvent::Kind>(kind),
                          .target = rows->value(2).toString(),
                          .facts = QJsonDocument::fromJson(rows->value(3).toString().toUtf8()).object()});
        HistoryEvent &event = events.back();
        event.notBefore = std::max<qint64>(0, std::min(event.facts.take(u"notBefore").toInteger(), event.at));
    }
    return events;
}

std::map<QString, std::vector<qint64>> SampleReader::restartsIn(std::span<const HistoryEvent> events)
{
    std::map<QString, std::vector<qint64>> restarts;
    for (const HistoryEvent &event : events) {
        if (event.kind == HistoryEvent::Kind::Restart)
            restarts[event.target].push_back(event.at);
    }
    return restarts;
}

SeriesAnswer SampleReader::read(const SeriesQuery &query, std::span<const Sample> waiting,
                                std::span<const HistoryEvent> events)
{
    // If another copy of the program is writing, the newest data is only in the file.
    if (!m_tables.database().canWrite())
        m_tables.load();
    SeriesAnswer answer;
    answer.events = eventsOf(query.from, query.to);
    std::ranges::copy_if(events, std::back_inserter(answer.events), [&query](const HistoryEvent &event) {
        return event.at >= query.from && event.at <= query.to;
    });
    std::ranges::stable_sort(answer.events, {}, &HistoryEvent::at);
    const auto restarts = restartsIn(answer.events);
    for (const SeriesKey &key : query.keys)
        answer.lines.push_back(lineOf(key, query, waiting, restarts));
    return answer;
}

SeriesLine SampleReader::lineOf(const SeriesKey &key, const SeriesQuery &query, std::span<const Sample> waiting,
                                const std::map<QString, std::vector<qint64>> &restarts)
{
    SeriesLine line{.key = key, .tier = Tier::Raw, .points = {}};
    const qint64 from = query.from;
    const qint64 to = query.to;
    std::vector<RawSample> raw;
    qint64 coveredUntil = from; // the end of the last span that was taken
    const QString target = m_tables.presentName(key.target);
    const auto id = m_tables.ids().find({target, key.metric});
    if (id != m_tables.ids().end()) {
        const qint64 series = id->second;
        const Tier wanted = tierFor(from, to, query.columns);
        const qint64 rolled = m_tables.targets()[target].rolledUntil;
        // The start of each tier's range. Data that is not rolled up yet is read raw.
        const auto rawBegin = firstPeriod(Tier::Raw, series);
        const auto minuteBegin = firstPeriod(Tier::Minute, series);
        qint64 rawFrom = wanted == Tier::Raw ? rawBegin.value_or(rolled) : rolled;
        rawFrom = std::min(rawFrom, rolled == 0 ? rawFrom : rolled);
        const qint64 minuteFrom = wanted == Tier::Hour ? rawFrom : std::min(minuteBegin.value_or(rawFrom), rawFrom);

        const auto take = [&](Tier tier, qint64 begin, qint64 end) {
            begin = std::max(begin, beginOf(from, lengthOf(tier)));
            end = std::min(end, to + 1);
            if (begin >= end)
                return;
            std::vector<SeriesPoint> points;
            if (query.columns > 0 && (end - begin) / lengthOf(tier) > query.columns) {
                ColumnFold fold(from, to, query.columns);
                eachChunk(tier, series, begin, end - 1, [&](const samplecodec::Spans &spans) {
                    fold.add(spans, begin, end);
                    if (const auto after = std::ranges::lower_bound(spans.at, end); after != spans.at.begin())
                        coveredUntil = std::max(coveredUntil, *std::prev(after) + lengthOf(tier));
                });
                points = fold.take();
            } else {
                points = spansOf(tier, series, begin, end - 1);
                if (!points.empty())
                    coveredUntil = std::max(coveredUntil, points.back().at + lengthOf(tier));
            }
            if (!points.empty())
                line.tier = std::max(line.tier, tier);
            line.points.insert(line.points.end(), points.begin(), points.end());
        };
        take(Tier::Hour, std::numeric_limits<qint64>::min(), minuteFrom);
        take(Tier::Minute, minuteFrom, rawFrom);
        // Not from `rawFrom`: after the clock was ahead, that lies in the future and would hide today's samples.
        if (coveredUntil <= to)
            raw = rawOf(series, coveredUntil, to);
        // The tail may still hold samples of a day that is rolled up.
        for (const RawSample &sample : m_tables.series()[series].tail) {
            if (sample.at >= coveredUntil && sample.at <= to)
                raw.push_back(sample);
        }
    }
    for (const Sample &sample : waiting) {
        if (sample.at >= from && sample.at <= to && sample.key == key)
            raw.push_back({sample.at, sample.value});
    }
    // Samples that are being folded may be in both a chunk and the tail.
    putInOrder(raw);
    const std::size_t begin = line.points.size();
    const auto points = pointsOf(raw);
    line.points.insert(line.points.end(), points.begin(), points.end());
    const auto own = restarts.find(target);
    markBreaks(line.points, begin, begin == 0 ? 0 : coveredUntil - line.points[begin - 1].at,
               own == restarts.end() ? std::span<const qint64>() : std::span(own->second),
               key.metric.endsWith(u"_total"_s));
    const auto newest = query.keepsNewest && !raw.empty() ? std::optional(line.points.back()) : std::nullopt;
    if (newest)
        line.points.pop_back();
    line.points = inColumns(std::move(line.points), from, to, query.columns);
    if (newest)
        line.points.push_back(*newest);
    return line;
}

std::vector<SeriesInfo> SampleReader::catalogue()
{
    if (!m_tables.database().canWrite())
        m_tables.load();
    std::vector<SeriesInfo> all;
    for (const auto &[key, id] : m_tables.ids()) {
        SeriesInfo info{.key = key};
        const auto &tail = m_tables.series()[id].tail;
        info.first = tail.empty() ? std::numeric_limits<qint64>::max() : tail.front().at;
        info.last = tail.empty() ? std::numeric_limits<qint64>::min() : tail.back().at;
        const auto widen = [&info](qint64 first, qint64 last) {
            info.first = std::min(info.first, first);
            info.last = std::max(info.last, last);
        };
        for (const Tier tier : {Tier::Raw, Tier::Minute, Tier::Hour}) {
            const auto period = firstPeriod(tier, id);
            if (!period)
                continue;
            // One chunk gives the start. The end comes from the tail, or from the last raw chunk.
            if (tier == Tier::Raw) {
                const auto samples = rawOf(id, *period, *period + HourMs - 1);
                if (!samples.empty())
                    widen(samples.front().at, samples.back().at);
                std::unique_ptr<QSqlQuery> row;
                if (tail.empty() &&
                    m_tables.run("SELECT max(period) FROM chunk WHERE series = ? AND tier = 0", {id}, &row) &&
                    row->next()) {
                    const qint64 hour = row->value(0).toLongLong();
                    if (const auto last = rawOf(id, hour, hour + HourMs - 1); !last.empty())
                        widen(last.front().at, last.back().at);
                }
            } else if (*period < info.first || info.last < info.first) {
                const qint64 length = periodOf(tier);
                const auto points = spansOf(tier, id, *period, *period + length - 1);
                if (!points.empty())
                    widen(points.front().at, points.back().at);
            }
        }
        if (info.first <= info.last)
            all.push_back(info);
    }
    return all;
}

} // namespace rollcall
