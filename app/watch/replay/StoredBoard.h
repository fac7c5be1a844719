// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "history/ClusterHistory.h"

#include <map>

/// The board of a past moment from what the history has stored, without a replay. Results arrive on the caller's
/// thread, unless the job or the history is gone.
namespace rollcall::storedboard {

/// When each target last answered, by name.
using LastContacts = std::map<QString, QDateTime>;

/// States, versions and findings from the last change before `utc`, figures from the samples. `present` provides the
/// nodes' settings.
Job read(ClusterHistory &history, const ClusterStatePtr &present, const QDateTime &utc,
         std::function<void(ClusterStatePtr &&)> done);
/// The nodes of `present` with nothing known about them.
ClusterStatePtr unknown(const ClusterState &present, const QDateTime &utc);
/// Adds to a short replay what it cannot know: the start of older findings, last contacts, trends, and the verdict of
/// that time if it was another.
ClusterStatePtr completed(const ClusterState &replayed, const ClusterStatePtr &stored);

/// The targets that are down and have not answered since the watch began.
QStringList unseenTargets(const ClusterState &state);
/// Looks for their last answers in the 90 days before that time. Without targets, it answers from inside the call.
Job readLastContacts(SeriesSource &series, const QStringList &targets, const QDateTime &before,
                     std::function<void(LastContacts &&)> done);
/// Returns `state` itself if there is nothing to add.
ClusterStatePtr withLastContacts(const ClusterStatePtr &state, const LastContacts &contacts);

} // namespace rollcall::storedboard
