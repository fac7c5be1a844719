// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Findings about the database servers, and about what the nodes report of them.
#include "health/model/Databases.h"
#include "health/model/Entry.h"
#include "health/wording/AdviceContext.h"
#include "health/wording/Reasons.h"

namespace rollcall {

namespace {

class DatabaseFindings
{
    Q_DECLARE_TR_FUNCTIONS(Wording)

public:
    static QString unreachable(const FindingText &s)
    {
        const Argument reason{"reason", failureReason(s)};
        if (s.has(u"tookOver"))
            return s.say({QT_TR_NOOP("the database server {nodes} is down: {reason}; {primary} is the primary now")},
                         {reason});
        if (!s.has(u"onlyFromHere") && !isSeenDown(*s.finding().evidence))
            return s.say({QT_TR_N_NOOP("the database server {nodes} cannot be reached: {reason}"),
                          "the database servers {nodes} cannot be reached: {reason}"},
                         {reason});
        return s.has(u"onlyFromHere") ? s.say({QT_TR_NOOP("this computer cannot reach the database server {nodes} "
                                                          "({reason}), but the cluster reaches its database")},
                                              {reason})
                                      : s.say({QT_TR_N_NOOP("the database server {nodes} is down: {reason}"),
                                               "the database servers {nodes} are down: {reason}"},
                                              {reason});
    }

    static QString lacksPrimary(const FindingText &s)
    {
        if (s.has(u"demoted"))
            return s.say(
                {QT_TR_NOOP("the database has no primary: {demoted} was the primary and is now a read-only replica")});
        return s.say({QT_TR_N_NOOP("the database has no primary: {nodes} is a read-only replica"),
                      "the database has no primary: {nodes} are read-only replicas"});
    }

    static QString lag(const FindingText &s)
    {
        const Argument replica{"replica", s.has(u"name") ? s.word(u"name") : s.phrases().names(s.nodes())};
        const Argument size{"size", byteSize(s.number(u"bytes"))};
        if (s.has(u"paused"))
            return s.say(
                {QT_TR_NOOP(
                    "the database replica {replica} has paused its replay{cut}, so reads from it are outdated")},
                {replica});
        if (!s.has(u"lagSeconds"))
            return s.say({QT_TR_NOOP("the database replica {replica} lags by {size}")}, {replica, size});
        return withWords(s, s.say({QT_TR_NOOP("the database replica {replica} lags by {lagSeconds}")}, {replica}),
                         s.has(u"bytes") ? size.value : QString());
    }

    static QString connections(const FindingText &s)
    {
        if (s.has(u"limitedBy"))
            return s.say(
                {!s.has(u"full")
                     ? QT_TR_NOOP(
                           "{connections} of the {most} connections allowed for {limitedName} are in use on {nodes}")
                 : s.word(u"limitedBy") == u"role"
                     ? QT_TR_NOOP("the role {limitedName} has reached its connection limit on {nodes}")
                     : QT_TR_NOOP("the database {limitedName} has reached its connection limit on {nodes}")});
        if (s.has(u"name"))
            return s.say(
                {s.has(u"full")
                     ? QT_TR_NOOP("all {most} connections of the database pool {name} are in use on {nodes}{cut}, and "
                                  "requests wait")
                     : QT_TR_NOOP(
                           "{connections} of {most} connections of the database pool {name} are in use on {nodes}")});
        return s.say(
            {s.has(u"full")
                 ? QT_TR_NOOP("the database server {nodes} has no free connections")
                 : QT_TR_NOOP("{connections} of {most} connections are in use on the database server {nodes}")});
    }

    static QString blocked(const FindingText &s)
    {
        if (!s.has(u"table"))
            return waiting(s);
        return s.say({QT_TR_NOOP("session {pid} on {nodes} holds a lock on {table}")},
                     {{"pid", QString::number(s.number(u"pid"), 'f', 0)}});
    }

    static QString blockedBrief(const FindingText &s)
    {
        return s.say({s.number(u"pid") > 0 ? QT_TR_NOOP("session {pid} blocks statements")
                                           : QT_TR_NOOP("statements are blocked")},
                     {{"pid", QString::number(s.number(u"pid"), 'f', 0)}});
    }

