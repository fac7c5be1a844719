// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/wording/Wording.h"

#include <QJsonArray>

namespace rollcall {

struct ActivityState;

struct Problem;

/// What users experience.
struct UserImpact
{
    /// In the order of how much there is to tell.
    enum class Level { Unknown, None, Degraded, Outage };
    Level level = Level::Unknown;
    std::optional<double> failedShare; ///< of their requests; absent: there is no rate
    QString text;                      ///< a whole sentence
    QJsonArray activities = {};        ///< as in the report
    QString lacking = {};              ///< what all users need and do not get; see UserOutcome

    bool isFelt() const { return level >= Level::Degraded; }
    bool operator==(const UserImpact &) const = default;
};

/// Of these findings, the one that tells best what users cannot do: the gravest, and of those the oldest. May be null.
const Finding *leadingLoss(std::initializer_list<const std::vector<Finding> *> lists);

/// From the access log, the nodes' counters, the canary and our requests through the proxy. None needs evidence.
UserImpact userImpactOf(const ClusterState &state, const Wording &wording = {});
/// The same for one of its problems alone.
UserImpact userImpactOf(const ClusterState &state, const Problem &problem, const Wording &wording = {});
/// Like activitiesOf(), but while the whole service is away, those that all users need fail without any attempt,
/// and no other is known to work.
std::vector<ActivityState> feltActivitiesOf(const ClusterState &state);
/// Whether our requests to the public address fail while users' go on, so that the fault is on our own way there.
bool isOnlyOwnWayBroken(const ClusterState &state);
/// Whether it only warns of a date that has not come.
bool isForecast(const Finding &finding);
/// Whether it is made from failed requests, and so stays for a while after the last of them.
bool isOfFailedRequests(Code code);

QJsonObject toJson(const UserImpact &impact);
UserImpact userImpactFrom(const QJsonObject &json);

} // namespace rollcall
