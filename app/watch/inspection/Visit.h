// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Clock.h"
#include "bundle/collect/BundleSource.h"
#include "host/HostAccess.h"

namespace rollcall {

/// The requests of one reading. They end together: when the last is answered, at the deadline, or with this object.
class Visit final : public QObject
{
public:
    using Answered = std::function<void(const HostCommand &, const HostOutcome &, const QByteArray &output)>;

    /// The deadline is `timeout` after the last request. `over` runs from the event loop.
    Visit(Clock &clock, Milliseconds timeout, std::function<void()> over);

    /// Passes on the whole output of each command.
    static void listen(HostCollection &collection, QObject *context, Answered answered);
    void run(std::unique_ptr<HostCollection> collection, Answered answered);
    /// Needs `source`.
    void ask(BundleSource::Wish wish);
    /// Also waits for release(). That sets no deadline, so it is for work with a limit of its own.
    void hold();
    void release();
    /// What to do once the requests have ended. It may make more; otherwise the visit is over.
    void then(std::function<void()> next) { m_next = std::move(next); }

    Milliseconds timeout() const { return m_timeout; }
    /// Whether the deadline has ended a request.
    bool isLate() const { return m_isLate; }
    bool isOver() const { return !m_over; }

    std::unique_ptr<BundleSource> source;

private:
    void expect(int more);
    void goOn();

    Clock &m_clock;
    Milliseconds m_timeout;
    std::function<void()> m_over, m_next;
    std::unique_ptr<Timer> m_timer;
    int m_open = 0;
    bool m_isHeld = false;
    bool m_isLate = false;
    std::vector<std::unique_ptr<BundleSource::Exchange>> m_exchanges;
    std::vector<std::unique_ptr<HostCollection>> m_collections;
};

} // namespace rollcall