    static QString blockedMore(const FindingText &s) { return s.has(u"table") ? waiting(s) : QString(); }

    static QString waiting(const FindingText &s)
    {
        const QString holder = s.word(u"holder");
        if (holder == u"replay")
            return s.say({QT_TR_NOOP("reads on the replica {nodes} have waited {waitedSeconds} for a lock that was "
                                     "taken on the primary")});
        if (holder == u"background")
            return s.say({QT_TR_NOOP("a background process ({process}) has blocked statements on {nodes} for "
                                     "{waitedSeconds}")});
        if (!holder.isEmpty())
            return s.say({QT_TR_NOOP("statements on {nodes} have waited {waitedSeconds} for a lock")});
        if (!s.has(u"pid"))
            return s.say({QT_TR_NOOP("commits on {nodes} have waited {waitedSeconds} for a synchronous replica")});
        if (s.isShort())
            return s.say({QT_TR_NOOP("session {pid} is blocking other statements on {nodes}")},
                         {{"pid", QString::number(s.number(u"pid"), 'f', 0)}});
        // A single check only sees the statements that have not timed out yet.
        const bool mayBeLonger = s.number(u"transactionSeconds") > s.number(u"waitedSeconds") + 10;
        return s.say(
            {mayBeLonger
                 ? QT_TR_NOOP("session {pid} ({session}) has had a transaction open for {transactionSeconds} and has "
                              "blocked other statements on {nodes} for at least {waitedSeconds}")
                 : QT_TR_NOOP("session {pid} ({session}) has blocked other statements on {nodes} for {waitedSeconds}")},
            {{"pid", QString::number(s.number(u"pid"), 'f', 0)}});
    }

    static QString slot(const FindingText &s)
    {
        return s.say({s.has(u"invalidated")
                          ? QT_TR_NOOP("the replication slot {name} on {nodes} has lost WAL that its replica needs")
                      : s.has(u"active")
                          ? QT_TR_NOOP("the consumer of the replication slot {name} is connected, but holds back "
                                       "{size} of WAL on {nodes}")
                          : QT_TR_NOOP("the unused replication slot {name} retains {size} of WAL on {nodes}")},
                     {{"size", byteSize(s.number(u"bytes"))}});
    }

    static QString slotBrief(const FindingText &s)
    {
        return s.say(
            {s.has(u"active") ? QT_TR_NOOP("replication slot retains WAL") : QT_TR_NOOP("unused replication slot")});
    }

    static QString access(const FindingText &s)
    {
        return s.say(
            {s.has(u"detail")
                 ? QT_TR_NOOP("the status of {nodes} cannot be read: {detail}")
                 : QT_TR_NOOP("the status of {nodes} cannot be read: the role {user} is not a member of pg_monitor")},
            {{"detail", s.word(u"detail", 300)}});
    }

