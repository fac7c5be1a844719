// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/models/OpenClusters.h"

#include <QObject>
#include <map>
#include <span>
#include <unordered_map>

namespace rollcall {

/// The part of each sparkline from before this program started, read from the history. One query per cluster covers all
/// its targets; newer data comes from the snapshots.
class StoredTrends final : public QObject
{
    Q_OBJECT

public:
    /// The time span of a sparkline.
    static constexpr std::chrono::minutes Length{30};
    /// The maximum number of points per target: about one per one or two pixels of a tile.
    static constexpr int Points = 120;

    /// `clusters` must outlive this object.
    explicit StoredTrends(const OpenClusters &clusters, QObject *parent = nullptr);

    /// Starts reading the data of an open cluster; arrived() follows, but not if the cluster has no history.
    void read(ClusterKey key);
    /// A server without figures of its own shows its latency, which only the history has. Call it regularly.
    void follow(ClusterKey key);
    void forget(ClusterKey key);
    /// Removes points that are too old for a sparkline.
    void expire();
    /// Goroutines, or threads for products without any, oldest first; may be empty. Valid until the next non-const
    /// call.
    std::span<const SeriesPoint> of(ClusterKey key, const QString &target) const;

Q_SIGNALS:
    void arrived(rollcall::ClusterKey key);

private:
    using Lines = std::unordered_map<QString, std::vector<SeriesPoint>>;
    struct Kept
    {
        Lines lines; ///< keyed by target
        TimePoint readAt;
    };
    void take(ClusterKey key, TimePoint readAt, SeriesAnswer &&answer);

    const OpenClusters &m_clusters;
    std::map<ClusterKey, TimePoint> m_latencyReadAt;
    std::map<ClusterKey, Kept> m_kept;
    std::map<ClusterKey, Job> m_reading;
};

} // namespace rollcall
