// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/GoroutineBaseline.h"

#include "cluster/RuleSettings.h"
#include "history/ClusterHistory.h"
#include "history/prometheus/PrometheusSource.h"
#include "history/samples/ObservationSamples.h"
#include "history/samples/Series.h"
#include "watch/Watch.h"

#include <algorithm>
#include <memory>

namespace rollcall {

namespace {

// The period that the rule looks back on, in steps of the length that it stores; see GoroutineTracker.
constexpr qint64 step = 600'000;
constexpr qint64 lookBack = 8LL * 24 * 3'600'000;
// The number of series per batch. The store can write between two batches.
constexpr std::size_t batch = 20;

// Eight days only have more incidents if everything is flapping.
constexpr int mostIncidents = 10'000;

/// A period in which a node's goroutines were reported as climbing, in milliseconds since 1970.
struct ToldClimb
{
    QString node;
    qint64 from = 0;
    qint64 to = 0;
};

std::vector<ToldClimb> toldClimbsOf(const std::vector<Incident> &incidents, qint64 utc)
{
    std::vector<ToldClimb> all;
    for (const Incident &incident : incidents) {
        const qint64 to = incident.isOpen() ? utc : incident.closedAt.toMSecsSinceEpoch();
        for (const Incident &row : incident.rows()) {
            for (const QString &node : row.code == Code::GoroutinesRising ? row.targets : QStringList())
                all.push_back({node, row.openedAt.toMSecsSinceEpoch(), to});
        }
    }
    return all;
}

/// The state of reading in batches.
struct Reading
{
    SeriesSource &series;
    Watch &watch;
    std::vector<SeriesKey> keys;
    std::vector<ToldClimb> told;
    qint64 utc = 0;
};

bool isUsual(const std::vector<ToldClimb> &told, const QString &node, qint64 at)
{
    // The point is roughly in the middle of the interval that it represents.
    return std::ranges::none_of(told, [&](const ToldClimb &climb) {
        return climb.node == node && at + step > climb.from && at < climb.to + step;
    });
}

/// No incident marks a leak from before the watch. It shows as a node far above its peers, or above the threshold.
bool looksLikeLeak(const SeriesAnswer &all, const SeriesLine &own, const SeriesPoint &point, const Rules &rules)
{
    int balance = 0;
    for (const SeriesLine &line : all.lines) {
        const auto peer = std::ranges::lower_bound(line.points, point.at, {}, &SeriesPoint::at);
        if (&line != &own && peer != line.points.end() && peer->at == point.at)
            balance += point.mean > 1.5 * peer->mean ? 1 : -1;
    }
    return balance > 0 || (rules.goroutineThreshold && point.mean >= *rules.goroutineThreshold);
}

/// A leak that the last watch reported until its end has its forecast at once.
void resumeClimbs(const std::shared_ptr<const Reading> &reading)
{
    SeriesQuery query{{}, reading->utc - 3 * step, reading->utc};
    for (const ToldClimb &climb : reading->told) {
        const SeriesKey key{climb.node, figures::Goroutines};
        if (climb.to > query.from && !std::ranges::contains(query.keys, key))
            query.keys.push_back(key);
    }
    if (query.keys.empty())
        return;
    const auto resume = [reading](SeriesAnswer &&answer) {
        for (const SeriesLine &line : answer.lines) {
            std::vector<GoroutineTracker::Remembered> values;
            values.reserve(line.points.size());
            for (const SeriesPoint &point : line.points)
                values.push_back({point.at, point.mean, false, true});
            reading->watch.rememberGoroutines(line.key.target, values);
        }
    };
    reading->series.read(std::move(query), resume).keepIn(&reading->watch);
}

void rememberBatch(const std::shared_ptr<const Reading> &reading, std::size_t from)
{
    const std::vector<SeriesKey> &keys = reading->keys;
    if (from >= keys.size())
        return resumeClimbs(reading);
    const auto first = keys.begin() + static_cast<std::ptrdiff_t>(from);
    const std::size_t count = std::min(batch, keys.size() - from);
    SeriesQuery query{{first, first + static_cast<std::ptrdiff_t>(count)},
                      reading->utc - lookBack,
                      reading->utc,
                      static_cast<int>(lookBack / step)};
    const auto remember = [reading, from](SeriesAnswer &&answer) {
        std::vector<GoroutineTracker::Remembered> values;
        for (const SeriesLine &line : answer.lines) {
            const QString &node = line.key.target;
            values.clear();
            for (const SeriesPoint &point : line.points) {
                const bool isLeak = point.isForeign && looksLikeLeak(answer, line, point, *reading->watch.file().rules);
                values.push_back({point.at, point.mean, !isLeak && isUsual(reading->told, node, point.at)});
            }
            reading->watch.rememberGoroutines(node, values);
        }
        rememberBatch(reading, from + batch);
    };
    reading->series.read(std::move(query), remember).keepIn(&reading->watch);
}

qint64 utcOf(const Watch &watch)
{
    return watch.state()->utc.toMSecsSinceEpoch();
}

void loadWithIncidents(SeriesSource &series, ClusterHistory *history, Watch &watch)
{
    if (!history)
        return loadGoroutineBaseline(series, {}, watch);
    const auto load = [&](std::vector<Incident> &&incidents) { loadGoroutineBaseline(series, incidents, watch); };
    history->readIncidents(utcOf(watch) - lookBack, utcOf(watch), mostIncidents, load).keepIn(&watch);
}

} // namespace

void loadGoroutineBaseline(SeriesSource &series, const std::vector<Incident> &incidents, Watch &watch)
{
    std::vector<SeriesKey> keys;
    for (const Node &node : watch.file().nodes)
        keys.push_back({node.name, figures::Goroutines});
    const qint64 utc = utcOf(watch);
    rememberBatch(
        std::make_shared<const Reading>(Reading{series, watch, std::move(keys), toldClimbsOf(incidents, utc), utc}), 0);
}

void loadGoroutineBaseline(ClusterHistory &history, Watch &watch)
{
    loadWithIncidents(history.series(), &history, watch);
}

void learnFromPrometheus(Watch &watch, ClusterHistory *history)
{
    QObject::connect(&watch.prometheus(), &SeriesSource::backfilled, &watch,
                     [&watch, history] { loadWithIncidents(watch.prometheus(), history, watch); });
    watch.prometheus().catalogue([](std::vector<SeriesInfo> &&) {}).keepIn(&watch); // it connects when first asked
}

} // namespace rollcall