    static constexpr StepText down[] = {
        {QT_TR_NOOP("See whether PostgreSQL answers on its own machine.\naccepting connections: a firewall or "
                    "listen_addresses keeps others out; rejecting connections: it is starting or stopping; no "
                    "response: it is stopped or hangs."),
         "pg_isready -p {port}", Where::Node},
        {QT_TR_NOOP("Read why it stopped, and check for a full disk."),
         {"sudo sh -c 'grep -hE \"FATAL|PANIC\" /var/log/postgresql/*.log' | tail -n 5; df -P {installPath}",
          Does::ReadDatabaseLog},
         Where::Node},
        {QT_TR_NOOP(
            "If it was the primary and will not come back, promote a replica with the guide's database failover.")},
    };
    static constexpr StepText managedFailover[] = {
        {QT_TR_NOOP("If no primary comes back, fail over with {manager}. Do not promote a replica by hand.")},
    };
    static constexpr StepText downWithManager[] = {down[0], down[1], managedFailover[0]};
    static constexpr StepText patroni[] = {
        {QT_TR_NOOP("Check Patroni and its store, such as etcd. Adjust the file's path if yours differs.\nErrors and "
                    "no table: repair the store, because without it Patroni demotes the primary and cannot fail over; "
                    "Maintenance mode: Patroni is paused; a member is missing: start Patroni there."),
         "sudo timeout 20 patronictl -c /etc/patroni/config.yml list", Where::Node},
        {QT_TR_NOOP(
            "If the store works and no primary comes back, fail over with Patroni. Do not promote a replica by hand.")},
    };
    static constexpr StepText downBesideLeader[] = {
        {QT_TR_NOOP("See whether Patroni has {primary} as its leader. Adjust the file's path if yours differs.\n{node} "
                    "is missing: start Patroni there, not PostgreSQL, and it rejoins as a replica; stopped or start "
                    "failed: read Patroni's log there."),
         patroni[0].command, Where::Peer},
        down[0],
        down[1],
    };
    static constexpr StepText replaced[] = {
        {QT_TR_NOOP("Point all nodes to {primary}. Do not start {node} before it is rebuilt as a replica, or there "
                    "will be two primaries.")},
        down[1],
    };
    static constexpr StepText downInService[] = {
        {QT_TR_NOOP("See in {manager} whether the server is restarting, failing over or out of storage.")},
        managedFailover[0],
    };
    static constexpr StepText fromHere[] = {
        {QT_TR_NOOP("Try the port from here.\n0: it is open, and a busy pooler may be keeping Rollcall waiting; 1 or "
                    "124: allow this "
                    "computer in the server's firewall and listen_addresses, or set a jump host."),
         {"{tryPort}", Does::AskNode},
         Where::Here},
    };
    static constexpr StepText noPrimary[] = {
        {QT_TR_NOOP("Start the primary again. If it will not come back, promote a replica with the guide's database "
                    "failover.")},
    };
    static constexpr StepText twoPrimaries[] = {
        {QT_TR_NOOP(
             "Find out on each server who is connected. {newest} has the newest timeline, so it was promoted last."),
         {"{asAdmin}psql{atPort} -c \"SELECT client_addr, usename, count(*) FROM pg_stat_activity GROUP BY 1, 2\"",
          Does::Query},
         Where::Node},
        {QT_TR_NOOP("Point all nodes to one server and stop the other. Dump it before you rebuild it as a replica, "
                    "because it may hold rows of its own.")},
    };
    static constexpr StepText readOnly[] = {
        {QT_TR_NOOP("Find where writing was switched off. Managed services do this when the disk is full."),
         {"{asAdmin}psql{atPort} {dbName} -c \"SELECT setting, source, sourcefile FROM pg_settings WHERE name = "
          "'default_transaction_read_only'\"",
          Does::Query},
         Where::Node},
    };
    static constexpr StepText paused[] = {
        {QT_TR_NOOP("Check whether a limit such as max_connections was raised on the primary first.\nA line from this "
                    "pause: raise it here too and restart, because resuming would stop the server; no such line: "
                    "somebody paused the replay."),
         {"sudo sh -c 'grep -h \"lower setting than\" /var/log/postgresql/*.log' | tail -n 3", Does::ReadDatabaseLog},
         Where::Node},
        {QT_TR_NOOP("Unless it was paused on purpose, resume the replay."),
         {"{asAdmin}psql{atPort} -c \"SELECT pg_wal_replay_resume()\"", Does::Query},
         Where::Node},
    };
    static constexpr StepText behind[] = {
        {QT_TR_NOOP(
             "On the replica, see whether the WAL arrives.\npaused is t: the replay is paused; waiting is large: its "
             "disk or a long query holds up the replay; waiting is 0: the network or the primary is slow."),
         {"{asAdmin}psql{atPort} -c \"SELECT pg_last_wal_receive_lsn() - pg_last_wal_replay_lsn() AS waiting, "
          "pg_is_wal_replay_paused() AS paused\"",
          Does::Query},
         Where::Database},
        {QT_TR_NOOP("If it does not catch up, stop the nodes from reading from it. Until then users may miss what they "
                    "just wrote.")},
    };
    static constexpr StepText unlistedBehind[] = {
        behind[0],
        behind[1],
        {QT_TR_NOOP("If it is delayed on purpose, add its address or application_name to database.delayedReplicas.")},
    };
    static constexpr StepText disconnected[] = {
        {QT_TR_NOOP("Read why it cannot stream.\ncould not connect: check the primary, its pg_hba.conf and the "
                    "password; has already been removed: rebuild the replica."),
         {"sudo sh -c 'grep -hE \"FATAL|PANIC\" /var/log/postgresql/*.log' | tail -n 5", Does::ReadDatabaseLog},
         Where::Node},
    };
    static constexpr StepText disconnectedInPatroni[] = {patroni[0], disconnected[0]};
    static constexpr StepText serverFull[] = {
        {QT_TR_NOOP("See who holds the connections.\nMany idle: lower the nodes' pool sizes; many active: look for "
                    "slow queries or a lock."),
         {"{asAdmin}psql{atPort} -c \"SELECT client_addr, usename, state, count(*) FROM pg_stat_activity GROUP BY 1, "
          "2, 3 ORDER BY 4 DESC\"",
          Does::Query, Look::Connections},
         Where::Node},
        {QT_TR_NOOP(
            "Lower the clients' pool sizes, or raise max_connections and restart the servers, replicas first.")},
    };
    static constexpr StepText roleFull[] = {
        serverFull[0],
        {QT_TR_NOOP(
             "Lower the nodes' pool sizes, or change the limit on the primary. That needs no restart; -1 removes it."),
         {"echo 'ALTER ROLE :\"name\" CONNECTION LIMIT -1' | {asAdmin}psql{atPort} -v name={limitedName}", Does::Query},
         Where::Node},
    };
    static constexpr StepText databaseFull[] = {
        serverFull[0],
        {roleFull[1].text,
         {"echo 'ALTER DATABASE :\"name\" CONNECTION LIMIT -1' | {asAdmin}psql{atPort} -v name={limitedName}",
          Does::Query},
         Where::Node},
    };
    static constexpr StepText poolFull[] = {
        SharedSteps::Blocked,
        {QT_TR_NOOP("If the database is fast and has free connections, raise SqlSettings.MaxOpenConns.")},
    };
    static constexpr StepText locked[] = {
        // Stored findings may name a background process, and a pid is used again.
        {QT_TR_NOOP("End session {pid}, unless it is a migration or a dump that should finish. This rolls its "
                    "transaction back."),
         {"{asAdmin}psql{atPort} -c \"SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE pid = {pid} AND "
          "backend_type = 'client backend'\"",
          Does::Query},
         Where::Node},
    };
    static constexpr StepText replayed[] = {
        {QT_TR_NOOP("See which table is locked. Do not end the replay process that holds the lock: that stops the "
                    "replica."),
         {"{asAdmin}psql{atPort} {dbName} -c \"SELECT DISTINCT relation::regclass FROM pg_locks WHERE NOT granted\"",
          Does::Query},
         Where::Node},
        {QT_TR_NOOP("On the primary, look in pg_locks for the session with an AccessExclusiveLock on that table. If "
                    "there is none, the replica is behind and has yet to replay the end of that transaction.")},
    };
    static constexpr StepText background[] = {
        {QT_TR_NOOP("See what the process is doing, and let it finish. If the waiting statement is a schema change, "
                    "cancel that and repeat it later."),
         {"{asAdmin}psql{atPort} -c \"SELECT backend_type, xact_start, left(query, 80) FROM pg_stat_activity WHERE "
          "backend_type !~ 'client'\"",
          Does::Query},
         Where::Node},
    };
    static constexpr StepText chain[] = {
        {QT_TR_NOOP("Follow blocked_by to a session that has no row of its own. That one holds up the others."),
         {"{asAdmin}psql{atPort} -c \"SELECT datname, pid, pg_blocking_pids(pid) AS blocked_by FROM pg_stat_activity "
          "WHERE wait_event_type = 'Lock'\"",
          Does::Query, Look::Locks},
         Where::Node},
    };
    static constexpr StepText prepared[] = {
        {QT_TR_NOOP("A prepared transaction holds the lock. Ask its owner to commit it or roll it back."),
         {"{asAdmin}psql{atPort} -c \"SELECT gid, prepared, owner FROM pg_prepared_xacts\"", Does::Query},
         Where::Node},
    };
    static constexpr StepText commits[] = {
        {QT_TR_NOOP("See which replica is required, and bring it back."),
         {"{asAdmin}psql{atPort} -c \"SHOW synchronous_standby_names\"", Does::Query},
         Where::Node},
        {QT_TR_NOOP("If it will not come back, let commits go on without it. A failover can then lose them."),
         "sudo -u postgres psql -p {port} -c \"ALTER SYSTEM SET synchronous_standby_names = ''\" -c \"SELECT "
         "pg_reload_conf()\"",
         Where::Node},
    };
    static constexpr StepText unusedSlot[] = {
        {QT_TR_NOOP("Check how much disk space is left, and start the replica that uses the slot."),
         "df -P {installPath}", Where::Node},
        {QT_TR_NOOP("If that replica is gone for good, drop the slot."),
         {"echo \"SELECT pg_drop_replication_slot(:'slot')\" | {asAdmin}psql{atPort} -v slot={slot}", Does::Query},
         Where::Node},
    };
    static constexpr StepText stalledSlot[] = {
        {QT_TR_NOOP(
             "Find the consumer and see why it confirms nothing. If its tables rarely change, turn on its heartbeat."),
         {"{asAdmin}psql{atPort} -c \"SELECT slot_name,application_name,client_addr FROM pg_replication_slots JOIN "
          "pg_stat_replication ON pid=active_pid\"",
          Does::Query},
         Where::Node},
    };
    static constexpr StepText reindex[] = {
        {QT_TR_NOOP("Rebuild each index. Writes go on meanwhile. Repeating a migration does not repair it."),
         {"{asAdmin}psql{atPort} {dbName} <<<\"SELECT 'REINDEX INDEX CONCURRENTLY '||indexrelid::regclass FROM "
          "pg_index WHERE NOT indisvalid \\gexec\"",
          Does::Query},
         Where::Node},
    };
    static constexpr StepText vacuum[] = {
        {QT_TR_NOOP("Find the oldest session. If none is old, look in pg_replication_slots and pg_prepared_xacts."),
         {"{asAdmin}psql{atPort} -c \"SELECT pid, datname, backend_type, age(backend_xmin) FROM pg_stat_activity ORDER "
          "BY 4 DESC NULLS LAST LIMIT 3\"",
          Does::Query},
         Where::Node},
        {QT_TR_NOOP("End it, unless it is one of PostgreSQL's own processes, such as autovacuum or a walsender. Then "
                    "vacuum. At about two billion, PostgreSQL refuses writes."),
         {"{asAdmin}vacuumdb{atPort} --all", Does::Query},
         Where::Node},
    };
    static constexpr StepText refused[] = {
        {QT_TR_NOOP("Check database.login, database.name and database.tls in the cluster file, and that pg_hba.conf "
                    "admits this computer.")},
    };
    static constexpr StepText refusedInContainer[] = {
        {QT_TR_NOOP("Check database.name and the server's service in the cluster file. In that container, psql must be "
                    "able to log in as POSTGRES_USER without a password.")},
    };
    static constexpr StepText grant[] = {
        {QT_TR_NOOP("On the primary, let the role read the statistics."),
         {"echo 'GRANT pg_monitor TO :\"role\"' | {asAdmin}psql{atPort} -v role={user}", Does::Query},
         Where::Node},
    };

