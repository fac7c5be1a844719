// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Result.h"
#include "cluster/ClusterFile.h"
#include "history/recording/ChangeRows.h"
#include "history/samples/SampleExcerpt.h"
#include "incidents/Incident.h"
#include "incidents/UptimeSpan.h"

namespace rollcall {

/// What a recorder knows about a gap in another history. Times are UTC in milliseconds since 1970. The incidents are
/// those of the whole gap. All else is of its newest part, a day at most, so a long gap takes several excerpts.
struct HistoryExcerpt
{
    /// How its line begins. A login may print other lines.
    static constexpr QByteArrayView Start{R"({"history":)"};
    static constexpr qsizetype MostBytes = qsizetype(64) << 20;
    static constexpr int MostIncidents = 10'000;

    qint64 from = 0;
    qint64 to = 0;
    qint64 partFrom = 0;
    qint64 now = 0; ///< by the recorder's clock
    qint64 watchedSince = 0;
    qint64 watchedUntil = 0;
    QStringList marks = {}; ///< see marksOf()
    std::vector<Incident> incidents = {};
    std::vector<UptimeSpan> uptime = {};
    SampleExcerpt samples = {};
    ChangeRows changes = {};

    /// Whether the recorder was still watching when it answered.
    bool isCurrent() const { return now - watchedUntil < 120'000; }
    /// Up to when the recorder will learn no more. It stores the last seconds with a delay.
    qint64 completeUntil() const { return isCurrent() ? std::clamp(watchedUntil, partFrom, to) : to; }

    /// Two files describe the same cluster if they share one of these: a node's name with its own or the public
    /// address.
    static QStringList marksOf(const ClusterFile &file);
    /// Blocks, and changes nothing. `from` must be before `to`.
    static Result<HistoryExcerpt> read(const QString &folder, const ClusterFile &file, qint64 from, qint64 to,
                                       qint64 now);
    /// One line of JSON.
    QByteArray toLine() const;
    /// Accepts any bytes as the answer for that gap. Errors: `history.too_new`, `history.damaged`.
    static Result<HistoryExcerpt> parse(const QByteArray &line, qint64 from, qint64 to);
};

} // namespace rollcall
