// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Result.h"
#include "history/samples/Series.h"
#include "incidents/Incident.h"
#include "incidents/Maintenance.h"
#include "incidents/UptimeSpan.h"

#include <QString>

/// The history of one cluster on disk, read without changing it, even while a program writes to it. All calls may
/// block. Times are UTC in milliseconds since 1970.
namespace rollcall::storedhistory {

/// The unknown time after a harm may reach this far beyond the end of its incident.
inline constexpr qint64 LongestAftermath = 86'400'000;

QString samplesIn(const QString &folder);
QString incidentsIn(const QString &folder);
QString recordingIn(const QString &folder);

/// All series, each with at most `columns` points, and the events.
Result<SeriesAnswer> trends(const QString &folder, qint64 from, qint64 to, int columns);

/// All that are kept, oldest first.
Result<std::vector<HistoryEvent>> events(const QString &folder);

// A damaged file is an error, unless `damage` is given: then these return what is readable, and say so there in
// English.

/// See IncidentStore::read().
Result<std::vector<Incident>> incidents(const QString &folder, qint64 from, qint64 to, int most,
                                        QString *damage = nullptr);
/// Those that overlap the range, without their stories and effects, which are most of their size.
Result<std::vector<Incident>> outlines(const QString &folder, qint64 from, qint64 to, QString *damage = nullptr);
/// The spans that overlap the range as they were stored, without the harm of the incidents.
Result<std::vector<UptimeSpan>> watched(const QString &folder, qint64 from, qint64 to, QString *damage = nullptr);
/// The end of the newest span or incident that began by `now`, and at most `now`; 0 if none can be read.
qint64 lastWatched(const QString &folder, qint64 now);
/// The spans that overlap the range, with the harm of the incidents, oldest first. Format 1 has none.
Result<std::vector<UptimeSpan>> uptime(const QString &folder, qint64 from, qint64 to, QString *damage = nullptr);

/// Changes whenever a gap is filled from a recorder; -1 if that cannot be read.
qint64 fillMark(const QString &folder);

Result<std::vector<MaintenanceWindow>> maintenance(const QString &folder);

} // namespace rollcall::storedhistory
