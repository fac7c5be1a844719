// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArrayView>
#include <QDateTime>
#include <optional>

namespace rollcall::logtime {

constexpr qint64 Minute = 60'000;
constexpr qint64 Hour = 60 * Minute;
constexpr qint64 Day = 24 * Hour;

// Times are milliseconds since 1970, UTC; 0 means none. A time without a zone is taken as UTC.

/// The first date with a time in the text. `after` receives where it ends, without a zone that follows it.
qint64 dateIn(QByteArrayView text, bool *hasZone = nullptr, qsizetype *after = nullptr);
bool startsWithDate(QByteArrayView text);
/// Seconds since 1970 with a fraction, or milli-, micro- or nanoseconds.
qint64 epochOf(double number);
/// `Nov 03 09:00:00` at the start of the text, in the last year that does not put it after `latest`. `after` receives
/// where it ends, even if the month is in an unknown language.
qint64 syslogTime(QByteArrayView text, qint64 latest, qsizetype *after);
/// `03/Nov/2026:09:00:00 +0100` or `03 Nov 2026 09:00:00.123` at the start of the text.
qint64 dayFirstTime(QByteArrayView text, bool *hasZone);
/// A time as a spreadsheet saves it, such as `01.12.2026 10:00`, in ISO 8601 without a zone. Any other text stays as it
/// is. So does `12/1/2026 10:00`, which may be in December or in January.
QString asIso(const QString &cell);
/// The zone at the start of the text, in minutes east of UTC: ` +02:00`, `-0500`, `Z`, `CEST`.
std::optional<int> zoneOf(QByteArrayView text);
/// The zone after a time near the start of a line, if it stands for several, as `CST` does for Chicago and Shanghai.
QString unclearZoneIn(QByteArrayView text);
/// Invalid for 0.
QDateTime utcOf(qint64 at);
/// ISO 8601; empty for 0.
QString textOf(qint64 at);

} // namespace rollcall::logtime
