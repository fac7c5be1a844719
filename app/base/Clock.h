// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QDateTime>
#include <chrono>
#include <functional>
#include <memory>

namespace rollcall {

/// A point on the monotonic clock. Always obtained from a Clock, never from std::chrono directly, so that tests control
/// time.
using TimePoint = std::chrono::steady_clock::time_point;
using Milliseconds = std::chrono::milliseconds;

/// A single-shot timer. Destroying it cancels it.
class Timer
{
public:
    virtual ~Timer() = default;
    /// Fires once at `when`, or on the next turn of the event loop if that is past. Replaces an earlier start.
    virtual void startAt(TimePoint when) = 0;
    virtual void stop() = 0;
    virtual bool isActive() const = 0;
};

/// The engine's only source of time and timers, so that tests can replace it.
class Clock
{
public:
    virtual ~Clock() = default;
    virtual TimePoint now() const = 0;
    /// Wall clock, UTC.
    virtual QDateTime utc() const = 0;
    /// How long this machine has been suspended in total since boot.
    virtual Milliseconds suspended() const = 0;
    /// `fired` runs from the event loop, never from inside startAt().
    virtual std::unique_ptr<Timer> makeTimer(std::function<void()> fired) = 0;
};

} // namespace rollcall
