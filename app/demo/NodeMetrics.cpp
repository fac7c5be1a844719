// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "demo/NodeMetrics.h"
#include "demo/DemoNode.h"
#include "demo/NodeDumps.h"
#include "demo/ReleaseAnswers.h"

#include <algorithm>
#include <cmath>
#include <numbers>

namespace rollcall::demo {

namespace {

/// `name value` of a line that is already in the text.
void setSample(QByteArray &text, const QByteArray &name, double value)
{
    const QByteArray line = "\n" + name + " ";
    const qsizetype start = text.indexOf(line);
    if (start < 0)
        return;
    const qsizetype from = start + line.size();
    const qsizetype end = text.indexOf('\n', from);
    text.replace(from, end - from, goNumber(value));
}

QByteArray family(const QByteArray &name, const QByteArray &help, const QByteArray &type, double value)
{
    return "# HELP " + name + " " + help + "\n# TYPE " + name + " " + type + "\n" + name + " " + goNumber(value) + "\n";
}

/// Multiplies its connections and goroutines. A free server has few users.
double crowdOf(const SharedState &world)
{
    return world.isFree ? 1 : 13;
}

} // namespace

double NodeMetrics::websockets() const
{
    // Clients come back within a minute of its start; out of the rotation those that are there stay.
    const double served = m_node.life().timeInRotation();
    const double arrived = std::min(1.0, served / 60);
    return std::round(arrived * crowdOf(m_world) *
                      (38 + m_node.index() % 3 + 2 * std::sin(2 * std::numbers::pi * served / 900))) +
           static_cast<double>(m_node.messaging().openSockets());
}

void NodeMetrics::fillMetrics(HttpAnswer &answer) const
{
    const double up = m_node.life().uptime();
    const double running = goroutines();
    NodeTraffic &traffic = m_node.traffic();
    traffic.catchUp();
    const double memory = std::round(1.21e8 + 21000.0 * running);
    const double started =
        std::round(static_cast<double>(m_world.clock.utc().toMSecsSinceEpoch()) / 10 - up * 100) / 100;
    const double processor = std::round(up * 3.1 + traffic.requests() * 0.25) / 100;
    const double sockets = websockets();

    QByteArray text = answer.body;
    setSample(text, "go_goroutines", running);
    setSample(text, "process_cpu_seconds_total", processor);
    setSample(text, "process_resident_memory_bytes", memory);
    setSample(text, "process_start_time_seconds", started);
    setSample(text, "promhttp_metric_handler_requests_total{code=\"200\"}", m_scrapes);

    QByteArray own = traffic.samples();
    own += family("mattermost_cluster_cluster_health_score",
                  "A score that gives an idea of how well it is meeting the "
                  "soft-real time requirements of the gossip protocol.",
                  "gauge", m_node.layer().healthScore());
    own += family("mattermost_cluster_cluster_requests_total", "The total number of inter-node requests.", "counter",
                  std::floor(up * 1.7));
    own += family("mattermost_db_master_connections_total", "The total number of connections to the master database.",
                  "gauge", m_node.lacksDatabase() ? 0 : 7);
    if (!m_node.life().release().isRecorded())
        own += family("mattermost_db_read_replica_connections_total",
                      "The total number of connections to all the read replica databases.", "gauge",
                      m_node.has(Trouble::ReplicaDown) ? 0 : 4);
    own += family("mattermost_http_errors_total", "The total number of http API errors.", "counter", traffic.errors());
    own += family("mattermost_http_requests_total", "The total number of http API requests.", "counter",
                  traffic.requests());
    own += family("mattermost_http_websockets_total", "The total number of websocket connections to this server.",
                  "gauge", sockets);
    own += family("mattermost_process_cpu_seconds_total", "Total user and system CPU time spent in seconds.", "counter",
                  processor);
    own += family("mattermost_process_max_fds", "Maximum number of open file descriptors.", "gauge", 20000);
    own += family("mattermost_process_open_fds", "Number of open file descriptors.", "gauge", 31 + sockets);
    own += family("mattermost_process_resident_memory_bytes", "Resident memory size in bytes.", "gauge", memory);
    own += family("mattermost_process_start_time_seconds", "Start time of the process since unix epoch in seconds.",
                  "gauge", started);
    own += family("mattermost_system_server_start_time", "The time the server started.", "gauge", std::floor(started));
    text.insert(text.indexOf("# HELP process_cpu_seconds_total"), own);
    text = asMetricsOf(m_node.life().release(), text);
    setSample(text, "mattermost_search_engine_status", m_node.has(Trouble::SearchDown) ? 0 : 1);
    answer.setBody(text);
}

HttpAnswer NodeMetrics::dump(bool isFull) const
{
    const int idle = static_cast<int>(60 * crowdOf(m_world));
    const int total = static_cast<int>(goroutines());
    const int sockets = static_cast<int>(websockets());
    return goroutineDump(
        {total, sockets, isLeaking() || m_node.has(Trouble::VersionLeaks) ? total - 3 * sockets - idle : 0}, isFull);
}

/// The calls hang in one of the two plugins, and end with it.
bool NodeMetrics::isLeaking() const
{
    return m_leakingSince && m_node.config().runsPlugin(u"zoom"_s);
}

double NodeMetrics::goroutines() const
{
    const double time = std::chrono::duration<double>(m_world.clock.now() - m_world.began).count();
    const double turn = 2 * std::numbers::pi * time;
    const double breath =
        1 + 0.03 * std::sin(turn / 47 + m_node.index()) + 0.015 * std::sin(turn / 11 + 2 * m_node.index());
    const double crowd = crowdOf(m_world);
    double count = crowd * (58 + m_node.index() % 5) * breath + 3 * websockets();
    if (m_node.has(Trouble::VersionMismatch) || m_node.has(Trouble::GoroutinesOverThreshold))
        count *= 4.2;
    if (const auto since = m_node.since(Trouble::VersionLeaks))
        count += 8 * crowd * std::chrono::duration<double>(m_world.clock.now() - *since).count();
    if (isLeaking()) {
        // 3.8: over three times its peers whatever both breathe.
        count =
            count * 3.8 + 1.5 * crowd * std::chrono::duration<double>(m_world.clock.now() - *m_leakingSince).count();
    }
    return std::round(count);
}

HttpAnswer NodeMetrics::metrics(const HttpQuestion &question)
{
    const QByteArray path = question.path();
    HttpAnswer reply;
    if (path == "/metrics") {
        ++m_scrapes;
        reply = recorded("metrics");
        fillMetrics(reply);
    } else if (path == "/debug/pprof/goroutine" && !question.query("debug").isEmpty()) {
        reply = dump(question.query("debug") == "2");
    } else if (std::optional<HttpAnswer> other = m_node.diagnostics().profile(question)) {
        reply = *std::move(other);
    } else {
        // Go's own router, not the API's.
        reply = notFound(question);
        reply.headers = {{"Content-Type", "text/plain; charset=utf-8"},
                         {"X-Content-Type-Options", "nosniff"},
                         {"Date", ""},
                         {"Content-Length", ""}};
        reply.setBody("404 page not found\n");
    }
    m_node.stampNow(reply);
    return reply;
}

} // namespace rollcall::demo
