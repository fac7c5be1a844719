// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cluster/ClusterFile.h"
#include "history/Database.h"
#include "history/recording/RecordingOutline.h"

/// What can be read from a recording without replaying it. All calls may block on the disk; `path` is for errors.
namespace rollcall::recording {

/// The error `recording.damaged`.
Error damaged(const QString &path, const QString &what = QStringLiteral("a part of the file is missing or corrupt"));
/// Whether the file's first bytes look like a recording. Only reads from regular files.
bool hasHeader(const QString &path);
/// The cluster file of the latest watch; absent if it cannot be read.
std::optional<ClusterFile> lastClusterFile(const QString &path);
/// The changes within that time, after the last one before it.
Result<std::vector<RecordedChange>> changes(Database &database, const QString &path, const QDateTime &from,
                                            const QDateTime &to);
/// The periods within that time, longer than `shortest`, in which nothing was recorded or the watch was paused.
Result<std::vector<RecordingGap>> gaps(Database &database, const QString &path, const QDateTime &from,
                                       const QDateTime &to, Milliseconds shortest);

/// The first and last moment; in a damaged file, the last before the damage.
struct Extent
{
    QDateTime begin;
    QDateTime end;
    bool isDamaged = false;
};
Result<Extent> extent(Database &database, const QString &path, bool findsDamage);

} // namespace rollcall::recording
