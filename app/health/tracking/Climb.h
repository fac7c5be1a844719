// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Clock.h"

#include <QtGlobal>
#include <cstdint>
#include <optional>
#include <span>
#include <utility>
#include <vector>

namespace rollcall {

/// A sustained rise in the number of goroutines.
struct Climb
{
    double perMinute = 0;
    double slopeError = 0; ///< standard error of perMinute
    double begin = 0;      ///< goroutines at the start of the window, on the fitted line
    double level = 0;      ///< goroutines now, on the fitted line
    double scatter = 0;    ///< standard deviation of the values around the line
    double levelError = 0; ///< standard error of `level`
    double share = 0;      ///< growth over the window / growth required of a climb of that length
    Milliseconds window{0};
    double wayShare = 0;                ///< growth / distance from `begin` to the threshold; 0: no threshold
    int scale = 0;                      ///< index of the window length; see GoroutineTracker::levelBefore()
    std::optional<double> aboveOwn;     ///< level / the node's own peak at this hour on previous days; absent: unknown
    int daysKnown = 0;                  ///< number of those days
    std::optional<Milliseconds> uptime; ///< since the last known restart
    bool operator==(const Climb &) const = default;

    double growth() const { return level / begin - 1; } ///< relative to `begin`
};

/// Time left until a climb reaches a threshold.
struct Crossing
{
    Milliseconds expected{0};
    /// Nine out of ten such climbs reach the threshold between these two (measured; see the benchmark `leaks`). No
    /// `latest`: too far off to predict.
    Milliseconds earliest{0};
    std::optional<Milliseconds> latest;
};

/// Absent if the threshold has already been reached.
std::optional<Crossing> crossingOf(const Climb &climb, double threshold);

/// Tells a sustained climb of one node's goroutines from daily waves, restarts, warm-up and spikes. Covers the last
/// half hour value by value (kept by the owner), 72 hours as ten-minute medians, and eight days as hourly peaks of
/// those medians. Takes less than 3 KB per node. Pure: times come with the values.
class GoroutineTracker
{
public:
    using Trend = std::span<const std::pair<TimePoint, double>>;
    /// Time covered by one value of `Memory::slots`, in milliseconds.
    static constexpr qint64 SlotLength = 600'000;

    /// Adds the newest value: the last of `trend`, which holds the last half hour, oldest first. `utc` is its time in
    /// milliseconds since 1970. `startTime` is when the process started, in seconds since 1970, if known. `threshold`
    /// is the number of goroutines above which the node counts as unhealthy, if there is one.
    void add(Trend trend, qint64 utc, std::optional<double> startTime, std::optional<double> threshold);

    /// A value from before the first add().
    struct Remembered
    {
        qint64 utc = 0; ///< milliseconds since 1970; the value covers the ten minutes around it
        double value = 0;
        bool isUsual = true;    ///< false: was reported as a climb at the time, so it is no baseline for later days
        bool isReading = false; ///< a single one, from the last minutes of a watch that reported a climb
    };
    void remember(const Remembered &past);
    /// Goes on reporting the climb that the readings among these show, oldest first, for as long as it lasts.
    void resume(std::span<const Remembered> past);

    /// Climbs over hours and over minutes that the node's own history does not explain. tellClimbs() then compares them
    /// with the node's siblings.
    struct Candidates
    {
        std::optional<Climb> slow;
        std::optional<Climb> fast;
        bool operator==(const Candidates &) const = default;
    };
    const Candidates &candidates() const { return m.candidates; }
    /// Sets the climb that remains after the comparison with the siblings, and returns the one to report. A reported
    /// climb stays reported until it has been over for a while. Meanwhile the criteria are relaxed, and its values are
    /// no baseline for later days.
    const std::optional<Climb> &tell(std::optional<Climb> own);
    const std::optional<Climb> &told() const { return m.told; }

    /// The level at the start of the window of this scale. Absent if unknown or if the node has restarted since.
    std::optional<double> levelBefore(int scale, Trend trend) const;
    /// The level of the newest values; absent if there are none.
    static std::optional<double> levelOf(Trend trend);

    /// Values at regular intervals; gaps are NaN.
    struct Row
    {
        qint64 first = 0; ///< index of the first value's interval
        std::vector<float> values;

        void put(qint64 step, double value, std::size_t most);
        void raise(qint64 step, double value, std::size_t most);
        std::optional<double> at(qint64 step) const;
    };
    /// How long a candidate has persisted.
    struct Lasting
    {
        std::optional<qint64> since;
        qint64 seenAt = 0;

        void take(std::optional<Climb> &kept, std::optional<Climb> found, qint64 utc);
    };
    /// The tracker's whole state, for recordings.
    struct Memory
    {
        Row slots; ///< ten-minute medians
        Row hours; ///< hourly peaks of the medians
        std::optional<double> startTime;
        std::optional<TimePoint> restart; ///< earlier values belong to another process
        std::optional<qint64> startedUtc; ///< start of the current process, if known
        qint64 slot = -1;                 ///< the slot being filled
        qint64 utc = 0;                   ///< time of the newest value
        Candidates candidates;
        Lasting slowLasting;
        Lasting fastLasting;
        std::optional<Climb> slow; ///< found when the last slot was completed
        std::optional<Climb> told;
        qint64 ownAt = 0; ///< when a climb was last confirmed

        /// Whether all values are within the bounds that a GoroutineTracker keeps.
        bool isSound() const;
    };
    const Memory &memory() const { return m; }
    /// Replaces the state. `memory` must be sound.
    void setMemory(Memory memory) { m = std::move(memory); }

private:
    void noticeRestart(Trend trend, qint64 utc, std::optional<double> startTime);
    void closeSlot(qint64 slot, double value);
    void forgetClimbs();
    struct Usual
    {
        double highest = 0;
        int days = 0;
    };
    std::optional<Usual> usualAt(qint64 utc) const;
    Trend sinceRestart(Trend trend) const;
    void fillSlot(Trend trend, qint64 utc);
    std::optional<Climb> over(int scale, Trend trend, qint64 utc, std::optional<double> threshold) const;
    std::optional<Climb> judged(int scale, std::span<const std::pair<double, double>> points, double level, qint64 utc,
                                std::optional<double> threshold) const;

    Memory m;
};

/// A live node that reports its goroutines; siblings are nodes of the same product.
struct ClimbingNode
{
    GoroutineTracker *past = nullptr;
    GoroutineTracker::Trend trend; ///< not empty
};

/// Compares the siblings with each other and updates GoroutineTracker::told() of each.
void tellClimbs(std::span<const ClimbingNode> siblings);

} // namespace rollcall
