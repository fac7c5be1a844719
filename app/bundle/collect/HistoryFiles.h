// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "bundle/Staging.h"
#include "bundle/collect/BundleSource.h"
#include "history/samples/Series.h"

#include <atomic>

namespace rollcall {

class RecordedRound;

/// What is taken from the history, and for whom. Owns everything, because it is used on another thread.
struct HistoryTask
{
    QString folder;        ///< empty: there is no history
    bool isMadeUp = false; ///< the history begins with the simulated month of the demonstration
    QString journals;      ///< empty: none
    QString temporary;     ///< a folder
    QString cluster;       ///< its name
    QDateTime from;
    QDateTime to;
    QStringList silentNodes; ///< those that do not answer now
    qint64 mostBytes = 0;    ///< of the recording
    BundleSource::LastKnown lastKnown = nullptr;
    std::shared_ptr<const RecordedRound> round; ///< what the bundle itself saw; may be null
    std::shared_ptr<Staging> staging;
    std::shared_ptr<const std::atomic<bool>> isCancelled;
};

/// Enough to see a pattern of each hour in two weeks.
inline constexpr int PointsOfASeries = 336;

/// Writes the series as CSV. Blocks. Uses the staging, the size limit and the cancel flag of `task`.
void addSeries(const HistoryTask &task, const BundleFile &file, const SeriesAnswer &series);

/// Adds everything to the staging. Blocks. Returns the number of bytes.
qint64 addHistory(const HistoryTask &task);
/// About how many bytes addHistory() would add. Reads from disk, and needs no staging.
qint64 estimateHistory(const HistoryTask &task);

} // namespace rollcall