    static bool isInPatroni(const AdviceContext &s) { return s.word(u"manager") == u"Patroni"; }

    static Steps unreachableAdvice(const AdviceContext &s)
    {
        if (s.has(u"onlyFromHere"))
            return s.node().isReadInContainer() ? Steps(down).first(1) : fromHere;
        if (!s.has(u"manager"))
            return s.has(u"primary") ? Steps(replaced) : down;
        if (s.has(u"primary"))
            return isInPatroni(s) ? Steps(downBesideLeader) : Steps(downInService).first(1);
        return offersShell(s.word(u"manager")) ? Steps(downWithManager) : downInService;
    }

    static Steps noPrimaryAdvice(const AdviceContext &s)
    {
        return isInPatroni(s) ? Steps(patroni) : s.has(u"manager") ? Steps(managedFailover) : noPrimary;
    }

    static Steps lagAdvice(const AdviceContext &s)
    {
        return s.has(u"paused") ? Steps(paused) : s.has(u"unlisted") ? Steps(unlistedBehind) : behind;
    }

    static Steps streamAdvice(const AdviceContext &s)
    {
        return isInPatroni(s) ? Steps(disconnectedInPatroni) : disconnected;
    }

    static Steps connectionsAdvice(const AdviceContext &s)
    {
        if (s.has(u"limitedBy"))
            return s.word(u"limitedBy") == u"role" ? roleFull : databaseFull;
        return s.has(u"name") ? Steps(poolFull) : serverFull;
    }

