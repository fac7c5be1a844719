// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/ClusterState.h"

#include <QDateTime>
#include <vector>

namespace rollcall {

/// A moment at which the findings changed.
struct RecordedChange
{
    QDateTime utc;
    State state = State::Unknown; ///< the cluster's state from then on
};

/// A period without any recorded data.
struct RecordingGap
{
    QDateTime begin;
    QDateTime end;
};

/// What a timeline shows of a recording. Known without replaying it.
struct RecordingOutline
{
    QDateTime begin;                     ///< first moment that can be shown, UTC
    QDateTime end;                       ///< last moment that can be shown
    std::vector<RecordedChange> changes; ///< oldest first; the first one may be from before `begin`
    std::vector<RecordingGap> gaps;
    /// The first board after a complete round. Null in the outline of a recording that is still being written.
    ClusterStatePtr first;

    /// Null if something was recorded at that time.
    const RecordingGap *gapAt(const QDateTime &utc) const
    {
        for (const RecordingGap &gap : gaps) {
            if (utc > gap.begin && utc < gap.end)
                return &gap;
        }
        return nullptr;
    }
};

} // namespace rollcall
