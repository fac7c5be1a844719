// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/model/Entry.h"
#include "health/model/KnownCauses.h"
#include "health/model/LogAxes.h"
#include "health/wording/PartWording.h"
#include "health/wording/Reasons.h"

#include <QCoreApplication>
#include <QJsonArray>

// Findings from what the servers wrote into their logs. They are about the past, and say so.

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

class LogFindings
{
    Q_DECLARE_TR_FUNCTIONS(Wording)

public:
    static QString unreachable(const FindingText &s)
    {
        if (s.word(u"kind") == "lost"_L1)
            return s.say({QT_TR_N_NOOP("{nodes} lost its connection to the database"),
                          "{nodes} lost their connections to the database"});
        if (!s.has(u"kind") || s.has(u"logged"))
            return s.say({QT_TR_NOOP("{nodes} could not use the database")});
        return s.say({QT_TR_NOOP("{nodes} could not connect to the database: {reason}")},
                     {{"reason", failureReason(s)}});
    }

    static QString rejected(const FindingText &s)
    {
        if (s.word(u"kind") == "password"_L1)
            return s.say({QT_TR_NOOP("the database refused the user or password of {nodes}")});
        if (s.word(u"kind") == "name"_L1)
            return s.say({QT_TR_NOOP("{nodes} asked for a database that does not exist")});
        return s.say({QT_TR_NOOP("the database does not accept connections from {nodes}")});
    }

    static QString exhausted(const FindingText &s)
    {
        if (s.has(u"most"))
            return s.say({QT_TR_N_NOOP("{nodes} uses all {most} database connections that it may open"),
                          "{nodes} use all {most} database connections that each may open"});
        return s.say({QT_TR_NOOP("the database had no connection left for {nodes}")});
    }

    /// Names the service, if it is not the product's own server.
    static QString ofProgram(const FindingText &s, const Text &text)
    {
        return s.has(u"program") ? s.say(text, 1, {{"nodes", s.say({QT_TR_NOOP("{program} on {nodes}")})}})
                                 : s.say(text);
    }

    static QString startFailed(const FindingText &s)
    {
        if (s.has(u"over"))
            return ofProgram(s, {QT_TR_NOOP("a start of {nodes} failed")});
        if (s.has(u"inSetup"))
            return s.say({QT_TR_NOOP("{nodes} cannot start, as {program} keeps failing")});
        if (!s.has(u"step"))
            return ofProgram(s, {QT_TR_N_NOOP("{nodes} cannot start"), "{nodes} cannot start"});
        return ofProgram(s, {s.number(u"count") > 1 ? QT_TR_NOOP("{count} starts of {nodes} never finished")
                                                    : QT_TR_NOOP("the start of {nodes} did not finish")});
    }

    static QString crashed(const FindingText &s)
    {
        if (s.has(u"exited"))
            return ofProgram(s, {QT_TR_N_NOOP("{nodes} exited after an error"), "{nodes} exited after an error"});
        return ofProgram(s, {QT_TR_N_NOOP("{nodes} crashed"), "{nodes} crashed"});
    }

    static QString endedSuddenly(const FindingText &s)
    {
        if (s.has(u"stopMs"))
            return ofProgram(s, {QT_TR_NOOP("the stop of {nodes} hung for {stopMs}, and the process was killed")});
        if (s.has(u"programs"))
            return s.say({QT_TR_NOOP(
                "{programs} on {nodes} all ended without shutting down, as in a reset of the machine or container")});
        return ofProgram(s, {QT_TR_N_NOOP("{nodes} crashed or was killed"), "{nodes} crashed or were killed"});
    }

    static QString restarted(const FindingText &s)
    {
        if (s.count() > 1 && s.has(u"program"))
            return ofProgram(s, {QT_TR_NOOP("{nodes} started again and again")});
        return ofProgram(
            s, {QT_TR_N_NOOP("{nodes} started {starts} times in {spanMs}"), "{nodes} started again and again"});
    }

