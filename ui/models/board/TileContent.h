// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/ClusterState.h"
#include "history/samples/Series.h"

#include <QString>
#include <algorithm>
#include <array>
#include <memory>
#include <span>
#include <vector>

namespace rollcall {

/// The number of targets in each state, indexed by State.
struct StateCounts
{
    std::array<int, 4> counts{};
    int of(State state) const { return counts[static_cast<std::size_t>(state)]; }
    void add(State state) { ++counts[static_cast<std::size_t>(state)]; }
    int total() const { return counts[0] + counts[1] + counts[2] + counts[3]; }
    bool operator==(const StateCounts &) const = default;
};

/// A point of a sparkline. `x` is from 0 (30 minutes ago) to 1 (now).
struct TrendPoint
{
    double x = 0;
    double y = 0;
    bool startsSegment = false; ///< follows a gap or restart, where the line is interrupted
    bool isRestart = false;     ///< first point after the target restarted
    bool operator==(const TrendPoint &) const = default;
};

/// The texts and values of one tile, without colours or sizes. Texts from nodes are safe to display.
struct TileContent
{
    State state = State::Unknown;
    bool isNode = true;
    bool isProxy = false;
    bool isDatabase = false;
    bool isPart = false;    ///< no target, so being unknown is no fault
    bool isLeader = false;  ///< presumably
    bool isStale = false;   ///< older than two intervals
    bool isOffline = false; ///< this computer has no network: shown in grey, whatever the last state was
    bool isPaused = false;
    bool isPlanned = false; ///< a procedure is working on it, and nothing else is wrong
    bool isGone = false;    ///< answered before, but no longer
    int index = 0;          ///< among the targets of its cluster, which gives a node its colour
    QString name;
    QString word;         ///< the state, or "Not asked yet"
    QString product;      ///< with version, and role if the product has any
    QString shortProduct; ///< where that does not fit: the version, or a proxy's reach or host
    QString role;         ///< what sets a node apart: its role, or a product other than the cluster's
    QString latency;      ///< empty if unknown
    QString load;         ///< number of goroutines or threads
    QString loadWords;    ///< the same with its unit
    QString reason;       ///< the cause of its state
    int moreReasons = 0;
    QString silence; ///< why its problems notify nobody; empty if they do
    QString corner;  ///< age, or time of the last contact; empty if neither matters
    std::vector<TrendPoint> trend;
    double trendHighest = 0;
    QString accessible; ///< everything as one sentence

    /// What a chip says after the name. The brief form ends at the first comma.
    QString detail(bool isBrief = false) const;

    /// The caller determines `isStale`, because it can change between snapshots. Ages are relative to `now`. `stored`
    /// is the trend from the history, oldest first, used up to the start of the snapshot's own data.
    static TileContent make(const ClusterState &cluster, const TargetState &target, bool isStale, TimePoint now,
                            std::span<const SeriesPoint> stored = {}, const QString &silence = {});
};

/// The axes that the sparklines of one cluster share. Values count from zero, and move in coarse steps, so that the
/// tiles are seldom all painted anew.
struct TrendScale
{
    double start = 1;   ///< the earliest TrendPoint::x
    double highest = 0; ///< of all tiles
    double calmest = 0; ///< the highest value of the lowest tile

    void add(const TileContent &tile);
    /// Tiles that are alike stay half empty, so that only one that stands out looks full.
    double top() const { return std::max({highest, 1.8 * calmest, 1.0}); }
    bool operator==(const TrendScale &) const = default;
};

using TileContentPtr = std::shared_ptr<const TileContent>;

/// The content of a cluster's header.
struct SectionContent
{
    QString name;
    QString environment;
    bool isProduction = false;
    QString verdict;
    QStringList silences; ///< see Silence
    State state = State::Unknown;
    StateCounts counts;
    bool isOffline = false;
    bool isPaused = false;
    int shown = 0; ///< number of tiles that match the filter
};

} // namespace rollcall
