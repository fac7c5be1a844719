// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cluster/ClusterFile.h"
#include "health/model/Observation.h"

#include <deque>
#include <map>
#include <optional>

namespace rollcall::mattermost::canary {

/// Records what happened to the canary's messages and files, for each ordered pair of nodes.
class Ledger
{
public:
    /// How many of a pair's latest messages are counted.
    static constexpr std::size_t Window = 20;

    explicit Ledger(std::shared_ptr<const ClusterFile> file) : m_file(std::move(file)) {}

    /// Records a message with its latency; nullopt if it did not arrive in time.
    void record(TargetId from, TargetId to, std::optional<std::chrono::microseconds> latency);
    int lostInARow(TargetId from, TargetId to) const;
    /// Resets the consecutive losses, because the node was away or has a new WebSocket.
    void forgetStreaks(TargetId node);
    /// The deliveries to a node from all nodes that posted.
    DeliveryFact arrivedAt(TargetId to) const;

    /// Records whether a file stored on one node could be read on another: `failure` is the reason, or empty on
    /// success. If both are the same node: whether it accepted the file.
    void recordFile(TargetId from, TargetId to, const QString &failure);
    /// The state of a node's file store. If no other node can read a node's files, that node is blamed rather than the
    /// readers.
    ComponentsFact fileStoreOf(TargetId node) const;

private:
    struct Pair
    {
        std::deque<bool> isLost; ///< newest last
        std::optional<std::chrono::microseconds> latency;
        int lostInARow = 0;
    };
    bool isSourceAtFault(TargetId from) const;

    std::shared_ptr<const ClusterFile> m_file;
    std::map<std::pair<TargetId, TargetId>, Pair> m_pairs;    ///< keyed by receiver, then sender
    std::map<std::pair<TargetId, TargetId>, QString> m_files; ///< keyed by reader, then uploader
};

} // namespace rollcall::mattermost::canary
