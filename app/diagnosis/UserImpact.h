// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/wording/Wording.h"

#include <QJsonArray>

namespace rollcall {

/// What users experience.
struct UserImpact
{
    /// In the order of how much there is to tell.
    enum class Level { Unknown, None, Degraded, Outage };
    Level level = Level::Unknown;
    std::optional<double> failedShare; ///< of their requests; absent: there is no rate
    QString text;                      ///< a whole sentence
    QJsonArray activities = {};        ///< as in the report

    bool isFelt() const { return level >= Level::Degraded; }
};

/// Of these findings, the one that tells best what users cannot do: the gravest, and of those the oldest. May be null.
const Finding *leadingLoss(std::initializer_list<const std::vector<Finding> *> lists);

/// From the nodes' counters, the canary and our requests through the proxy. None needs evidence.
UserImpact userImpactOf(const ClusterState &state, const Wording &wording = {});
QJsonObject toJson(const UserImpact &impact);
UserImpact userImpactFrom(const QJsonObject &json);

} // namespace rollcall
