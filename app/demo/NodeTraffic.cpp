// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "demo/NodeTraffic.h"
#include "demo/DemoNode.h"
#include <cmath>
#include <numbers>

namespace rollcall::demo {

void NodeTraffic::restart()
{
    m_series.clear();
    m_timers.clear();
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

void NodeTraffic::setLoad(double load)
{
    m_load = load;
    restart();
}

double NodeTraffic::takeArrivals()
{
    // Requests come in waves of five minutes around a steady rate; the integral of that only grows.
    constexpr double Turn = 2 * std::numbers::pi / 300;
    const double rate = m_load * (86 + 3 * (m_node.index() % 4));
    const double served = m_node.life().timeInRotation();
    const double before = m_arrived;
    m_arrived = std::max(before, rate * (served + 0.3 / Turn * (1 - std::cos(Turn * served))));
    return m_arrived - before;
}

/// `isPast`: the time before the process was first seen, when only its version can have been wrong.
void NodeTraffic::serve(double arrivals, bool isPast)
{
    const double delay =
        !isPast && m_node.has(Trouble::Slow) ? std::chrono::duration<double>(DemoNode::Slowness).count() : 0;
    for (const UserEndpoint &endpoint : userEndpoints()) {
        const RequestEffect effect = effectOn(m_node, endpoint.handler, isPast);
        const double usual =
            endpoint.seconds * (1 + 0.1 * std::sin(m_node.life().uptime() / 23 + 100 * endpoint.share));
        const auto add = [&](int status, double share, double extra) {
            const double requests = m_series[{endpoint.handler, endpoint.method, status}].add(
                arrivals * endpoint.share * effect.load * share, usual + extra + delay);
            countEffects(endpoint.handler, status, requests, isPast);
            if (requests > 0 && !endpoint.storeMethod.isEmpty())
                countTimers(endpoint, status, requests, effect.timer, extra);
        };
        add(endpoint.status, 1 - effect.share, effect.status == 0 ? effect.seconds : 0);
        if (effect.status != 0)
            add(effect.status, effect.share, effect.seconds);
    }
}

double NodeTraffic::Tally::add(double requests, double secondsEach)
{
    const double ended = std::floor(count + requests) - std::floor(count);
    count += requests;
    seconds += ended * secondsEach;
    return ended;
}

void NodeTraffic::countTimers(const UserEndpoint &endpoint, int status, double requests, RequestEffect::Timer slowed,
                              double extra)
{
    using enum RequestEffect::Timer;
    m_timers[{"db_store_time",
              "method=\"" + endpoint.storeMethod + (status < 400 ? R"(",success="true")" : R"(",success="false")")}]
        .add(requests, endpoint.seconds / 2 + (slowed == Store ? extra : 0));
    if (endpoint.storeMethod != "PostStore.Save" || m_node.life().release().isRecorded())
        return;
    m_timers[{"db_cache_time", R"(cache_name="channelById",operation="Get")"}].add(requests, 0.0004);
    m_timers[{"plugin_hook_time", R"(hook_name="MessageWillBePosted",plugin_id="github",success="true")"}].add(
        requests, 0.002 + (slowed == Hook ? extra : 0));
}

void NodeTraffic::countEffects(QByteArrayView handler, int status, double requests, bool isPast)
{
    if (handler == "login")
        m_counters[status == 200 ? "login_logins_total" : "login_logins_fail_total"] += requests;
    if (handler != "createPost" || status != 201 || m_node.life().release().isRecorded())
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
    if (const QByteArray handler = monitorHandlerOf(question); !handler.isEmpty())
        m_series[{handler, "GET", 200}].add(1, 0.001);
    else if (userHandlerOf(question).isEmpty())
        ++m_unnamed;
}

void NodeTraffic::countAnswer(const HttpQuestion &question, const HttpAnswer &answer, Milliseconds time)
{
    if (const QByteArray handler = userHandlerOf(question); !handler.isEmpty() && !m_node.isLimiting())
        m_series[{handler, question.method, answer.statusLine.mid(9, 3).toInt()}].add(1,
                                                                                      double(time.count() + 1) / 1000);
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
    const auto write = [&text](const QByteArray &name, const QByteArray &labels, const Tally &tally) {
        if (tally.count < 1)
            return; // a series appears with its first request
        text += "mattermost_" + name + "_sum{" + labels + "} " + goNumber(tally.seconds) + '\n';
        text += "mattermost_" + name + "_count{" + labels + "} " + goNumber(std::floor(tally.count)) + '\n';
    };
    for (const auto &[key, tally] : m_series) {
        const auto &[handler, method, status] = key;
        write("api_time",
              "handler=\"" + handler + "\",method=\"" + method + "\"," + client + "status_code=\"" +
                  QByteArray::number(status) + '"',
              tally);
    }
    for (const auto &[key, tally] : m_timers)
        write(key.first, key.second, tally);
    for (const auto &[name, count] : m_counters)
        text += "mattermost_" + name + ' ' + goNumber(std::floor(count)) + '\n';
    return text;
}

} // namespace rollcall::demo
