// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/Activity.h"

#include <map>

namespace rollcall {

/// What an access log shows of one way in one round. Clients are only counted if they have succeeded before.
struct LoggedAttempts
{
    static constexpr int LeftEarly = 499;

    Attempts attempts;
    double givenUp = 0; ///< after an unknown time, so a phone may only have lost its network
    // After the round's last success. What one client gives up at once counts once.
    double lastBroken = 0, lastRefused = 0, lastGivenUp = 0;
    double lastExpired = 0; ///< of the refusals, those for want of a session
    double status = 0;      ///< of the last failure
    double clients = 0;     ///< that have failed since the last success, though they had a session
    double crowd = 0;       ///< clients whose own last attempt has failed lately
    double workedAfter = 0; ///< seconds from one before the round's start to its last success; 0: unknown
    double weight = 0;      ///< their share of all successes

    /// Behind another proxy, all users may look like one client.
    bool isOfMostUsers() const { return weight >= 0.8; }
};

/// Whether a proxy logs this status when it gets no answer from a node.
constexpr bool isOfSilentNode(int status)
{
    return status == LoggedAttempts::LeftEarly || (status >= 502 && status <= 504);
}

/// The requests of about one interval. Times are in milliseconds since 1970.
struct AccessRound
{
    qint64 from = 0, to = 0;
    std::map<int, LoggedAttempts> ways = {}; ///< by the index in activityWays()
    Attempts other = {};                     ///< failed requests of no activity
    /// The first attempt that got a server error or was given up; 0: there is none. Before `from` if a route's errors
    /// have only now lasted long enough to count.
    qint64 failedFrom = 0;
    qint64 servedFrom = 0; ///< the first success after which no request lacked a node; 0: there is none

    QJsonObject toJson() const;
    /// Those in the result of AccessTally::take(), oldest first.
    static std::vector<AccessRound> allIn(const QJsonObject &counts);
};

/// False for what the server does in the background, such as sending mail.
bool isMadeOfRequests(const Activity &activity);
/// The `routes` of a way in its product's profile.
QStringList routesOf(const ActivityWay &way);
/// A name that stays the same between releases, unlike the index.
QString storedNameOf(const ActivityWay &way);

} // namespace rollcall
