// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Clock.h"
#include "base/Utc.h"

#include <map>

namespace rollcall::test {

/// A clock that only moves when the test advances it. Timers fire inside advance(), in order, each at its own time.
class FakeClock final : public Clock
{
public:
    TimePoint now() const override { return m_now; }
    QDateTime utc() const override { return m_utc; }
    Milliseconds suspended() const override { return m_suspended; }
    std::unique_ptr<Timer> makeTimer(std::function<void()> fired) override;

    /// Advances the time by `step` and fires all timers that become due.
    void advance(Milliseconds step);
    /// Simulates a suspend: wall clock and suspended() advance, the monotonic clock and its timers do not.
    void sleep(Milliseconds length);
    /// Sets the wall clock back, as a user or a time server might.
    void setBack(Milliseconds by) { m_utc = m_utc.addMSecs(-by.count()); }
    /// Advances to the next timer and fires it. Returns false if there is none.
    bool advanceToNext();

private:
    class FakeTimer;
    TimePoint m_now{std::chrono::hours(1)};
    QDateTime m_utc = QDateTime(QDate(2026, 11, 20), QTime(20, 0), Utc);
    Milliseconds m_suspended{0};
    std::multimap<TimePoint, FakeTimer *> m_timers;
    void setNow(TimePoint when);
};

} // namespace rollcall::test