    static QString portTaken(const FindingText &s)
    {
        return ofProgram(s, {QT_TR_NOOP("another process had the port that {nodes} needed")});
    }

    static QString outOfMemory(const FindingText &s) { return ofProgram(s, {QT_TR_NOOP("{nodes} ran out of memory")}); }

    /// What the known cause means, where nothing else says what failed.
    static QString reports(const FindingText &s)
    {
        const KnownCause *known = knownCause(s.word(u"known"));
        if (!known || known->meaning.isEmpty())
            return ofProgram(s, {QT_TR_NOOP("{nodes} logged an error")});
        return s.say({QT_TR_N_NOOP("{nodes} reports that {meaning}"), "{nodes} report that {meaning}"},
                     {{"meaning", s.phrases().text({known->meaning.constData()})}});
    }

    static QString repeated(const FindingText &s)
    {
        if (s.word(u"noSuccess") == u"all")
            return s.say({QT_TR_NOOP("no request succeeds on {nodes}; {count} failed with {status}")});
        if (s.word(u"noSuccess") == u"clients")
            return s.say({QT_TR_NOOP("some clients are locked out of {nodes}")});
        if (s.has(u"byProxy"))
            return ofProgram(s, {s.has(u"standing") ? QT_TR_NOOP("{nodes} turns requests away")
                                                    : QT_TR_NOOP("{nodes} turned away {count} requests")});
        if (s.has(u"routes"))
            return s.say(
                {s.has(u"noSuccess")
                     ? QT_TR_NOOP(
                           "{count} requests to {routes} failed with {status} on {nodes}, and none has succeeded since")
                     : QT_TR_NOOP("{count} requests to {routes} failed with {status} on {nodes}")},
                {{"routes", s.word(u"routes", 250)}});
        if (s.has(u"attempts"))
            return s.say({QT_TR_NOOP("{count} of {attempts} WebSockets were refused on {nodes}")});
        // A watch's count is that of the moment when it raised the alarm.
        if (const QByteArray &feature = logFeature(s.word(u"feature")).text; s.has(u"job") || !feature.isEmpty())
            return s.say({s.number(u"count") > 1 && !s.has(u"standing")
                              ? QT_TR_NOOP("{part} failed {count} times on {nodes}")
                              : QT_TR_NOOP("{part} failed on {nodes}")},
                         {{"part", s.say({s.has(u"job") ? QT_TR_NOOP("the job {job}") : feature.constData()})}});
        if (const KnownCause *known = knownCause(s.word(u"known")); known && known->code == s.code())
            return partFails(s);
        if (s.has(u"standing"))
            return s.has(u"status") && s.has(u"past") ? s.say({QT_TR_NOOP("requests failed with {status} on {nodes}")})
                   : s.has(u"status")                 ? s.say({QT_TR_NOOP("requests fail with {status} on {nodes}")})
                                      : ofProgram(s, {QT_TR_NOOP("{nodes} logged the same error repeatedly")});
        if (s.number(u"count") == 1)
            return reports(s);
        if (s.has(u"isWarning"))
            return ofProgram(s, {QT_TR_NOOP("{nodes} logged the same warning {count} times")});
        return s.has(u"status") ? s.say({QT_TR_NOOP("{count} requests failed with {status} on {nodes}")})
                                : ofProgram(s, {QT_TR_NOOP("{nodes} logged the same error {count} times")});
    }

    static QString knownError(const FindingText &s)
    {
        if (s.has(u"lastWords"))
            return s.say({QT_TR_NOOP("the log of {nodes} ends with an error")});
        if (s.has(u"listensOn"))
            return s.say({QT_TR_NOOP("{nodes} listens on port {listensOn} instead of {usualPort}")});
        const KnownCause *known = knownCause(s.word(u"known"));
        if (known && known->code == Code::LogDatabasePoolExhausted)
            return s.say({QT_TR_NOOP("the database on {nodes} had no connection left")});
        return known && (known->code || !known->meaning.isEmpty())
                   ? reports(s)
                   : s.say({QT_TR_NOOP("a component failed on {nodes}")});
    }

