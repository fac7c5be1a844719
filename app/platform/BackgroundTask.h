// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "platform/Job.h"

#include <QObject>
#include <chrono>
#include <functional>
#include <memory>
#include <optional>

// Runs work that may block forever, such as a file access on a network mount whose server is gone, on other threads.
// Nobody joins these threads, not even at exit, so `work` must own everything it touches.

namespace rollcall {

/// `done` runs once on this thread, never from inside this call. The number of threads is limited; while all of them
/// are blocked, further work is queued.
Job runInBackground(std::function<void()> work, std::function<void()> done);

/// For work that must not be cancelled, such as saving a file. Only `done` is dropped once `context` is gone.
void runInBackground(QObject *context, std::function<void()> work, std::function<void()> done);

// Both with a result.
template <class Result>
Job runInBackground(std::function<Result()> work, std::function<void(Result &&)> done)
{
    const auto result = std::make_shared<std::optional<Result>>();
    return runInBackground([result, work = std::move(work)] { result->emplace(work()); },
                           [result, done = std::move(done)] { done(*std::move(*result)); });
}

template <class Result>
void runInBackground(QObject *context, std::function<Result()> work, std::function<void(Result &&)> done)
{
    const auto result = std::make_shared<std::optional<Result>>();
    runInBackground(
        context, [result, work = std::move(work)] { result->emplace(work()); },
        [result, done = std::move(done)] { done(*std::move(*result)); });
}

/// Enough for slow disks and networks.
inline constexpr std::chrono::milliseconds Patience{3000};
/// Too short for a user to notice.
inline constexpr std::chrono::milliseconds AtOnce{100};

/// Blocks until `work` is done, for callers that need the result at once. Returns false if `work` was blocked for that
/// long, or after giveUpWaiting(). While one call's work is still blocked, other calls wait for AtOnce at most. Time
/// spent waiting for a CPU does not count, so a busy machine causes no timeout.
bool runWithTimeout(std::function<void()> work, std::chrono::milliseconds patience = Patience);

/// As above, with a result; nullopt on timeout.
template <class Result>
std::optional<Result> runWithTimeout(std::function<Result()> work, std::chrono::milliseconds patience = Patience)
{
    const auto result = std::make_shared<std::optional<Result>>();
    const bool isDone = runWithTimeout([result, work = std::move(work)] { result->emplace(work()); }, patience);
    return isDone ? std::move(*result) : std::nullopt;
}

/// Ends all waiting in runWithTimeout(), now and later, because the program is about to exit. Async-signal-safe.
void giveUpWaiting();

/// A thread for writing, which is waited for as long as it gets anywhere, even after giveUpWaiting().
class DetachedThread
{
public:
    DetachedThread() = default;
    explicit DetachedThread(std::function<void()> work);

    bool isDone() const;
    /// False if it was blocked for that long without a break. It then goes on alone.
    bool wait(std::chrono::milliseconds patience = Patience) const;

private:
    friend bool runWithTimeout(std::function<void()> work, std::chrono::milliseconds patience);
    struct Awaited;
    std::shared_ptr<Awaited> m_awaited;
};

/// Whether any work that was started here has not returned yet.
bool isWorkRunning();

} // namespace rollcall
