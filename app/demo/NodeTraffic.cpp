// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "demo/NodeTraffic.h"
#include "demo/DemoNode.h"
#include "demo/PartFaults.h"
#include <array>
#include <cmath>
#include <numbers>

namespace rollcall::demo {

namespace {

enum class Resource { Anything, Posts, Files };

struct UserEndpoint
{
    const char *handler;
    const char *method;
    int status;
    double share;
    double seconds;
    Resource resource = Resource::Anything;
};

constexpr std::array UserEndpoints{
    UserEndpoint{"completeOAuth", "GET", 307, 0.008, 0.04},
    UserEndpoint{"createPost", "POST", 201, 0.25, 0.011, Resource::Posts},
    UserEndpoint{"getChannel", "GET", 200, 0.11, 0.002},
    UserEndpoint{"getFile", "GET", 200, 0.08, 0.006, Resource::Files},
    UserEndpoint{"getPostsForChannel", "GET", 200, 0.39, 0.008, Resource::Posts},
    UserEndpoint{"getUser", "GET", 200, 0.095, 0.002},
    UserEndpoint{"getUserByUsername", "GET", 404, 0.002, 0.003},
    UserEndpoint{"login", "POST", 200, 0.025, 0.09},
    UserEndpoint{"uploadFileStream", "POST", 201, 0.04, 0.02, Resource::Files},
};

/// The share of the requests for a resource that a fault makes fail, and how long each takes to fail.
struct RequestFailure
{
    Trouble trouble;
    Resource resource;
    double share;
    double seconds = 0.004;
};

constexpr double QueryTimeout = 30;

/// The first that fits counts. Caches answer a few requests without the database.
constexpr std::array RequestFailures{
    RequestFailure{Trouble::FilestoreUnhealthy, Resource::Files, 1},
    RequestFailure{Trouble::PrimaryDown, Resource::Anything, 0.9},
    RequestFailure{Trouble::DatabaseUnhealthy, Resource::Anything, 0.9},
    RequestFailure{Trouble::DatabaseHangs, Resource::Anything, 0.9, QueryTimeout},
    RequestFailure{Trouble::PostsLocked, Resource::Posts, 1, QueryTimeout},
    RequestFailure{Trouble::RequestsFail, Resource::Anything, 0.7},
    RequestFailure{Trouble::ConnectionsUsedUp, Resource::Anything, 0.2},
    RequestFailure{Trouble::VersionMismatch, Resource::Posts, 0.14},
};

} // namespace

void NodeTraffic::restart()
{
    m_series.clear();
    m_counters = {{"login_logins_total", 0}, {"login_logins_fail_total", 0}};
    m_unnamed = m_arrived = 0;
    serve(takeArrivals(), true);
}

void NodeTraffic::catchUp()
{
    const double arrivals = takeArrivals();
    // The rate limiter answers before a request is counted.
    if (m_isProxyForwarding && m_node.isUp() && !m_node.has(Trouble::Hang) && !m_node.isLimiting())
        serve(arrivals, false);
}

void NodeTraffic::setProxyForwarding(bool isForwarding)
{
    catchUp();
    m_isProxyForwarding = isForwarding;
}

double NodeTraffic::takeArrivals()
{
    // Requests come in waves of five minutes around a steady rate; the integral of that only grows.
    constexpr double Turn = 2 * std::numbers::pi / 300;
    // So many that the one second between the two readings of a check gives a clear share.
    const double rate = 246 + 8 * (m_node.index() % 4);
    const double served = m_node.life().timeInRotation();
    const double before = m_arrived;
    m_arrived = std::max(before, rate * (served + 0.3 / Turn * (1 - std::cos(Turn * served))));
    return m_arrived - before;
}

/// `isPast`: the time before the process was first seen, when only its version can have been wrong.
void NodeTraffic::serve(double arrivals, bool isPast)
{
    const auto has = [&](Trouble trouble) {
        return m_node.has(trouble) && (!isPast || trouble == Trouble::VersionMismatch);
    };
    const double delay = has(Trouble::Slow) ? std::chrono::duration<double>(DemoNode::Slowness).count() : 0;
    for (const UserEndpoint &endpoint : UserEndpoints) {
        if (endpoint.resource == Resource::Files && has(Trouble::FilestoreHangs))
            continue; // requests count when they end
        const auto add = [&](int status, double share, double seconds) {
            Tally &tally = m_series[{endpoint.handler, endpoint.method, status}];
            const double before = std::floor(tally.count);
            tally.count += arrivals * endpoint.share * share;
            tally.seconds += (std::floor(tally.count) - before) * (seconds + delay);
            countEffects(endpoint.handler, status, std::floor(tally.count) - before, isPast);
        };
        if (const auto *refusal = isPast ? nullptr : refusalOf(m_node, endpoint.handler)) {
            add(refusal->status.left(3).toInt(), 1, endpoint.seconds);
            continue;
        }
        const auto failure = std::ranges::find_if(RequestFailures, [&](const RequestFailure &each) {
            return has(each.trouble) && (each.resource == Resource::Anything || each.resource == endpoint.resource);
        });
        const bool fails = failure != RequestFailures.end();
        add(endpoint.status, fails ? 1 - failure->share : 1, endpoint.seconds);
        if (fails) // a login masks its errors
            add(QByteArrayView(endpoint.handler) == "login" ? 401 : 500, failure->share, failure->seconds);
    }
}

void NodeTraffic::countEffects(QByteArrayView handler, int status, double requests, bool isPast)
{
    if (handler == "login")
        m_counters[status == 200 ? "login_logins_total" : "login_logins_fail_total"] += requests;
    if (handler != "createPost" || m_node.life().release().isRecorded())
        return;
    m_counters[R"(db_cache_time_count{cache_name="channelById",operation="Get"})"] += requests;
    if (status != 201)
        return;
    m_counters["post_emails_sent_total"] += requests / 20; // counts attempts
    if (!isPast && m_node.has(Trouble::PushDown)) {
        m_counters[R"(notifications_error{platform="ios",reason="push_proxy_send_error",type="push"})"] += requests / 2;
        return;
    }
    for (const char *name : {"post_pushes_sent_total", R"(notifications_total{platform="ios",type="push"})",
                             R"(notifications_success{platform="ios",type="push"})"})
        m_counters[name] += requests / 2;
}

void NodeTraffic::countRequest(const HttpQuestion &question)
{
    static const std::map<QByteArray, QByteArray> handlers{
        {"/api/v4/system/ping", "getSystemPing"},
        {"/api/v4/cluster/status", "getClusterStatus"},
        {"/api/v4/config", "getConfig"},
        {"/api/v4/config/client", "getClientConfig"},
        {"/api/v4/license/client", "getClientLicense"},
        {"/api/v4/plugins/statuses", "getPluginStatuses"},
        {"/api/v4/system/schema/version", "getAppliedSchemaMigrations"},
        {"/api/v4/logs", "getLogs"}};
    const auto handler = handlers.find(question.path());
    if (handler == handlers.end() && !question.path().startsWith("/api/v4/jobs/type/")) {
        ++m_unnamed;
        return;
    }
    Tally &tally = m_series[{handler == handlers.end() ? QByteArray("getJobsByType") : handler->second, "GET", 200}];
    ++tally.count;
    tally.seconds += 0.001;
}

double NodeTraffic::total(int leastStatus) const
{
    double sum = 0;
    for (const auto &[labels, tally] : m_series)
        sum += std::get<int>(labels) >= leastStatus ? std::floor(tally.count) : 0;
    return sum;
}

double NodeTraffic::requests() const
{
    return total(0) + m_unnamed;
}

double NodeTraffic::errors() const
{
    return total(400);
}

QByteArray NodeTraffic::samples() const
{
    const QByteArray client =
        m_node.life().release().isRecorded() ? "" : R"(origin_client="web",page_load_context="",)";
    QByteArray text;
    for (const auto &[key, tally] : m_series) {
        if (tally.count < 1)
            continue; // a series appears with its first request
        const auto &[handler, method, status] = key;
        const QByteArray labels = "{handler=\"" + handler + "\",method=\"" + method + "\"," + client +
                                  "status_code=\"" + QByteArray::number(status) + "\"} ";
        text += "mattermost_api_time_sum" + labels + goNumber(tally.seconds) + '\n';
        text += "mattermost_api_time_count" + labels + goNumber(std::floor(tally.count)) + '\n';
    }
    for (const auto &[name, count] : m_counters)
        text += "mattermost_" + name + ' ' + goNumber(std::floor(count)) + '\n';
    return text;
}

} // namespace rollcall::demo