    /// Only the first `Shared` steps suit other products.
    template <const auto &All, std::size_t Shared = 0>
    static Steps forMattermost(const AdviceContext &s)
    {
        return s.byProduct({{"mattermost", All}}, Steps(All).first(Shared));
    }

    /// The known cause has asked about the port in the line.
    static Steps portSteps(const AdviceContext &s)
    {
        if (!s.has(u"known"))
            return forMattermost<port, 1>(s);
        return QStringList{u"8065"_s, u"8067"_s, u"8074"_s}.contains(s.word(u"logPort"))
                   ? s.byProduct({{"mattermost", Steps(port).last(1)}}, {})
                   : Steps();
    }

    static Steps partSteps(const AdviceContext &s)
    {
        if (s.has(u"noSuccess") && *s.finding().evidence->answer.status < 500)
            return refusedRequests;
        return stepsForPart(s, s.finding().code == Code::LogRepeatedError ? openSteps(s) : Steps());
    }

    /// For an error whose cause is not known.
    static Steps openSteps(const AdviceContext &s)
    {
        if (s.has(u"listensOn"))
            return otherPort;
        if (s.has(u"byProxy"))
            return proxyRule;
        return s.has(u"onlyStatus") ? onlyStatus : unknownError;
    }

    static Steps connectionSteps(const AdviceContext &s)
    {
        const QJsonArray leads = s.evidence()[u"leads"].toArray();
        const bool hasLocks = std::ranges::any_of(leads, [](const QJsonValue &each) {
            return each[u"logged"].toString().contains(u"lock", Qt::CaseInsensitive);
        });
        return hasLocks ? Steps(slowDatabase).first(2) : forMattermost<connectionsUsed, 1>(s);
    }

    static Steps pluginSteps(const AdviceContext &s)
    {
        if (s.has(u"others"))
            return openSteps(s);
        return s.has(u"plugin") ? Steps(onePlugin) : forMattermost<plugins>(s);
    }

    static Steps endSteps(const AdviceContext &s)
    {
        if (s.has(u"ofDependency"))
            return itsLog;
        if (s.has(u"stopMs"))
            return s.has(u"stopping") ? entryOf(Code::GoroutinesWaiting).advice.of(s) : Steps(hungStop);
        return s.has(u"programs") ? Steps(reset) : Steps(ended);
    }

    static Steps startSteps(const AdviceContext &s)
    {
        return s.has(u"step") ? Steps(stalledStart) : Steps(failedStart);
    }

