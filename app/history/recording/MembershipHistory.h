// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "diagnosis/MemberStanding.h"
#include "history/recording/RecordingOutline.h"

#include <set>

namespace rollcall {

/// A time in which a node's standing was seen and stayed the same. Times are UTC in milliseconds since 1970.
struct MemberSpan
{
    qint64 from = 0;
    qint64 to = 0;
    MemberStanding standing;
};

/// Nodes whose standing changed in the same way, within seconds of each other.
struct MembershipChange
{
    qint64 at = 0;
    QStringList nodes;
    MemberStanding standing;
    bool isExact = true; ///< false: it may have happened earlier, unseen
    qint64 lasted = 0;   ///< 0: it is not over, or its end was not seen
};

/// The standings of a cluster's nodes over time, from the state changes in its recording.
class MembershipHistory
{
public:
    /// Reads the time of the outline, and at least a day, from a recording that may still be written. Blocks. Knows
    /// nothing of the time that cannot be read.
    static MembershipHistory read(const QString &recording, const RecordingOutline &outline);
    /// Takes a stored state; oldest first.
    void add(qint64 at, const ClusterState &state);

    /// Oldest first, without the gaps and the times in which no list told of the node.
    std::vector<MemberSpan> spans(const QString &node, qint64 until, const std::vector<RecordingGap> &gaps) const;
    /// Newest first.
    std::vector<MembershipChange> changes(qint64 from, qint64 until, const std::vector<RecordingGap> &gaps) const;

private:
    /// Nodes notice a loss or a return one after the other. This leaves out the standings on the way.
    std::vector<MemberSpan> settled(std::vector<MemberSpan> seen) const;

    std::map<QString, std::vector<MemberSpan>> m_spans; ///< by node; the last of each is open
    QStringList m_nodes;                                ///< in the order of the cluster file
    std::set<qint64> m_turns;                           ///< when a node was lost or came back
};

} // namespace rollcall
