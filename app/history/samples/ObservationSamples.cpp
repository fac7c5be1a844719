// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "history/samples/ObservationSamples.h"

#include "health/tracking/activities/ActivityLedger.h"
#include "health/wording/summary/ActivityStates.h"

#include <algorithm>
#include <cmath>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// Whether the series already appears under a name shared by all products.
bool isKnownOtherwise(const QString &series)
{
    return series == u"go_goroutines" || series == u"jvm_threads" || series == u"cluster_health_score" ||
           series == u"http_websockets_total" || series == u"system_server_start_time" ||
           series == u"start_time_seconds" || series == u"process_start_time_seconds";
}

std::optional<double> sumOfEndpoints(const MetricsFact &metrics, double UserRequests::*counter)
{
    std::optional<double> sum;
    for (const UserRequests &endpoint : metrics.users)
        sum = sum.value_or(0) + endpoint.*counter;
    return sum;
}

/// Some servers use the suffix `_total` for the number of open connections, which is no counter.
QString nameOf(const QString &series)
{
    const QString suffix = u"_connections_total"_s;
    return series.endsWith(suffix) ? series.chopped(6) : series;
}

} // namespace

std::vector<Sample> figuresOf(const Observation &observation, const QString &target, qint64 at)
{
    std::vector<Sample> samples;
    const auto add = [&](const QString &metric, double value) {
        if (std::isfinite(value))
            samples.push_back({{target, metric}, at, value});
    };
    const auto addIf = [&](const QString &metric, const std::optional<double> &value) {
        if (value)
            add(metric, *value);
    };
    if (observation.spec && observation.spec->isPrimary && observation.outcome.answered())
        add(figures::Latency, std::chrono::duration<double, std::milli>(observation.outcome.latency).count());
    for (const Fact &fact : observation.facts) {
        if (const auto *metrics = std::get_if<MetricsFact>(&fact)) {
            addIf(figures::Goroutines, metrics->goroutines);
            addIf(figures::Threads, metrics->threads);
            addIf(figures::HealthScore, metrics->clusterHealthScore);
            addIf(figures::Websockets, metrics->websockets);
            addIf(figures::UsersRequests, sumOfEndpoints(*metrics, &UserRequests::count));
            addIf(figures::UsersErrors, sumOfEndpoints(*metrics, &UserRequests::failed));
            for (auto it = metrics->series.begin(); it != metrics->series.end(); ++it) {
                if (!isKnownOtherwise(it.key()))
                    add(nameOf(it.key()), it.value());
            }
        } else if (const auto *clock = std::get_if<ClockFact>(&fact)) {
            add(figures::ClockOffset, static_cast<double>(clock->offset.count()));
        } else if (const auto *delivery = std::get_if<DeliveryFact>(&fact)) {
            std::optional<double> slowest;
            for (const Delivery &each : delivery->deliveries) {
                if (each.latency)
                    slowest =
                        std::max(slowest.value_or(0), std::chrono::duration<double, std::milli>(*each.latency).count());
            }
            addIf(figures::Delivery, slowest);
        }
    }
    return samples;
}

bool figures::isCounter(const QString &metric)
{
    return QStringList{u"total"_s, u"totals"_s, u"count"_s, u"sum"_s}.contains(metric.section(u'_', -1));
}

std::vector<Sample> activityFigures(const ClusterState &state, const QDateTime &before)
{
    const Milliseconds period = std::max(state.file->interval, Milliseconds(10'000));
    const qint64 at = state.utc.toMSecsSinceEpoch();
    if (!state.activities || state.at - state.activities->at > 3 * period ||
        (before.isValid() && before.toMSecsSinceEpoch() / period.count() == at / period.count()))
        return {};
    std::vector<Sample> samples;
    for (const ActivityState &each : activitiesOf(state)) {
        if (!each.perMinute)
            continue;
        const auto add = [&](const QString &metric, double value) {
            samples.push_back({{figures::OfActivity + each.type->id, metric}, at, std::round(10 * value) / 10});
        };
        add(figures::Attempted, *each.perMinute);
        if (each.failedShare)
            add(figures::Succeeded, *each.perMinute * (1 - *each.failedShare));
        // Without attempts, these two are about earlier ones.
        if (each.failedShare && *each.perMinute > 0)
            add(figures::Failed, 100 * *each.failedShare);
        if (each.meanMs && *each.perMinute > 0)
            add(figures::MeanTime, *each.meanMs);
    }
    return samples;
}

} // namespace rollcall