    static constexpr StepText onePlugin[] = {
        {QT_TR_NOOP("Check what the error names. If you can do without the plugin {plugin}, disable it in the System "
                    "Console meanwhile."),
         nullptr,
         Where::Here,
         {docs::Plugins, "Enable or disable a plugin"}},
    };
    static constexpr StepText stalledStart[] = {
        {QT_TR_NOOP("Find out what the last step waits for. If it is a plugin, start without that plugin. If it is a "
                    "migration, let it finish: raise the start timeout or the startup probe's limit.")},
        SharedSteps::Unit,
    };
    static constexpr StepText unknownError[] = {
        {QT_TR_NOOP("Check what the error names, and read the log from just before it began.")}};
    static constexpr StepText onlyStatus[] = {
        {QT_TR_NOOP("These lines give only the status. The reason is in the log of the server that answered.")}};
    static constexpr StepText proxyRule[] = {
        {QT_TR_NOOP(
             "nginx did not pass these requests on. Find the rule or limit that its message names, and relax it if "
             "it hits real users."),
         "sudo nginx -T | grep -nE 'deny|limit_|auth_'", Where::Node}};
    static constexpr StepText otherPort[] = {
        {QT_TR_NOOP("If port {listensOn} is intended, point the proxy and Rollcall to it. Otherwise set "
                    "ServiceSettings.ListenAddress back to port {usualPort} and restart the server.")}};
    static constexpr StepText refusedRequests[] = {
        {QT_TR_NOOP("Send such a request yourself, and read who answers and what it says.")},
    };
    static constexpr StepText failedStart[] = {
        {QT_TR_NOOP("Fix what the error names, then start the server. Do not restart other nodes until then: they may "
                    "fail in the same way.")},
        SharedSteps::Journal,
    };
    static constexpr StepText databaseAway[] = {
        {QT_TR_NOOP("See whether the database accepts connections.\nno response: its service is down, or a disk is "
                    "full; rejecting: it is recovering, so wait; accepting: the server runs, so go by the error that "
                    "the node logged."),
         "pg_isready; df -P", Where::Database},
        {QT_TR_NOOP("See the node's connections to the database.\nSYN-SENT: a firewall or the network blocks them; no "
                    "output: the database refuses them or uses another port; many ESTAB: the network works, but the "
                    "node's connections may all be busy."),
         "ss -Htan 'dport = :{dbPort}'", Where::Node},
    };
    static constexpr StepText databaseLogin[] = {
        {QT_TR_NOOP("Correct SqlSettings.DataSource in {config}, or admit this node in the database's pg_hba.conf."),
         nullptr,
         Where::Here,
         {docs::Environment, "Data source"}},
    };
    static constexpr StepText readOnlyDatabase[] = {
        {QT_TR_NOOP("See whether the nodes talk to a standby.\nt: point their address to the primary; f and on: "
                    "writing was switched off, so reset default_transaction_read_only; f and off: "
                    "it was a failover that is over."),
         {"{asAdmin}psql{at} -c \"SELECT pg_is_in_recovery(), current_setting('default_transaction_read_only')\"",
          Does::Query},
         Where::Database,
         {docs::Availability, "Database failover and disaster recovery"}},
    };
    static constexpr StepText connectionsUsed[] = {
        SharedSteps::Connections,
        {QT_TR_NOOP("Compare with what the nodes may open together: MaxOpenConns, times the data sources, times the "
                    "nodes. The database's max_connections has to be higher.")},
    };
    static constexpr StepText slowDatabase[] = {
        SharedSteps::Blocked,
        SharedSteps::Connections,
        {QT_TR_NOOP("If no lock is involved, the query itself is slow: run ANALYZE, above all after an upgrade or a "
                    "restore, and check the query's plan for a missing index.")},
    };
    static constexpr StepText migration[] = {
        {QT_TR_NOOP("Back up the database and fix what the error names. Start no other node of the new version until "
                    "the migration has succeeded."),
         nullptr,
         Where::Here,
         {docs::Upgrading, "Before you begin"}},
        SharedSteps::Journal,
    };
    static constexpr StepText port[] = {
        {QT_TR_NOOP("See which process has port {port} now.\nAnother program, or an old server: stop it; no output: "
                    "start the server again."),
         {"sudo ss -Hltnp 'sport = :{port}'", Does::Other, Look::Port},
         Where::Node,
         {docs::Environment, "Web server listen address"}},
        {QT_TR_NOOP("If nobody has it, an outgoing connection may have taken it while the server was down. Reserve the "
                    "server's ports, so that this cannot happen again."),
         "sudo sysctl -w net.ipv4.ip_local_reserved_ports=8065,8067,8074", Where::Node},
    };
    static constexpr StepText memory[] = {
        {QT_TR_NOOP("See what the kernel killed, and how much memory is left.\nNo killed process: the server exceeded "
                    "its own memory limit, such as a container's."),
         {"sudo journalctl -k --no-pager | grep -i 'out of memory'", Does::Other, Look::Memory},
         Where::Node},
        SharedSteps::MoreMemory,
    };
    static constexpr StepText files[] = {
        {QT_TR_NOOP("See how many files the server may open.\nBelow 65536: raise LimitNOFILE with systemctl edit, and "
                    "restart it; 65536 or more: it leaks connections, so look at its goroutines."),
         {"grep 'open files' /proc/$({service.pid})/limits", Does::UseService},
         Where::Node,
         {docs::Availability, "Mattermost servers"}},
    };
    static constexpr StepText disk[] = {
        {QT_TR_NOOP("See which disk is full, and whether it is out of space or out of inodes."), "df -P; df -Pi",
         Where::Node},
    };
    static constexpr StepText ended[] = {
        SharedSteps::Unit,
        SharedSteps::Journal,
        {QT_TR_NOOP(
             "See whether the kernel killed it for memory.\nNo output: nothing since the last boot points to memory."),
         memory[0].command, Where::Node}};
    static constexpr StepText reset[] = {{QT_TR_NOOP("Find out whether the machine lost power or was reset, or the "
                                                     "container was killed. Give a container enough time to stop.")}};
    static constexpr StepText hungStop[] = {
        {QT_TR_NOOP("Take a goroutine or thread dump during the next stop, to see what it waits for. A longer timeout "
                    "helps only if that work ends by itself.")}};
    static constexpr StepText itsLog[] = {{SharedSteps::Log.text}};
    static constexpr StepText loop[] = {SharedSteps::Unit, SharedSteps::Journal};
    static constexpr StepText udp[] = {
        {QT_TR_NOOP("Allow UDP as well as TCP on port {gossipPort}, between all nodes and in both directions."),
         nullptr,
         Where::Here,
         {docs::Environment, "Gossip port"}},
    };
    static constexpr StepText lostPeer[] = {
        {QT_TR_NOOP("Look at what the other node did at that time. If its log has a gap there, it hung or was killed; "
                    "if it went on, the network between the two failed.")},
        SharedSteps::GossipFromPeer,
    };
    static constexpr StepText gossipKeys[] = {
        {SharedSteps::SameCluster.text, nullptr, Where::Here, {docs::Environment, "Enable gossip encryption"}}};
    static constexpr StepText sameNames[] = {
        SharedSteps::Discovery,
        {QT_TR_NOOP("Give each node a name of its own with ClusterSettings.OverrideHostname, and restart it.")},
    };
    static constexpr StepText busyGossip[] = {
        {QT_TR_NOOP("See whether the node is overloaded: a load far above the number of its processors."),
         "uptime; nproc", Where::Node},
    };
    static constexpr StepText largeMessages[] = {
        {QT_TR_NOOP("Upgrade to Mattermost 11.9 or a newer patch of 11.7 or 11.8: these send such messages over TCP. "
                    "Until then other nodes miss them.")},
    };
    static constexpr StepText changedConfig[] = {
        {QT_TR_NOOP("Restart the nodes one at a time, so that all of them use the new settings."),
         serviceCommand::Restart,
         Where::Node,
         {docs::Availability, "Update configuration changes while operating continuously"}},
    };
    static constexpr StepText limited[] = {
        {QT_TR_NOOP("Behind a proxy, set RateLimitSettings.VaryByHeader to the header with the real address, or all "
                    "users share one limit. Otherwise raise PerSec."),
         nullptr,
         Where::Here,
         {docs::RateLimiting, "Vary rate limit by remote address"}},
    };
    static constexpr StepText slowClients[] = {
        {QT_TR_NOOP("A few slow clients do no harm. If many users miss messages, restart the node or add another."),
         nullptr,
         Where::Here,
         {docs::Monitoring, "WebSocket metrics"}},
    };
    static constexpr StepText plugins[] = {
        {QT_TR_NOOP("Update the plugin that the log names, or disable it in the System Console."),
         nullptr,
         Where::Here,
         {docs::Plugins, "Enable or disable a plugin"}},
    };

