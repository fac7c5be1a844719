// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QJsonObject>
#include <QStringList>
#include <optional>
#include <vector>

namespace rollcall {

/// A stretch of watched time in which users fared the same. Times are UTC in milliseconds since 1970.
struct UptimeSpan
{
    enum class Level {
        Served,
        Unclear, ///< a critical problem whose impact on users is unknown
        Degraded,
        Outage
    };

    qint64 from = 0;
    qint64 to = 0;
    Level level = Level::Served;
    bool isPlanned = false; ///< the harm was announced: by a maintenance window, or by a procedure with downtime
    // Ids of activities.
    QStringList seen = {}; ///< those that could be judged
    QStringList failing = {};
    QStringList slow = {};

    bool operator==(const UptimeSpan &) const = default;
};

QJsonObject toJson(const UptimeSpan &span);
/// Absent if the JSON is no span.
std::optional<UptimeSpan> uptimeSpanFrom(const QJsonObject &json);

/// Cut to that range, oldest first, and without overlaps. Where two cover the same time, as after the clock was set
/// back, the worse one counts, or else the earlier one.
std::vector<UptimeSpan> spansWithin(std::vector<UptimeSpan> spans, qint64 from, qint64 to);
/// The parts of that range that no span covers, oldest first.
std::vector<std::pair<qint64, qint64>> unwatchedWithin(const std::vector<UptimeSpan> &spans, qint64 from, qint64 to);

} // namespace rollcall
