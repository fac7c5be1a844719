// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Clock.h"
#include "probe/ProbeRun.h"

#include <functional>
#include <memory>
#include <span>
#include <vector>

namespace rollcall {

/// Decides when each probe runs, and runs it: intervals with jitter, limits on concurrent runs, back-off from unhealthy
/// or rate-limiting nodes, and a second attempt after `retryAfter`. Every probe has its own schedule, so a slow target
/// never delays another. A probe that is still in flight when it is due again skips that run.
class Scheduler
{
public:
    using Connect = ProbeRun::Connect;

    struct Options
    {
        int maxInFlight = 512; ///< over all targets; further probes start in the order in which they came due
        int maxInFlightPerTarget = 8;
        double jitter = 0.1; ///< fraction of the interval by which the time between two runs may vary
        unsigned seed = 0;   ///< fixed, so that a run in virtual time repeats
        /// Regular runs start together at multiples of this, without jitter, so that the processor can sleep in
        /// between. Only for intervals of at least three times as much. 0: never.
        Milliseconds batch{0};
        /// The longest interval during back-off, while a target is unhealthy or limits the rate (429, Retry-After).
        Milliseconds longestBackOff{120000};
        bool recordsLateness = false; ///< enables takeLateness()
        Connect connect = {};         ///< opens TCP connections; empty: TcpConnect::start()
        /// Called after the computer woke from suspend. By then, kept connections are closed, runs in flight are
        /// dropped and a new sweep has begun.
        std::function<void()> woke = {};
    };
    using Answered = std::function<void(Answer &&)>;

    virtual ~Scheduler() = default;

    /// Replaces the set of probes. Probes with a known target and id keep their schedule; runs of removed probes are
    /// dropped. A run in flight continues only if the spec is the same object; otherwise the probe runs again.
    virtual void setProbes(std::vector<ProbeSpecPtr> probes) = 0;
    /// Starts the regular runs. The first sweep is spread over one second, or over the interval if that is shorter.
    /// Before start(), only probeNow() and probeAt() run anything, which is enough for a single round.
    virtual void start() = 0;
    /// Stops all runs and drops those in flight or requested. resume() starts a sweep at once.
    virtual void pause() = 0;
    virtual void resume() = 0;
    virtual bool isPaused() const = 0;
    /// Runs these probes now, in addition to their schedule. Skips probes that are in flight, and sparing ones that
    /// started less than an interval ago.
    virtual void probeNow(std::span<const ProbeSpecPtr> probes) = 0;
    /// Runs a probe once at the given time, for second attempts and repeated requests. If it is in flight then, it runs
    /// again as soon as that run has ended.
    virtual void probeAt(const ProbeSpecPtr &probe, TimePoint when) = 0;
    /// Reports the result of a target's last primary probe. While the target is ill, its other probes run less often,
    /// doubling the interval up to the limit; the primary probe keeps its interval, so that a recovery is noticed
    /// within one. `retryAfter` is what a 429 asked for, or zero: no regular probe of the target runs until then, and
    /// afterwards all of them, including the primary one, run less often. Once the target is healthy, normal intervals
    /// return.
    virtual void setHealth(TargetId target, bool isIll, Milliseconds retryAfter) = 0;
    /// Reports the result of a sparing probe. Growing: its interval doubles, up to five minutes. ForGood: no more
    /// regular runs until setProbes() brings a different spec. probeNow() and probeAt() still work. Barred: the same,
    /// but they do nothing either.
    enum class Rest { None, Growing, ForGood, Barred };
    virtual void setRest(const ProbeSpecPtr &probe, Rest rest) = 0;
    virtual int inFlight() const = 0;
    /// Whether nothing is in flight and no run requested by probeNow() or probeAt() is pending.
    virtual bool isIdle() const = 0;
    /// Whether nothing is in flight or due now. Unlike isIdle(), ignores runs requested for later.
    virtual bool isQuiet() const = 0;
    /// How late each run since the last call started, in starting order. For the benchmark; empty unless
    /// Options::recordsLateness is set.
    virtual std::vector<Milliseconds> takeLateness() = 0;

    /// `answered` runs from the event loop, once for each exchange of every run that was not dropped.
    static std::unique_ptr<Scheduler> make(Clock &clock, HttpClient &http, WebSocketClient &sockets,
                                           const Options &options, Answered answered);
};

} // namespace rollcall
