// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "net/Hang.h"
#include "net/Hanging.h"
#include "net/HttpClient.h"
#include "support/FakeClock.h"

#include <QAbstractEventDispatcher>
#include <QCoreApplication>
#include <QTimer>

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
                                             isTls = request->url.scheme() == u"https", finished](HttpResult &&result) {
            result.timings.total = std::chrono::duration_cast<std::chrono::microseconds>(m_clock.now() - sent);
            if (result.failure == NetFailure::Cancelled && result.timings.total >= limit)
                result.failure = NetFailure::Timeout;
            if (result.failure == NetFailure::Timeout)
                result.detail = isTls && !result.certificate ? QString(StalledHandshake)
                                                             : QString(QStringLiteral("no answer") + AcceptedButSilent);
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

/// For clients and servers on one thread. Time moves on only when none of them has anything to do.
struct VirtualTime
{
    /// Whether the condition came true within so much virtual time.
    bool runUntil(Milliseconds longest, const std::function<bool()> &isDone, Milliseconds step = Milliseconds(100))
    {
        for (const TimePoint end = clock.now() + longest; !isDone(); clock.advance(step)) {
            if (clock.now() >= end)
                return false;
            for (int idle = 0; idle < 3;)
                idle = QAbstractEventDispatcher::instance()->processEvents(QEventLoop::AllEvents) ? 0 : idle + 1;
            if (http.isWaiting()) { // the node hangs, or a busy kernel has not delivered yet
                QTimer limit;
                limit.start(2);
                QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
            }
            QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
        }
        return true;
    }

    FakeClock clock;
    ClockedHttp http{clock};
};

} // namespace rollcall::test
