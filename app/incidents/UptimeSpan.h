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
        Unclear, ///< unknown: nothing proves either
        Degraded,
        Outage
    };

    enum class Basis {
        Verdicts,     ///< stored by 0.4.0, which took the lack of an alarm for service
        Reachability, ///< no witness saw users' requests
        Users
    };

    qint64 from = 0;
    qint64 to = 0;
    Level level = Level::Served;
    bool isPlanned = false; ///< the harm was announced: by a maintenance window, or by a procedure with downtime
    // Ids of activities.
    QStringList seen = {}; ///< those that somebody tried
    QStringList failing = {};
    QStringList slow = {};
    Basis basis = Basis::Verdicts;
    QJsonObject usual = {}; ///< of the newest span: see ActivityReadings::memory

    /// Takes on the worse of each, but not its times.
    void add(const UptimeSpan &other);
    bool operator==(const UptimeSpan &) const = default;
};

QJsonObject toJson(const UptimeSpan &span);
/// Absent if the JSON is no span.
std::optional<UptimeSpan> uptimeSpanFrom(const QJsonObject &json);

/// Cut to that range, oldest first, and without overlaps: where several cover the same time, the worst of each counts.
/// `overlays` count only where one of `spans` is.
std::vector<UptimeSpan> spansWithin(std::vector<UptimeSpan> spans, qint64 from, qint64 to,
                                    const std::vector<UptimeSpan> &overlays = {});
/// The parts of that range that no span covers, oldest first.
std::vector<std::pair<qint64, qint64>> unwatchedWithin(const std::vector<UptimeSpan> &spans, qint64 from, qint64 to);

} // namespace rollcall
