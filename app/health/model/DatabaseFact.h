// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Clock.h"

#include <QMap>
#include <QStringList>
#include <optional>
#include <vector>

namespace rollcall {

/// What a PostgreSQL server reports.
struct DatabaseFact
{
    enum class Access { Read, NoLogin, NoRights, Refused, Full, NotReady };

    /// A connected replica, as this server sees it.
    struct Sender
    {
        QString address;
        QString user;
        double position = 0;
        double seconds = 0;
        QString application = {};
        bool operator==(const Sender &) const = default;
    };

    struct Slot
    {
        QString name;
        bool isActive = false;
        bool isLost = false;
        double bytes = 0;
        bool isLogical = false;
        bool operator==(const Slot &) const = default;
    };

    struct Wait
    {
        int pid = 0;
        double seconds = 0;
        bool isCommit = false; ///< for a synchronous replica, not for a lock
        std::vector<int> blockers = {};
        QString table = {};       ///< whose lock it waits for; empty: unknown
        bool isElsewhere = false; ///< in another database, so it matters only as a link in a chain
        bool operator==(const Wait &) const = default;
    };

    struct Session
    {
        int pid = 0;
        QString user = {};
        QString application = {};
        QString address = {};
        QString state = {};
        QString statement = {}; ///< only its keyword
        double seconds = 0;     ///< since its transaction began
        QString process = {};   ///< the kind of background process; older recordings lack it
        bool isClient = false;
        bool isWaiting = false;
        QString database = {}; ///< only if it is not the product's
        bool operator==(const Session &) const = default;
    };

    Access access = Access::NoLogin; ///< what follows `error` is only known with Read
    QString error;
    QStringList unread; ///< the parts of the status that are unknown
    QString manager;    ///< the system that runs its failovers, if the server shows one
    double started = 0; ///< seconds since 1970; it tells apart the servers behind a name
    QString address;    ///< its own, which differs from a pooler's or an endpoint's
    int port = 0;       ///< likewise; 0: unknown
    QString sourceHost; ///< where a replica streams from
    int sourcePort = 0;
    QString system; ///< shared by servers of common origin
    bool isReplica = false;
    bool isPaused = false;
    bool isStreaming = false;
    int timeline = 0;
    double position = 0;  ///< bytes of WAL that are written, or replayed on a replica
    double replayAge = 0; ///< seconds since the last replayed commit; also grows while the primary is idle
    double walLimit = 0;  ///< `max_wal_size`
    double transactionAge = 0;
    int connections = 0;
    int available = 0; ///< connections that are not reserved
    QString limitedBy; ///< `role` or `database`, if the two figures above are of its own, tighter limit
    QString limitedName;
    double applyDelay = 0; ///< seconds by which a replica holds the replay back on purpose
    int writers = 0;
    QMap<QString, int> clients; ///< the connections of those that hold the most
    std::vector<Sender> senders;
    std::vector<Slot> slots;
    std::vector<Wait> waits;       ///< the longest ones
    std::vector<Session> sessions; ///< blockers, dumps and old transactions; oldest first, but those that wait last
    QMap<QString, QString> builds; ///< the phase of each index build, by table
    QStringList invalidIndexes;
    QMap<QString, double> rows; ///< estimates for the largest tables
    QMap<QString, QString> settings;

    // From Mattermost's tables, on the primary.
    QStringList readable;
    QString migration;                              ///< the last finished one
    std::optional<double> lockExpires;              ///< seconds since 1970; 0: there is no lock
    double now = 0;                                 ///< likewise, by the server's clock
    std::optional<QMap<QString, double>> discovery; ///< seconds since each host announced itself
    double deadPosts = 0;
    double unvacuumedDays = 0;

    bool operator==(const DatabaseFact &) const = default;
};

/// One of a node's connection pools.
struct PoolFigures
{
    double used = 0;
    double most = 0;  ///< 0: no limit
    double waits = 0; ///< counter since start
    bool operator==(const PoolFigures &) const = default;
};

/// A replica's lag in a node's metrics.
struct LagFigures
{
    std::optional<double> bytes;
    std::optional<double> seconds;
    bool operator==(const LagFigures &) const = default;
};

/// The latest run of one type of background job.
struct JobFact
{
    QString type;
    QString status = {}; ///< empty: it never ran
    QString error = {};
    double progress = 0;
    qint64 begun = 0; ///< milliseconds since 1970
    qint64 active = 0;
    bool operator==(const JobFact &) const = default;
};

/// Unfinished migrations of data that the product runs while it serves, by name.
struct BackgroundMigrationsFact
{
    QStringList running;
    QStringList stuck;       ///< failed or paused, so waiting does not help
    bool isComplete = false; ///< false: there may be others
    bool operator==(const BackgroundMigrationsFact &) const = default;
};

/// The statements that wait, directly or not, for one holder.
struct Blockage
{
    /// Unknown: the chain is a circle, or its end was not among the rows that were read.
    enum class Holder { Client, Prepared, Replay, Background, SynchronousReplica, Unknown };

    Holder holder = Holder::Unknown;
    DatabaseFact::Session root = {};
    int waiters = 0;
    double longestWait = 0;
    double seconds = 0; ///< more than `longestWait` once the first waiters have given up
    QString table = {};
};

/// What takes several readings to know of a database.
struct DatabaseTrail
{
    struct Lag
    {
        LagFigures before;
        std::optional<TimePoint> movedAt; ///< a gauge keeps its value when its query fails
        std::optional<TimePoint> farSince;
    };

    // Of a server.
    std::optional<bool> wasReplica;
    TimePoint demotedAt = TimePoint::min();
    TimePoint promotedAt = TimePoint::min();
    double started = 0;
    QString address;
    int timeline = 0;
    TimePoint replacedAt = TimePoint::min();             ///< it restarted, or its name led to another server
    std::vector<std::pair<TimePoint, double>> positions; ///< as a primary: when each was first seen
    TimePoint lockSince;                                 ///< the lock's present value was first seen
    bool wasLockRenewed = false;
    std::vector<Blockage> blockages; ///< the longest first
    TimePoint blockagesAt;
    TimePoint unlockedAt = TimePoint::min(); ///< the first reading after a lock that lasted

    // Of a node's metrics.
    QMap<QString, PoolFigures> poolsBefore;
    QMap<QString, Lag> lags;
};

} // namespace rollcall
