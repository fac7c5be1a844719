// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/AccessRound.h"
#include "logs/access/AccessEntry.h"
#include "logs/access/AccessRoutes.h"

#include <QHash>
#include <QSet>
#include <deque>
#include <optional>

namespace rollcall {

class ClusterFile;

/// Counts the requests of an access log by activity. It tells clients apart by a salted hash, which never leaves it.
class AccessTally
{
public:
    /// For a file of any product. It keeps the last 30,000 rounds, a week of unbroken traffic.
    AccessTally() = default;
    explicit AccessTally(const ClusterFile &file);

    void add(const AccessEntry &entry);
    /// The counts since the last call; see AccessRound.
    QJsonObject take();

private:
    struct Failure
    {
        qint64 at = 0;
        quint64 number = 0; ///< of its entry
        bool isExpired = false;
    };
    struct WayState
    {
        QHash<std::size_t, Failure> failed; ///< the last attempts of some known clients
        quint64 lastSuccess = 0;            ///< the number of its entry
        std::size_t lastPath = 0;           ///< that failed
    };
    /// The server errors of one route since its last success.
    struct Run
    {
        qint64 first = 0, last = 0;
        qint64 steadyFrom = 0; ///< since when they have come at least once a minute
        int errors = 0;
        int successesLeft = 0; ///< to be counted
    };

    const AccessRoutes::Route *routeOf(const AccessEntry &entry) const;
    AccessRound &roundAt(qint64 at);
    bool isLostScript(const AccessEntry &entry);
    void addOther(const AccessEntry &entry, std::size_t client);
    bool isOfLastingRun(const AccessEntry &entry, std::size_t client, bool isLost);
    void addSuccess(const AccessRoutes::Route &route, const AccessEntry &entry, std::size_t client);
    void addFailure(int way, const AccessEntry &entry, std::size_t client, bool isLost);
    bool hasOnlyItsSessionExpired(std::size_t client);
    void endRound();

    AccessRoutes m_routes;
    std::optional<QByteArray> m_root; ///< the site's path; absent: unknown
    qint64 m_longestRound = 20'000;
    std::size_t m_salt = QHashSeed::globalSeed();
    quint64 m_entries = 0;
    QHash<std::size_t, double> m_clients; ///< the successes of each
    double m_successes = 0;
    QHash<std::size_t, quint64> m_expired; ///< known clients without a session, and the entry that first showed it
    quint64 m_lastSession = 0;             ///< the last entry that succeeded with one
    std::map<int, WayState> m_ways;
    QHash<quint16, Run> m_runs;  ///< by LogRoute::id()
    QSet<std::size_t> m_scripts; ///< the paths of the web app's scripts that were served
    std::deque<AccessRound> m_rounds;
};

} // namespace rollcall
