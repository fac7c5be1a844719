// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/model/PartKind.h"
#include "products/MetricFamilies.h"
#include "products/RequestCounters.h"
#include "products/mattermost/Mattermost.h"

#include <array>
#include <charconv>

using namespace Qt::StringLiterals;

namespace rollcall::mattermost {

namespace {

using prometheus::Family;
using prometheus::figure;
using prometheus::Fold;
using prometheus::Unit;

/// The metric families that describe a cluster's health, from the Mattermost server and the Go client's two collectors.
/// The process collector uses the namespace `mattermost`; servers with the client's default registry write `process_`.
constexpr std::array Families = {
    Family{"go_goroutines", "go_goroutines", Fold::Last, Unit::Count},
    Family{"go_threads", "go_threads", Fold::Last, Unit::Count},
    Family{"go_sched_gomaxprocs_threads", "cpu_cores", Fold::Last, Unit::Count},
    Family{"go_memstats_alloc_bytes", "go_memstats_alloc_bytes", Fold::Last},
    Family{"go_memstats_heap_inuse_bytes", "go_memstats_heap_inuse_bytes", Fold::Last},
    Family{"go_memstats_heap_objects", "go_memstats_heap_objects", Fold::Last},
    Family{"go_gc_duration_seconds_sum", "go_gc_duration_seconds_sum", Fold::Last},
    Family{"go_gc_duration_seconds_count", "go_gc_duration_seconds_count", Fold::Last},
    Family{"mattermost_process_cpu_seconds_total", "cpu_seconds_total", Fold::Last},
    Family{"mattermost_process_open_fds", "open_fds", Fold::Last, Unit::Count},
    Family{"mattermost_process_max_fds", "max_fds", Fold::Last},
    Family{"mattermost_process_resident_memory_bytes", "resident_memory_bytes", Fold::Last},
    Family{"mattermost_process_virtual_memory_bytes", "virtual_memory_bytes", Fold::Last},
    Family{"mattermost_process_start_time_seconds", "start_time_seconds", Fold::Last},
    Family{"process_cpu_seconds_total", "cpu_seconds_total", Fold::Last},
    Family{"process_open_fds", "open_fds", Fold::Last, Unit::Count},
    Family{"process_max_fds", "max_fds", Fold::Last},
    Family{"process_resident_memory_bytes", "resident_memory_bytes", Fold::Last},
    Family{"process_virtual_memory_bytes", "virtual_memory_bytes", Fold::Last},
    Family{"process_start_time_seconds", "start_time_seconds", Fold::Last},
    Family{"mattermost_system_server_start_time", "system_server_start_time", Fold::Last},
    Family{"mattermost_cluster_cluster_health_score", "cluster_health_score", Fold::Largest},
    Family{"mattermost_cluster_cluster_requests_total", "cluster_requests_total", Fold::Sum},
    Family{"mattermost_cluster_cluster_request_duration_seconds_sum", "cluster_request_duration_seconds_sum",
           Fold::Sum},
    Family{"mattermost_cluster_cluster_request_duration_seconds_count", "cluster_request_duration_seconds_count",
           Fold::Sum},
    Family{"mattermost_cluster_cluster_event_type_totals", "cluster_event_type_totals", Fold::Sum},
    Family{"mattermost_cluster_reliable_fallback_tcp_count", "cluster_reliable_fallback_tcp_count", Fold::Sum},
    Family{"mattermost_http_requests_total", "http_requests_total", Fold::Sum},
    Family{"mattermost_http_errors_total", "http_errors_total", Fold::Sum},
    Family{"mattermost_http_websockets_total", "http_websockets_total", Fold::Sum},
    Family{"mattermost_api_time_sum", "api_time_sum", Fold::Sum},
    Family{"mattermost_api_time_count", "api_time_count", Fold::Sum},
    Family{"mattermost_db_master_connections_total", "db_master_connections_total", Fold::Sum},
    Family{"mattermost_db_read_replica_connections_total", "db_read_replica_connections_total", Fold::Sum},
    Family{"mattermost_db_search_replica_connections_total", "db_search_replica_connections_total", Fold::Sum},
    Family{"mattermost_db_store_time_sum", "db_store_time_sum", Fold::Sum},
    Family{"mattermost_db_store_time_count", "db_store_time_count", Fold::Sum},
    Family{"mattermost_db_replica_lag_abs", "db_replica_lag_abs", Fold::Largest},
    Family{"mattermost_db_replica_lag_time", "db_replica_lag_time", Fold::Largest},
    Family{"mattermost_db_active_users", "db_active_users", Fold::Last},
    Family{"go_sql_open_connections", "go_sql_open_connections", Fold::Sum},
    Family{"go_sql_in_use_connections", "go_sql_in_use_connections", Fold::Sum},
    Family{"go_sql_idle_connections", "go_sql_idle_connections", Fold::Sum},
    Family{"go_sql_max_open_connections", "go_sql_max_open_connections", Fold::Sum},
    Family{"go_sql_wait_count_total", "go_sql_wait_count_total", Fold::Sum},
    Family{"go_sql_wait_duration_seconds_total", "go_sql_wait_duration_seconds_total", Fold::Sum},
    Family{"mattermost_websocket_broadcasts_total", "websocket_broadcasts_total", Fold::Sum},
    Family{"mattermost_websocket_event_total", "websocket_event_total", Fold::Sum},
    Family{"mattermost_websocket_broadcast_buffer_size", "websocket_broadcast_buffer_size", Fold::Largest},
    Family{"mattermost_websocket_reconnects_total", "websocket_reconnects_total", Fold::Sum},
    Family{"mattermost_login_logins_total", "login_logins_total", Fold::Sum},
    Family{"mattermost_login_logins_fail_total", "login_logins_fail_total", Fold::Sum},
    Family{"mattermost_post_total", "post_total", Fold::Sum},
    Family{"mattermost_jobs_active", "jobs_active", Fold::Sum},
    Family{"mattermost_logging_logger_queue_used", "logging_logger_queue_used", Fold::Largest},
    Family{"mattermost_logging_logger_dropped_total", "logging_logger_dropped_total", Fold::Sum},
    Family{"mattermost_logging_logger_blocked_total", "logging_logger_blocked_total", Fold::Sum},
    Family{"mattermost_search_engine_status", "search_engine_status", Fold::Last},
    Family{"mattermost_api_time_bucket", "", Fold::None},
    Family{"mattermost_plugin_hook_time_sum", "", Fold::None},
    Family{"mattermost_plugin_hook_time_count", "", Fold::None},
    Family{"mattermost_db_cache_time_sum", "", Fold::None},
    Family{"mattermost_db_cache_time_count", "", Fold::None},
};

/// `start` is the label's name with `="`.
QByteArrayView labelAfter(QByteArrayView start, QByteArrayView labels)
{
    const qsizetype at = labels.indexOf(start);
    const QByteArrayView rest = at < 0 ? QByteArrayView() : labels.sliced(at + start.size());
    return rest.first(std::clamp<qsizetype>(rest.indexOf('"'), 0, 100));
}

void readDatabaseSample(const prometheus::Sample &sample, MetricsFact &fact)
{
    const QLatin1StringView name(sample.name);
    if (!(sample.value >= 0 && sample.value < 1e15) || fact.pools.size() + fact.lags.size() > 64 ||
        sample.labels.contains("plugin_id="))
        return;
    const auto pool = [&]() -> PoolFigures & {
        return fact.pools[QString::fromUtf8(labelAfter("db_name=\"", sample.labels))];
    };
    const auto lag = [&]() -> LagFigures & {
        return fact.lags[QString::fromUtf8(labelAfter("node=\"", sample.labels))];
    };
    if (name == "go_sql_in_use_connections"_L1)
        pool().used = sample.value;
    else if (name == "go_sql_max_open_connections"_L1)
        pool().most = sample.value;
    else if (name == "go_sql_wait_count_total"_L1)
        pool().waits = sample.value;
    else if (name == "mattermost_db_replica_lag_abs"_L1)
        lag().bytes = sample.value;
    else if (name == "mattermost_db_replica_lag_time"_L1)
        lag().seconds = std::min(sample.value, 1e9);
}

/// Whether health checks or Rollcall call this handler. `root` is AWS's default check.
bool isOfMonitors(QByteArrayView handler)
{
    static constexpr std::array<QByteArrayView, 11> Handlers{"getSystemPing",     "root",
                                                             "getClusterStatus",  "getClientConfig",
                                                             "getConfig",         "getClientLicense",
                                                             "getPluginStatuses", "getAppliedSchemaMigrations",
                                                             "getLogs",           "getJobsByType",
                                                             "testLdap"};
    return std::ranges::count(Handlers, handler) > 0;
}

void readRequestSample(const prometheus::Sample &sample, MetricsFact &fact)
{
    constexpr qsizetype MostEndpoints = 1000;
    if (!(sample.value >= 0 && sample.value < 1e15))
        return;
    const QByteArrayView handler = labelAfter("handler=\"", sample.labels);
    const bool isCount = sample.name.endsWith('t');
    const bool isMonitor = isOfMonitors(handler);
    if (isCount)
        fact.monitorRequests = fact.monitorRequests.value_or(0) + (isMonitor ? sample.value : 0);
    const QByteArrayView status = labelAfter("status_code=\"", sample.labels);
    if (status.isEmpty())
        return;
    if (fact.users.isEmpty())
        fact.users.append(UserRequests()); // they are counted, even if there were none yet
    if (isMonitor)
        return;
    countAttempts(fact.attempts, handler, status, isCount ? RequestFigure::Count : RequestFigure::Seconds,
                  sample.value);
    const QLatin1StringView name(fact.users.size() < MostEndpoints ? handler : QByteArrayView());
    if (fact.users.last().endpoint != name)
        fact.users.append({name});
    UserRequests &endpoint = fact.users.last();
    if (isCount) {
        endpoint.count += sample.value;
        // 501 is how the server says that a feature is off or not licensed. A slash command fails with its other end.
        endpoint.failed +=
            status.startsWith('5') && status != QByteArrayView("501") && name != "executeCommand"_L1 ? sample.value : 0;
    } else if (name != "connectWebSocket"_L1) { // that one lasts as long as its connection
        endpoint.seconds += sample.value;
    }
}

void readBucketSample(const prometheus::Sample &sample, MetricsFact &fact)
{
    if (sample.labels.endsWith(",le=\"1\"") || sample.labels.endsWith(",le=\"1.0\""))
        countAttempts(fact.attempts, labelAfter("handler=\"", sample.labels),
                      labelAfter("status_code=\"", sample.labels), RequestFigure::Quick, sample.value);
}

void readTimerSample(const prometheus::Sample &sample, RequestCounters &timers)
{
    QByteArray name;
    if (sample.name.startsWith("mattermost_db_store_time_") && !sample.labels.isEmpty())
        name.append("query ").append(labelAfter("method=\"", sample.labels));
    else if (sample.name.startsWith("mattermost_plugin_hook_time_"))
        name.append("hook ")
            .append(labelAfter("hook_name=\"", sample.labels))
            .append(' ')
            .append(labelAfter("plugin_id=\"", sample.labels));
    else if (sample.name.startsWith("mattermost_db_cache_time_"))
        name = "cache";
    else
        return;
    UserRequests &timer = timers.of(name);
    (sample.name.endsWith('t') ? timer.count : timer.seconds) += sample.value;
}

void readPartSample(const prometheus::Sample &sample, MetricsFact &fact)
{
    for (const PartKind &part : partKinds()) {
        for (const PartKind::Counter &counter : part.counters) {
            if (sample.name != counter.series || !(sample.value >= 0 && sample.value < 1e15) ||
                !std::ranges::all_of(counter.labels,
                                     [&sample](const QByteArray &label) { return sample.labels.contains(label); }))
                continue;
            fact.parts[part.id].count += sample.value;
            fact.parts[part.id].failed += counter.isFailure ? sample.value : 0;
        }
    }
}

/// Apple and Google fail independently, so each platform is a way of its own. `moved` is the sum of those ways.
void readPushSample(const prometheus::Sample &sample, MetricsFact &fact, UserRequests &moved)
{
    const bool hasFailed = sample.name == QByteArrayView("mattermost_notifications_error") &&
                           sample.labels.contains("reason=\"push_proxy_send_error\"");
    if ((!hasFailed && sample.name != QByteArrayView("mattermost_notifications_total")) ||
        !sample.labels.contains("type=\"push\"") || !(sample.value >= 0 && sample.value < 1e15))
        return;
    const QString way = u"push "_s + QLatin1StringView(labelAfter("platform=\"", sample.labels));
    if (std::ranges::count(activityWays(), way, &ActivityWay::counted) == 0)
        return;
    countAttempts(fact.attempts, way, sample.value, hasFailed ? sample.value : 0);
    moved.count += sample.value;
    moved.failed += hasFailed ? sample.value : 0;
}

std::vector<Family> withFamiliesOfParts()
{
    std::vector<Family> all(Families.begin(), Families.end());
    all.push_back({"mattermost_notifications_total", "", Fold::Sum});
    for (const PartKind &part : partKinds()) {
        for (const PartKind::Counter &counter : part.counters) {
            if (std::ranges::none_of(
                    all, [&counter](const Family &each) { return QByteArrayView(each.name) == counter.series; }))
                all.push_back({counter.series.constData(), "", Fold::Sum});
        }
    }
    return all;
}

} // namespace

Reading readMetrics(const QByteArray &body)
{
    MetricsFact fact;
    // With the flag AggregatePluginMetrics (11.8), this also includes the plugins' own process metrics.
    static const std::vector<Family> families = withFamiliesOfParts();
    static const prometheus::FigureTable table(families);
    RequestCounters timers;
    UserRequests pushes;
    const prometheus::Tally tally = table.read(body, fact.series, [&](const prometheus::Sample &sample) {
        if (sample.name.endsWith("_bucket"))
            return readBucketSample(sample, fact);
        readTimerSample(sample, timers);
        readPartSample(sample, fact);
        readPushSample(sample, fact, pushes);
        if (sample.name == QByteArrayView("mattermost_api_time_count") ||
            sample.name == QByteArrayView("mattermost_api_time_sum"))
            readRequestSample(sample, fact);
        else if (sample.name.startsWith("go_sql_") || sample.name.startsWith("mattermost_db_replica_"))
            readDatabaseSample(sample, fact);
    });
    if (tally.samples == 0)
        return Reading::malformed(body.trimmed().isEmpty() ? u"empty"_s : u"no line of it is a Prometheus sample"_s);

    fact.timers = timers.sorted();
    for (const auto &[part, uses] : fact.parts.asKeyValueRange()) {
        const UserRequests moved = part == u"push" ? pushes : UserRequests();
        countAttempts(fact.attempts, part, uses.count - moved.count, uses.failed - moved.failed);
    }
    fact.goroutines = figure(fact.series, u"go_goroutines"_s);
    fact.httpRequests = figure(fact.series, u"http_requests_total"_s);
    fact.httpErrors = figure(fact.series, u"http_errors_total"_s);
    fact.startTime = figure(fact.series, u"system_server_start_time"_s);
    if (!fact.startTime)
        fact.startTime = figure(fact.series, u"start_time_seconds"_s);
    fact.clusterHealthScore = figure(fact.series, u"cluster_health_score"_s);
    fact.websockets = figure(fact.series, u"http_websockets_total"_s);
    Reading reading;
    if (tally.broken > 0)
        reading.detail = u"%1 lines could not be read"_s.arg(tally.broken);
    reading.facts.emplace_back(std::move(fact));
    return reading;
}

Reading readGoroutineProfile(const QByteArray &body)
{
    // The first line of Go's text format: "goroutine profile: total 51".
    constexpr QByteArrayView Start = "goroutine profile: total ";
    if (body.trimmed().isEmpty())
        return Reading::malformed(u"empty"_s);
    if (!body.startsWith(Start))
        return Reading::malformed(u"it does not begin with the number of goroutines"_s);
    int total = 0;
    const char *const begin = body.constData() + Start.size();
    const char *const end = body.constData() + body.size();
    const std::from_chars_result result = std::from_chars(begin, end, total);
    constexpr int Most = 1'000'000'000; // as for the metric
    if (result.ec != std::errc{} || total < 0 || total > Most ||
        (result.ptr != end && *result.ptr != '\n' && *result.ptr != '\r'))
        return Reading::malformed(u"it does not begin with the number of goroutines"_s);
    MetricsFact fact;
    fact.goroutines = total;
    fact.isProfile = true;
    Reading reading;
    reading.facts.emplace_back(std::move(fact));
    return reading;
}

} // namespace rollcall::mattermost
