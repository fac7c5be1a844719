// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "history/prometheus/BackfilledSeries.h"

namespace rollcall {

using namespace std::chrono_literals;

namespace {
constexpr int StepsOfBlock = 512;
constexpr qint64 ShortestStep = 15'000;
constexpr qint64 LongestScrape = 150'000; ///< Prometheus recommends intervals of at most two minutes
} // namespace

BackfilledSeries::BackfilledSeries(SeriesSource &own, SeriesSource &foreign, const Clock &clock, QObject *parent)
    : SeriesSource(parent), m_own(own), m_foreign(foreign), m_clock(clock)
{
    connect(&own, &SeriesSource::grown, this, &SeriesSource::grown);
    connect(&own, &SeriesSource::backfilled, this, &SeriesSource::backfilled);
    connect(&foreign, &SeriesSource::backfilled, this, &BackfilledSeries::renew);
    renew();
}

void BackfilledSeries::renew()
{
    m_renewing = m_foreign.catalogue([this](std::vector<SeriesInfo> &&all) {
        m_blocks.clear();
        m_foreignKeys.clear();
        for (const SeriesInfo &info : all)
            m_foreignKeys.insert(info.key);
        Q_EMIT backfilled();
    });
}

Job BackfilledSeries::catalogue(std::function<void(std::vector<SeriesInfo> &&)> done)
{
    Job job = Job::start(this);
    const auto reply = job.replyTo(std::move(done));
    reply.await(m_own.catalogue([others = m_foreignKeys, reply](std::vector<SeriesInfo> &&all) mutable {
        for (SeriesInfo &info : all) {
            if (others.erase(info.key) > 0)
                info.first = 0; // the other source may reach back any length
        }
        for (const SeriesKey &key : others)
            all.push_back({key});
        reply.deliver(std::move(all));
    }));
    return job;
}

Job BackfilledSeries::read(SeriesQuery query, std::function<void(SeriesAnswer &&)> done)
{
    Job job = Job::start(this);
    const auto reply = job.replyTo(std::move(done));
    reply.await(m_own.read(query, [this, query, reply](SeriesAnswer &&answer) {
        if (!query.wantsForeign)
            return reply.deliver(std::move(answer));
        Missing missing;
        for (SeriesLine &line : answer.lines) {
            if (m_foreignKeys.contains(line.key))
                fill(line, query, missing);
        }
        std::erase_if(m_blocks, [this](const auto &each) { return m_clock.now() - each.second.usedAt > 5min; });
        for (auto &[span, keys] : missing)
            fetch(span, std::move(keys));
        reply.deliver(std::move(answer));
    }));
    return job;
}

void BackfilledSeries::fill(SeriesLine &line, const SeriesQuery &query, Missing &missing)
{
    qint64 step = ShortestStep;
    while (step * (query.columns > 0 ? query.columns : StepsOfBlock) < query.to - query.from)
        step *= 2;
    const qint64 longestJoin = std::max(step * 3 / 2, LongestScrape);
    const qint64 end = std::min(query.to, m_clock.utc().toMSecsSinceEpoch());
    std::vector<SeriesPoint> all;
    const auto fillUpTo = [&](qint64 until) {
        const qint64 from = all.empty() ? query.from : std::max(query.from, all.back().at + step / 2);
        for (SeriesPoint point : foreignIn(line.key, {from, std::min(until, end)}, step, missing)) {
            point.isAfterGap = !all.empty() && (!all.back().isForeign || point.at - all.back().at > longestJoin);
            all.push_back(point);
        }
    };
    for (SeriesPoint point : line.points) {
        if (all.empty() || point.isAfterGap)
            fillUpTo(point.at);
        point.isAfterGap = point.isAfterGap || (!all.empty() && all.back().isForeign);
        all.push_back(point);
    }
    if (all.empty() || end - all.back().at > longestJoin)
        fillUpTo(end);
    line.points = std::move(all);
}

std::vector<SeriesPoint> BackfilledSeries::foreignIn(const SeriesKey &key, Span gap, qint64 step, Missing &missing)
{
    std::vector<SeriesPoint> points;
    if (gap.to - gap.from < 2 * step)
        return points;
    const qint64 length = step * StepsOfBlock;
    for (qint64 from = gap.from / length * length; from < gap.to; from += length) {
        const Span span{from, from + length};
        Block &block = m_blocks[{key, span}];
        block.usedAt = m_clock.now();
        if (block.expiresAt <= block.usedAt) {
            block.expiresAt = TimePoint::max();
            missing[span].push_back(key);
        }
        std::ranges::copy_if(block.points, std::back_inserter(points),
                             [gap](const SeriesPoint &point) { return gap.from <= point.at && point.at < gap.to; });
    }
    return points;
}

void BackfilledSeries::fetch(Span span, std::vector<SeriesKey> keys)
{
    const bool isGrowing = span.to > m_clock.utc().toMSecsSinceEpoch();
    const Milliseconds life = std::max<Milliseconds>(1min, Milliseconds((span.to - span.from) / StepsOfBlock));
    const auto take = [this, span, isGrowing, life](SeriesAnswer &&answer) {
        for (SeriesLine &line : answer.lines) {
            Block &block = m_blocks[{line.key, span}];
            block.usedAt = m_clock.now();
            block.expiresAt = isGrowing ? block.usedAt + life : TimePoint::max();
            if (!line.points.empty()) // a failure takes nothing away
                block.points = std::move(line.points);
        }
        Q_EMIT backfilled();
    };
    m_foreign.read({std::move(keys), span.from, span.to, StepsOfBlock}, take).keepIn(this);
}

} // namespace rollcall