    static Steps blockedAdvice(const AdviceContext &s)
    {
        if (const QString holder = s.evidence()[u"holder"].toString(); !holder.isEmpty())
            return holder == u"replay" ? Steps(replayed) : holder == u"background" ? Steps(background) : chain;
        return !s.has(u"pid") ? Steps(commits) : s.evidence()[u"pid"] == 0 ? Steps(prepared) : locked;
    }

    static Steps slotAdvice(const AdviceContext &s) { return s.has(u"active") ? Steps(stalledSlot) : unusedSlot; }
    static Steps accessAdvice(const AdviceContext &s)
    {
        if (!s.has(u"detail"))
            return grant;
        return s.node().isReadInContainer() ? refusedInContainer : refused;
    }

    static constexpr Entry entries[] = {
        {.code = Code::DatabaseUnreachable,
         .severity = Severity::Critical,
         .scope = Scope::Database,
         .rank = Rank::Away,
         .hold = Hold::None,
         .shownIn = ShownIn::Contact,
         .breaks = {Need::Parts, Need::Primary, Need::Queries},
         .charts = {Shown::Requests, Shown::Connections},
         .sentence = unreachable,
         .brief = failureReason,
         .advice = unreachableAdvice,
         .past = {QT_TR_NOOP("no answer from {nodes}")}},
        {.code = Code::DatabaseNoPrimary,
         .severity = Severity::Critical,
         .scope = Scope::Database,
         .rank = Rank::Database,
         .hold = Hold::Retry,
         .shownIn = ShownIn::Status,
         .needs = Need::Primary,
         .breaks = {Need::Parts, Need::Primary},
         .charts = {Shown::Requests, Shown::Connections},
         .sentence = lacksPrimary,
         .brief = QT_TR_NOOP("no primary"),
         .advice = noPrimaryAdvice,
         .past = {QT_TR_NOOP("the database accepted no writes")}},
        {.code = Code::DatabaseTwoPrimaries,
         .severity = Severity::Critical,
         .scope = Scope::Database,
         .rank = Rank::Database,
         .hold = Hold::None,
         .shownIn = ShownIn::Status,
         .breaks = Need::Parts,
         .charts = {Shown::Requests, Shown::Connections},
         .sentence = QT_TR_NOOP("the database has more than one primary: {nodes} accept writes"),
         .brief = QT_TR_NOOP("more than one primary"),
         .advice = twoPrimaries,
         .past = {QT_TR_NOOP("the database had more than one primary")}},
        {.code = Code::DatabaseReadOnly,
         .severity = Severity::Critical,
         .scope = Scope::Database,
         .rank = Rank::Database,
         .hold = Hold::None,
         .shownIn = ShownIn::Status,
         .breaks = Need::Parts,
         .charts = {Shown::Requests, Shown::Connections},
         .sentence = QT_TR_NOOP("the primary database server {nodes} is set to read-only"),
         .brief = QT_TR_NOOP("read-only"),
         .advice = readOnly,
         .past = {QT_TR_NOOP("the database accepted no writes")}},
        {.code = Code::DatabaseReplicaLag,
         .severity = Severity::Warning,
         .scope = Scope::Node,
         .rank = Rank::Effect,
         .hold = Hold::None,
         .shownIn = ShownIn::Replication,
         .stageOf = StageOf::Replica,
         .warmUp = WarmUp::Lag,
         .charts = {Shown::Lag, Shown::Connections},
         .traits = Trait::Uncounted,
         .sentence = lag,
         .brief = QT_TR_NOOP("replica lags"),
         .advice = lagAdvice,
         .past = {QT_TR_NOOP("replication to {nodes} fell behind")}},
        {.code = Code::DatabaseReplicaDisconnected,
         .severity = Severity::Warning,
         .scope = Scope::Node,
         .rank = Rank::Component,
         .hold = Hold::Cause,
         .shownIn = ShownIn::Replication,
         .stageOf = StageOf::Replica,
         .needs = Need::Primary,
         .charts = {Shown::Lag, Shown::Connections},
         .sentence = {QT_TR_N_NOOP("the database replica {nodes} is not streaming from a primary"),
                      "the database replicas {nodes} are not streaming from a primary"},
         .brief = QT_TR_NOOP("not streaming"),
         .advice = streamAdvice,
         .past = {QT_TR_NOOP("replication to {nodes} fell behind")}},
        {.code = Code::DatabaseConnections,
         .severity = Severity::Warning,
         .scope = Scope::Database,
         .rank = Rank::Connections,
         .hold = Hold::Retry,
         .shownIn = ShownIn::Connections,
         .needs = Need::Queries,
         .breaks = {Need::Parts, Need::Capacity, Need::UsualLoad},
         .charts = Shown::Connections,
         .traits = Trait::OfDatabase,
         .sentence = connections,
         .brief = QT_TR_NOOP("database connections run out"),
         .advice = connectionsAdvice,
         .past = {QT_TR_NOOP("database connections ran out")}},
        {.code = Code::DatabaseBlocked,
         .severity = Severity::Warning,
         .scope = Scope::Database,
         .rank = Rank::Database,
         .hold = Hold::None,
         .shownIn = ShownIn::Locks,
         .warmUp = WarmUp::Lag,
         .breaks = {Need::Parts, Need::Queries},
         .charts = {Shown::Requests, Shown::Connections},
         .traits = {Trait::OfDatabase, Trait::Uncounted},
         .sentence = blocked,
         .brief = blockedBrief,
         .advice = blockedAdvice,
         .more = blockedMore,
         .past = {QT_TR_NOOP("a lock on {nodes}")}},
        {.code = Code::DatabaseSlot,
         .severity = Severity::Warning,
         .scope = Scope::Node,
         .rank = Rank::Effect,
         .hold = Hold::None,
         .shownIn = ShownIn::Replication,
         .charts = {Shown::Lag, Shown::Connections},
         .sentence = slot,
         .brief = slotBrief,
         .advice = slotAdvice,
         .past = {QT_TR_NOOP("a replication slot on {nodes} fell behind")}},
        {.code = Code::DatabaseInvalidIndex,
         .severity = Severity::Warning,
         .scope = Scope::Node,
         .rank = Rank::Effect,
         .hold = Hold::Cause,
         .shownIn = ShownIn::Tables,
         .charts = {Shown::Requests, Shown::Connections},
         .sentence = QT_TR_NOOP("an interrupted build left invalid indexes on {nodes}: {indexes}"),
         .brief = QT_TR_NOOP("invalid index"),
         .advice = reindex,
         .past = {QT_TR_NOOP("{nodes} had invalid indexes")}},
        {.code = Code::DatabaseWraparound,
         .severity = Severity::Warning,
         .scope = Scope::Node,
         .rank = Rank::Component,
         .hold = Hold::None,
         .shownIn = ShownIn::Tables,
         .charts = {Shown::Requests, Shown::Connections},
         .sentence =
             QT_TR_NOOP("transaction ids on {nodes} approach wraparound: the oldest is {value} transactions old"),
         .brief = QT_TR_NOOP("wraparound approaches"),
         .advice = vacuum,
         .past = {QT_TR_NOOP("transaction ids on {nodes} approached wraparound")}},
        {.code = Code::DatabaseAccess,
         .severity = Severity::Warning,
         .scope = Scope::Node,
         .rank = Rank::Effect,
         .hold = Hold::Retry,
         .shownIn = ShownIn::Status,
         .charts = {Shown::Requests, Shown::Connections},
         .sentence = access,
         .brief = QT_TR_NOOP("status cannot be read"),
         .advice = accessAdvice,
         .past = {QT_TR_NOOP("the status of {nodes} could not be read")}},
    };
    static_assert(isComplete(entries, Family::Database));
};

} // namespace

std::span<const Entry> databaseEntries()
{
    return DatabaseFindings::entries;
}

} // namespace rollcall
