// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "history/samples/Series.h"

#include <QTimer>
#include <map>

namespace rollcall::test {

/// A hand-made history. Like the real one, it answers asynchronously and reduces the data to the requested number of
/// columns.
class SyntheticSeries final : public SeriesSource
{
public:
    std::map<std::pair<QString, QString>, std::vector<SeriesPoint>> series; ///< keyed by target and metric
    std::vector<HistoryEvent> events;
    std::vector<SeriesQuery> queries;
    /// Holds back answers until release().
    bool isHeld = false;

    void add(const QString &target, const QString &metric, qint64 at, double value, bool isAfterGap = false,
             bool isAfterRestart = false)
    {
        series[{target, metric}].push_back({at, value, value, value, 1, isAfterGap, isAfterRestart});
    }
    Job read(SeriesQuery query, std::function<void(SeriesAnswer &&)> done) override
    {
        queries.push_back(query);
        return later(std::move(done), [this, query] { return answer(query); });
    }
    Job catalogue(std::function<void(std::vector<SeriesInfo> &&)> done) override
    {
        return later(std::move(done), [this] {
            std::vector<SeriesInfo> all;
            for (const auto &[key, points] : series)
                all.push_back({{key.first, key.second}, points.front().at, points.back().at});
            return all;
        });
    }
    /// Delivers the held answers; newest first if `isReversed`, which can happen with a store that has several readers.
    void release(bool isReversed = false)
    {
        auto all = std::move(m_held);
        m_held.clear();
        if (isReversed)
            std::reverse(all.begin(), all.end());
        for (const auto &call : all)
            call();
    }
    void grow() { Q_EMIT grown(); }

private:
    template <class Answer, class Make>
    Job later(std::function<void(Answer &&)> done, Make make)
    {
        Job job = Job::start(this);
        const auto call = [reply = job.replyTo(std::move(done)), make] { reply.deliver(make()); };
        if (isHeld)
            m_held.emplace_back(call);
        else
            job.link().post(call);
        return job;
    }

    SeriesAnswer answer(const SeriesQuery &query) const
    {
        SeriesAnswer result;
        for (const SeriesKey &key : query.keys) {
            SeriesLine line{key, Tier::Raw, {}};
            const auto found = series.find({key.target, key.metric});
            if (found != series.end())
                line.points = folded(found->second, query);
            result.lines.push_back(std::move(line));
        }
        for (const HistoryEvent &event : events) {
            if (event.at >= query.from && event.at <= query.to)
                result.events.push_back(event);
        }
        return result;
    }
    static std::vector<SeriesPoint> folded(const std::vector<SeriesPoint> &points, const SeriesQuery &query)
    {
        std::vector<SeriesPoint> out;
        qint64 last = -1;
        for (const SeriesPoint &point : points) {
            if (point.at < query.from || point.at > query.to)
                continue;
            const qint64 column =
                query.columns > 0 ? (point.at - query.from) * query.columns / (query.to - query.from) : point.at;
            if (out.empty() || column != last || point.isAfterGap || point.isAfterRestart) {
                out.push_back(point);
                last = column;
                continue;
            }
            SeriesPoint &into = out.back();
            into.minimum = std::min(into.minimum, point.minimum);
            into.maximum = std::max(into.maximum, point.maximum);
            into.mean = (into.mean * into.count + point.mean * point.count) / (into.count + point.count);
            into.count += point.count;
        }
        return out;
    }

    std::vector<std::function<void()>> m_held;
};

} // namespace rollcall::test
