// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "demo/DemoCluster.h"
#include "net/HttpClient.h"
#include "secrets/SecretStore.h"
#include "support/FakeClock.h"
#include "trust/Agreements.h"
#include "trust/TrustPlan.h"
#include "watch/Watch.h"

#include <QAbstractEventDispatcher>
#include <QCoreApplication>
#include <QFile>
#include <QTimer>
#include <gtest/gtest.h>

namespace rollcall::test {

/// Real requests whose time limits and latencies go by another clock.
class ClockedHttp final : public HttpClient
{
public:
    explicit ClockedHttp(Clock &clock) : m_clock(clock), m_real(HttpClient::make(clock)) {}

    std::unique_ptr<HttpCall> start(std::shared_ptr<const HttpRequest> request, Finished finished) override
    {
        auto call = std::make_unique<Call>();
        call->open = m_open;
        call->limit = m_clock.makeTimer([each = call.get()] { each->cancel(); });
        call->limit->startAt(m_clock.now() + request->timeout);
        const auto patient = std::make_shared<HttpRequest>(*request);
        patient->timeout = std::chrono::hours(1);
        call->real = m_real->start(patient, [this, each = call.get(), sent = m_clock.now(), limit = request->timeout,
                                             finished](HttpResult &&result) {
            result.timings.total = std::chrono::duration_cast<std::chrono::microseconds>(m_clock.now() - sent);
            if (result.failure == NetFailure::Cancelled && result.timings.total >= limit)
                result.failure = NetFailure::Timeout;
            each->open.reset();
            finished(std::move(result));
        });
        return call;
    }
    bool isWaiting() const { return m_open.use_count() > 1; }
    void closeConnections() override { m_real->closeConnections(); }

private:
    struct Call final : HttpCall
    {
        std::unique_ptr<HttpCall> real;
        std::unique_ptr<Timer> limit;
        std::shared_ptr<int> open;
        void cancel() override { real->cancel(); }
    };

    Clock &m_clock;
    std::unique_ptr<HttpClient> m_real;
    std::shared_ptr<int> m_open = std::make_shared<int>();
};

/// Reads secrets without another thread, which virtual time would not wait for.
class ImmediateFiles final : public SecretStore
{
public:
    void read(const QString &name, std::function<void(Result<Secret>)> done) override
    {
        QFile file(name);
        EXPECT_TRUE(file.open(QIODevice::ReadOnly));
        QMetaObject::invokeMethod(
            &m_context, [done = std::move(done), text = file.readAll().trimmed()] { done(Secret(text)); },
            Qt::QueuedConnection);
    }

private:
    QObject m_context;
};

/// The built-in cluster and a watch of it, on one thread. Time moves on only when neither has anything to do.
class WatchedDemo
{
public:
    WatchedDemo(int nodes, bool hasCanary, const QString &product = QStringLiteral("mattermost"),
                bool readsLogs = false, WatchObserver *history = nullptr)
        : demo({.product = product, .nodes = nodes, .canary = hasCanary, .clock = &clock})
    {
        EXPECT_TRUE(demo.start().ok());
        ClusterFile file = ClusterFile::parse(demo.clusterFile(), QStringLiteral("demo")).value();
        file.interval = ClusterFile().interval;
        file.retryAfter = ClusterFile().retryAfter;
        m_agreements.agreeForThisRun(agreementsFor(file));
        Watch::Options options;
        options.agreements = &m_agreements;
        options.isBuiltIn = true;
        options.readsLogs = readsLogs;
        options.seed = 1;
        options.history = history;
        options.shortestSnapshot = std::chrono::seconds(1);
        m_watch =
            std::make_unique<Watch>(std::move(file), clock, m_http, SecretStores{nullptr, nullptr, &m_files}, options);
        m_watch->start();
    }

    const ClusterState &state() const { return stableOf(*m_watch->state()); }

    Watch &watch() { return *m_watch; }
    ClusterStatePtr snapshot() const { return m_watch->state(); }

    /// Whether the condition came true within so much virtual time.
    bool runUntil(Milliseconds longest, const std::function<bool()> &isDone)
    {
        for (const TimePoint end = clock.now() + longest; !isDone(); clock.advance(Milliseconds(100))) {
            if (clock.now() >= end)
                return false;
            for (int idle = 0; idle < 3;)
                idle = QAbstractEventDispatcher::instance()->processEvents(QEventLoop::AllEvents) ? 0 : idle + 1;
            if (m_http.isWaiting()) { // the node hangs, or a busy kernel has not delivered yet
                QTimer limit;
                limit.start(2);
                QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
            }
            QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
        }
        return true;
    }

    FakeClock clock;
    DemoCluster demo;

private:
    ClockedHttp m_http{clock};
    Agreements m_agreements{QString()};
    ImmediateFiles m_files;
    std::unique_ptr<Watch> m_watch;
};

} // namespace rollcall::test
