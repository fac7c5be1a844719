// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/tracking/activities/ExtraTime.h"
#include "health/tracking/activities/FailureTrack.h"
#include "health/tracking/activities/SlownessTrack.h"
#include "health/tracking/activities/Streak.h"

#include <functional>
#include <map>

namespace rollcall {

/// What the counters of all nodes, or the access log, say of one way of an activity.
struct WayReading
{
    struct Trouble
    {
        bool isProven = false;
        bool isLikely = false;       ///< enough if a part that it needs fails too
        std::vector<TargetId> nodes; ///< empty: no node is known to be spared
        Attempts attempts;           ///< on those nodes, lately
    };

    const ActivityWay *way = nullptr;
    Attempts recent;    ///< the last minute, or else the last twenty attempts; without any, the totals since the start
    double seconds = 0; ///< that they span; 0: they are the totals
    Attempts total;     ///< since the watch began
    double perMinute = 0;
    double usualSeconds = 0;
    std::optional<TimePoint> workedAt;    ///< when a success was last read; forgotten with a trouble
    std::optional<TimePoint> lastSuccess; ///< by the line of the access log, which is more exact
    bool hasEverWorked = false;
    bool isInDoubt = false;
    Trouble failing, slow;
    EvidencePtr extraTime;
    Streak streak;
    bool hasFallenSilent = false; ///< against its habit
    // Of the access log.
    bool isLogged = false;
    bool hasOnlyErrors = false; ///< the log seems to leave out the attempts that worked
    int status = 0;             ///< of the last failure
    double givenUp = 0;         ///< since the watch began, in rounds without a success; not part of `total`
    int crowd = 0; ///< clients that were failing at the last failure, up to three; three also if they are most users
};

/// One reading of each node that gave one, or of the access log.
struct ActivityRound
{
    struct OfNode
    {
        AttemptsByWay added;
        double seconds = 0;
        double worked = 0; ///< in all activities
    };

    std::map<TargetId, OfNode> nodes;
    const AccessRound *logged = nullptr; ///< in place of `nodes`
    bool hasOnlyErrors = false;          ///< of the log
    std::optional<TimePoint> loggedFrom; ///< the time of its first line
    double worked = 0;
    double presence = 0;    ///< attempts that only users who are logged in make
    double otherFailed = 0; ///< requests of no activity
    double seconds = 0;
    TimePoint at;
    TimePoint earliest = TimePoint::max(); ///< the start of the longest of its spans
    double noticed = 0;                    ///< `rules.slow` in seconds
    bool isLast = false;
};

/// Follows one way of an activity, on the whole cluster and on each node.
class WayTracker
{
public:
    explicit WayTracker(int index);

    /// `allWorked` counts the successes of all activities in the same time.
    void begin(const Attempts &totals, double allWorked);
    void add(const ActivityRound &round, const NodeTimers &timers);
    /// Once the cause of its trouble is gone, only attempts after `from` can show that the trouble is not.
    void noteCause(bool hasCause, TimePoint from);
    /// Takes its streak for a fault.
    void prove();
    /// The canary has failed in the same way, or has succeeded since the last failure.
    void noteCanary(bool hasWorked);
    /// Forgets the trouble, but not what is usual.
    void forget();
    /// `successors` has the new id of each target.
    void renumber(const std::vector<TargetId> &successors);

    /// What is usual and whether it fails, for a later watch.
    QJsonObject memory() const;
    void recall(const QJsonObject &memory, Milliseconds age);
    /// The share of attempts that are refused or given up while all is well. One in a hundred is assumed at first.
    double usualLoss() const { return (m_dropped + 1) / (m_worked + m_dropped + 100); }
    const WayReading &reading() const { return m_reading; }

private:
    struct Tracks
    {
        FailureTrack failures;
        SlownessTrack slowness;
        Attempts episode; ///< of a node, since the trouble began
        TimePoint usedAt;

        void reset();
        int rounds() const { return std::max(failures.rounds(), slowness.rounds()); }
        bool isTroubled() const { return failures.isFailing() || slowness.isSlow(); }
    };

    enum class Proof { None, Some, Full };

    struct Stretch
    {
        Attempts attempts;
        double start = 0; ///< in watched seconds
    };

    Attempts addToNodes(const ActivityRound &round, const Attempts &sum, double limit);
    void addToWindow(const Attempts &sum, double seconds, bool wasTroubled);
    WayReading::Trouble troubleBy(const std::function<Proof(const Tracks &)> &proofOf,
                                  const std::function<bool(const Attempts &)> &isBad) const;
    LoggedAttempts attemptsIn(const ActivityRound &round);
    void findTroubles(double limit, bool isLast);

    int m_index;
    Tracks m_all;
    SlownessTrack m_calm; ///< that of all, when no node was last in doubt
    std::map<TargetId, Tracks> m_nodes;
    std::vector<Stretch> m_window;
    ExtraTime m_extraTime;
    WayReading m_reading;
    double m_watched = 0, m_doubtedFrom = 0; ///< seconds
    double m_worked = 0, m_allWorked = 0;    ///< over about a day
    TimePoint m_countsFrom = TimePoint::min();
    double m_dropped = 0; ///< for usualLoss(), over about a day
    double m_limit = 0;   ///< of slowness in the last round
    bool m_hasCause = false;
    bool m_hasCanaryFailed = false;
};

/// By the index in activityWays().
using WayTrackers = std::map<int, WayTracker>;

/// Proves the streaks that need more than their own failures: those of the other ways, or a change of the settings.
void judgeStreaks(WayTrackers &ways, std::optional<TimePoint> changedAt);

} // namespace rollcall
