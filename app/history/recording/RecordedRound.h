// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "history/WatchObserver.h"
#include "history/recording/RecordingFile.h"

#include <vector>

namespace rollcall {

/// Keeps a single round of a watch in memory, so that its result can become one moment of a recording.
class RecordedRound final : public WatchObserver
{
public:
    /// As in the watch's options.
    void setRetries(bool retries) { m_retries = retries; }

    void answered(const Answer &answer, const Observation &observation, const QString &target) override;
    void observed(const Observation &observation, const QDateTime &utc, const QString &target) override;
    void published(const ClusterStatePtr &state) override;

    /// Whether the recording ends so long before this round that it may miss what the round saw, or cannot be read.
    bool isNewsTo(const QString &recording) const;
    /// Creates the recording if there is none. Blocks.
    Result<void> appendTo(const QString &recording) const;

private:
    std::vector<RecordedItem> m_items;
    qint64 m_bytes = 0;
    ClusterStatePtr m_last;
    bool m_retries = true;
};

} // namespace rollcall