    static constexpr Entry entries[] = {
        fileEntry(Code::LogDatabaseUnreachable, Severity::Critical, Rank::Component, unreachable,
                  QT_TR_NOOP("database not reached"), databaseAway),
        fileEntry(Code::LogDatabaseRejected, Severity::Critical, Rank::Component, rejected,
                  QT_TR_NOOP("rejected by the database"), forMattermost<databaseLogin>, {}, Need::Start),
        fileEntry(Code::LogDatabaseReadOnly, Severity::Critical, Rank::Component,
                  {QT_TR_NOOP("the database let {nodes} read but not write")}, QT_TR_NOOP("database refused writes"),
                  readOnlyDatabase)
            .withPast(QT_TR_NOOP("the database accepted no writes")),
        fileEntry(Code::LogDatabasePoolExhausted, Severity::Critical, Rank::Component, exhausted,
                  QT_TR_NOOP("no database connection left"), connectionSteps, {}, {}, Shown::Connections)
            .withPast(QT_TR_NOOP("database connections ran out")),
        fileEntry(Code::LogDatabaseTimeout, Severity::Warning, Rank::Component,
                  {QT_TR_NOOP("database queries of {nodes} took too long or blocked each other")},
                  QT_TR_NOOP("database queries too slow"), slowDatabase),
        fileEntry(Code::LogMigrationFailed, Severity::Critical, Rank::Component,
                  {QT_TR_NOOP("{nodes} could not migrate the database")}, QT_TR_NOOP("migration failed"), migration, {},
                  Need::Start)
            .withPast(QT_TR_NOOP("{nodes} failed to start")),
        fileEntry(Code::LogPortTaken, Severity::Critical, Rank::Component, portTaken, QT_TR_NOOP("port in use"),
                  portSteps, {}, Need::Start)
            .withPast(QT_TR_NOOP("{nodes} failed to start")),
        fileEntry(Code::LogOutOfMemory, Severity::Critical, Rank::Component, outOfMemory, QT_TR_NOOP("out of memory"),
                  memory, {}, Need::Process, Shown::Memory)
            .withPast(QT_TR_NOOP("{nodes} ran out of memory")),
        fileEntry(Code::LogTooManyFiles, Severity::Critical, Rank::Component,
                  {QT_TR_NOOP("{nodes} could open no more files or connections")}, QT_TR_NOOP("too many open files"),
                  forMattermost<files>),
        fileEntry(Code::LogDiskFull, Severity::Critical, Rank::Component,
                  {QT_TR_NOOP("{nodes} had no space left on a disk")}, QT_TR_NOOP("disk full"), disk, {}, Need::Disk)
            .withPast(QT_TR_NOOP("a full disk on {nodes}")),
        fileEntry(Code::LogCrashed, Severity::Critical, Rank::Overload, crashed, QT_TR_NOOP("crashed"), ended,
                  Need::Process, Need::Process)
            .withPast(QT_TR_NOOP("{nodes} crashed")),
        fileEntry(Code::LogEndedSuddenly, Severity::Warning, Rank::Health, endedSuddenly, QT_TR_NOOP("ended suddenly"),
                  endSteps, Need::Process, Need::Process),
        fileEntry(Code::LogRestartLoop, Severity::Warning, Rank::Clock, restarted,
                  QT_TR_NOOP("started again and again"), loop, {Need::Process, Need::Start})
            .withPast(QT_TR_NOOP("{nodes} kept restarting")),
        fileEntry(Code::LogFilestoreFailed, Severity::Critical, Rank::Overload,
                  {QT_TR_N_NOOP("{nodes} could not use its file store"), "{nodes} could not use their file store"},
                  QT_TR_NOOP("file store failed"), partSteps, Need::Disk),
        fileEntry(Code::LogUdpBlocked, Severity::Warning, Rank::Split,
                  {QT_TR_N_NOOP("{nodes} reached another node over TCP but not over UDP"),
                   "{nodes} reached other nodes over TCP but not over UDP"},
                  QT_TR_NOOP("UDP does not get through"), udp, {}, Need::Links),
        fileEntry(Code::LogPeerLost, Severity::Warning, Rank::Missing,
                  {QT_TR_N_NOOP("{nodes} lost contact with another node"), "{nodes} lost contact with other nodes"},
                  QT_TR_NOOP("lost contact with a node"), lostPeer, {Need::Process, Need::Links}),
        fileEntry(Code::LogGossipDecryptFailed, Severity::Critical, Rank::Configuration,
                  {QT_TR_N_NOOP("{nodes} could not read the gossip of another node: encryption differs"),
                   "{nodes} could not read the gossip of other nodes: encryption differs"},
                  QT_TR_NOOP("gossip encryption differs"), gossipKeys),
        fileEntry(Code::LogGossipConflict, Severity::Critical, Rank::Configuration,
                  {QT_TR_NOOP("{nodes} saw two nodes with the same name")}, QT_TR_NOOP("two nodes with one name"),
                  sameNames),
        fileEntry(Code::LogGossipQueueFull, Severity::Warning, Rank::Gossip,
                  {QT_TR_NOOP("{nodes} dropped gossip messages{cut}, because too many came at once")},
                  QT_TR_NOOP("gossip messages dropped"), busyGossip),
        fileEntry(Code::LogMessageTooLarge, Severity::Warning, Rank::Gossip,
                  {QT_TR_NOOP("{nodes} could not send cluster messages that are too large for UDP")},
                  QT_TR_NOOP("cluster messages too large"), largeMessages),
        fileEntry(Code::LogConfigChanged, Severity::Warning, Rank::Configuration,
                  {QT_TR_NOOP("{nodes} reported changed cluster settings that need a restart")},
                  QT_TR_NOOP("settings need a restart"), changedConfig),
        fileEntry(Code::LogRateLimited, Severity::Warning, Rank::Effect,
                  {QT_TR_N_NOOP("{nodes} refused requests over its rate limit"),
                   "{nodes} refused requests over their rate limit"},
                  QT_TR_NOOP("rate limit reached"), limited),
        fileEntry(Code::LogClientsSlow, Severity::Info, Rank::Effect,
                  {QT_TR_NOOP("{nodes} dropped messages to clients that were too slow")}, QT_TR_NOOP("slow clients"),
                  slowClients),
        fileEntry(Code::LogPluginFailed, Severity::Warning, Rank::Effect, {QT_TR_NOOP("a plugin failed on {nodes}")},
                  QT_TR_NOOP("plugin failed"), pluginSteps),
        fileEntry(Code::LogSmtpFailed, Severity::Warning, Rank::Effect, {QT_TR_NOOP("{nodes} could not send e-mail")},
                  QT_TR_NOOP("e-mail failed"), partSteps),
        fileEntry(Code::LogStartFailed, Severity::Critical, Rank::Component, startFailed, QT_TR_NOOP("cannot start"),
                  startSteps, {}, Need::Start)
            .withPast(QT_TR_NOOP("{nodes} failed to start")),
        fileEntry(Code::LogRepeatedError, Severity::Warning, Rank::Effect, repeated, QT_TR_NOOP("repeated error"),
                  partSteps)
            .withPast(QT_TR_NOOP("{nodes} kept logging the same error")),
        fileEntry(Code::LogKnownError, Severity::Warning, Rank::Effect, knownError, QT_TR_NOOP("error in the log"),
                  openSteps),
    };
    static_assert(isComplete(entries, Family::Logs));
};

} // namespace

std::span<const Entry> logEntries()
{
    return LogFindings::entries;
}

} // namespace rollcall
