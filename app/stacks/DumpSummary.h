// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QDateTime>
#include <QJsonArray>
#include <QJsonObject>
#include <optional>

namespace rollcall {

/// What is worth keeping of a node's goroutine dump.
struct DumpSummary
{
    int total = 0;
    int ofWebSockets = 0;
    int perWebSocket = 0; ///< 0: the dump does not show it
    /// The most telling first. See listedPlaces().
    QJsonArray places = {};
    QDateTime at = {};
    QDateTime beforeAt = {}; ///< of the dump that the places' `before` is from
    QString peer = {};       ///< that it was compared with
    bool isPartial = false;
    std::optional<QString> failure = {}; ///< of the last attempt; empty if the node has no pprof address

    /// Empty if there is none.
    QJsonObject firstPlace() const { return places.at(0).toObject(); }
    /// As recordings and saved goroutines have it.
    QJsonObject toJson() const;
    static DumpSummary fromJson(const QJsonObject &json);

    bool operator==(const DumpSummary &) const = default;
};

} // namespace rollcall
