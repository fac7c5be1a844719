// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "demo/SharedState.h"

#include <QByteArray>
#include <QDateTime>
#include <vector>

namespace rollcall::demo {

/// What happened to a node, as its log tells it.
struct NodeStory
{
    struct Chapter
    {
        Trouble trouble;
        QDateTime since, until;
    };

    Release release;
    QByteArray hostname;
    QByteArray address; ///< `host:port` that it listens on
    QDateTime startedAt;
    QDateTime now;
    QByteArray token;              ///< of the administrator; servers write it down when it is used in a URL
    QByteArrayList databases = {}; ///< `host:port` of the primary and the replica
    std::vector<Chapter> troubles = {};
    /// Peers that do not answer any more, and since when.
    std::vector<std::pair<QByteArray, QDateTime>> lostPeers = {};
    std::vector<std::pair<QByteArray, QDateTime>> gossipErrors = {};
    qint64 leastBytes = 0; ///< filled with requests up to this size
    unsigned seed = 0;
    bool isFree = false; ///< the Team Edition, which has no cluster
};

/// The lines of the log file, oldest first, as a Mattermost server of that version writes them.
QByteArray logOf(const NodeStory &story);

/// The end of the service's journal after a start that failed with this error; without one, after it was killed.
QByteArray journalOf(const QByteArray &hostname, const QDateTime &at, const QByteArray &error);

} // namespace rollcall::demo
