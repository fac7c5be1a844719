// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "logs/LogRules.h"

#include <QRegularExpression>
#include <array>
#include <initializer_list>

namespace rollcall::logrules {

namespace {

// The texts, by name. Rules combine them.
#define ROLLCALL_LOG_TEXTS(TEXT)                                                                                       \
    TEXT(Initializing, "server is initializing")                                                                       \
    TEXT(Listening, "server is listening on")                                                                          \
    TEXT(Stopping, "stopping server...")                                                                               \
    TEXT(Stopped, "server stopped")                                                                                    \
    TEXT(Refused, "connection refused")                                                                                \
    TEXT(IoTimeout, "i/o timeout")                                                                                     \
    TEXT(Deadline, "context deadline exceeded")                                                                        \
    TEXT(NoHost, "no such host")                                                                                       \
    TEXT(NoRoute, "no route to host")                                                                                  \
    TEXT(Reset, "connection reset by peer")                                                                            \
    TEXT(BrokenPipe, "broken pipe")                                                                                    \
    TEXT(BadConnection, "driver: bad connection")                                                                      \
    TEXT(AdminEnds, "terminating connection due to")                                                                   \
    TEXT(ShutsDown, "the database system is shutting down")                                                            \
    TEXT(StartsUp, "the database system is starting up")                                                               \
    TEXT(SqlStore, "sqlstore")                                                                                         \
    TEXT(PingDb, "failed to ping db")                                                                                  \
    TEXT(WriteDb, "unable to write to database")                                                                       \
    TEXT(FindJobs, "failed to find jobs")                                                                              \
    TEXT(FindSessions, "failed to find sessions")                                                                      \
    TEXT(SystemProperty, "system property with name")                                                                  \
    TEXT(PostgresPort, ":5432: ")                                                                                      \
    TEXT(MysqlPort, ":3306: ")                                                                                         \
    TEXT(PgConnection, "pg::connectionbad")                                                                            \
    TEXT(Password, "password authentication failed")                                                                   \
    TEXT(AccessDenied, "access denied for user")                                                                       \
    TEXT(NoEntry, "no pg_hba.conf entry")                                                                              \
    TEXT(NotThere, "does not exist")                                                                                   \
    TEXT(PqDatabase, "pq: database")                                                                                   \
    TEXT(FatalDatabase, "fatal: database")                                                                             \
    TEXT(FatalDatabaseTwice, "fatal:  database")                                                                       \
    TEXT(PqRole, "pq: role")                                                                                           \
    TEXT(FatalRole, "fatal: role")                                                                                     \
    TEXT(UnknownDatabase, "unknown database")                                                                          \
    TEXT(ReadOnlyTransaction, "in a read-only transaction")                                                            \
    TEXT(ReadOnlyOption, "read-only option so it cannot execute")                                                      \
    TEXT(TooManyClients, "too many clients already")                                                                   \
    TEXT(Slots, "remaining connection slots are reserved")                                                             \
    TEXT(TooManyConnections, "too many connections")                                                                   \
    TEXT(StatementTimeout, "canceling statement due to statement timeout")                                             \
    TEXT(LockTimeout, "canceling statement due to lock timeout")                                                       \
    TEXT(Deadlock, "deadlock detected")                                                                                \
    TEXT(LockWait, "lock wait timeout exceeded")                                                                       \
    TEXT(Migrations, "failed to apply database migrations")                                                            \
    TEXT(LaterMigrations, "all later migrations canceled")                                                             \
    TEXT(AddressInUse, "address already in use")                                                                       \
    TEXT(OutOfMemory, "out of memory")                                                                                 \
    TEXT(KilledProcess, "killed process")                                                                              \
    TEXT(RuntimeMemory, "fatal error: runtime: out of memory")                                                         \
    TEXT(CannotAllocate, "cannot allocate memory")                                                                     \
    TEXT(JavaMemory, "java.lang.outofmemoryerror")                                                                     \
    TEXT(OomKill, "result 'oom-kill'")                                                                                 \
    TEXT(OpenFiles, "too many open files")                                                                             \
    TEXT(NoSpace, "no space left on device")                                                                           \
    TEXT(Quota, "disk quota exceeded")                                                                                 \
    TEXT(Panic, "panic: ")                                                                                             \
    TEXT(FatalError, "fatal error: ")                                                                                  \
    TEXT(Segfault, "code=dumped")                                                                                      \
    TEXT(PluginId, "plugin_id")                                                                                        \
    TEXT(KillSignal, "code=killed, status=9/kill")                                                                     \
    TEXT(Filestore, "unable to test filestore connection")                                                             \
    TEXT(FileSettings, "problem with file storage settings")                                                           \
    TEXT(ProbesFailed, "probes failed, network")                                                                       \
    TEXT(SuspectTimeout, "suspect timeout reached")                                                                    \
    TEXT(DecryptPacket, "decrypt packet failed")                                                                       \
    TEXT(NoKeys, "no installed keys could decrypt")                                                                    \
    TEXT(RemoteEncrypted, "remote state is encrypted and encryption is not configured")                                \
    TEXT(RemotePlain, "encryption is configured but remote state is not encrypted")                                    \
    TEXT(Conflicting, "conflicting address for")                                                                       \
    TEXT(QueueFull, "handler queue full")                                                                              \
    TEXT(TooLong, "message too long")                                                                                  \
    TEXT(SendTo, "sendto")                                                                                             \
    TEXT(ConfigChanged, "cluster configuration has changed for id")                                                    \
    TEXT(ConfigChangedId, "ent.cluster.config_changed")                                                                \
    TEXT(Throttling, "denied due to throttling settings")                                                              \
    TEXT(SlowSocket, "websocket.slow: dropping message")                                                               \
    TEXT(FullSocket, "websocket.full")                                                                                 \
    TEXT(PluginHealth, "health check failed for plugin")                                                               \
    TEXT(PluginActivate, "unable to activate plugin")                                                                  \
    TEXT(MailTest, "mail server connection test is failed")                                                            \
    TEXT(SmtpConnect, "unable to connect to the smtp server")

enum Name : unsigned char {
#define ROLLCALL_LOG_NAME(name, text) name,
    ROLLCALL_LOG_TEXTS(ROLLCALL_LOG_NAME)
#undef ROLLCALL_LOG_NAME
};

constexpr const char *texts[] = {
#define ROLLCALL_LOG_TEXT(name, text) text,
    ROLLCALL_LOG_TEXTS(ROLLCALL_LOG_TEXT)
#undef ROLLCALL_LOG_TEXT
};
static_assert(std::size(texts) <= TextMatcher::Most);

using Level = LogLine::Level;
using Found = TextMatcher::Found;

Found bits(std::initializer_list<Name> names)
{
    Found result;
    for (const Name name : names)
        result.set(name);
    return result;
}

/// Where a line is about the database, though its error could be any connection's.
const std::initializer_list<Name> AboutDatabase{SqlStore,       PingDb,       WriteDb,   FindJobs,    FindSessions,
                                                SystemProperty, PostgresPort, MysqlPort, PgConnection};

struct Rule
{
    Found any;      ///< one of these
    Found with;     ///< and one of these, unless empty
    Level least;    ///< of lines that have a level
    bool isOnlyRaw; ///< not in JSON: there the server repeats what a plugin or a client said
    LogMeaning meaning;
};

const std::vector<Rule> &rules()
{
    static const std::vector<Rule> all = [] {
        std::vector<Rule> result;
        const auto add = [&result](std::initializer_list<Name> any, const LogMeaning &meaning,
                                   Level least = Level::Warning, std::initializer_list<Name> with = {},
                                   bool isOnlyRaw = false) {
            result.push_back({bits(any), bits(with), least, isOnlyRaw, meaning});
        };
        // The cause before its effects: a line may hold both.
        add({MailTest, SmtpConnect}, {Code::LogSmtpFailed});
        add({AddressInUse}, {Code::LogPortTaken});
        add({RuntimeMemory, JavaMemory, OomKill, CannotAllocate}, {Code::LogOutOfMemory});
        add({OutOfMemory}, {Code::LogOutOfMemory}, Level::Warning, {KilledProcess});
        add({OpenFiles}, {Code::LogTooManyFiles});
        add({NoSpace, Quota}, {Code::LogDiskFull});
        add({Password, AccessDenied}, {Code::LogDatabaseRejected, "password"});
        add({NotThere}, {Code::LogDatabaseRejected, "password"}, Level::Warning, {PqRole, FatalRole});
        add({NotThere}, {Code::LogDatabaseRejected, "name"}, Level::Warning,
            {PqDatabase, FatalDatabase, FatalDatabaseTwice});
        add({UnknownDatabase}, {Code::LogDatabaseRejected, "name"});
        add({NoEntry}, {Code::LogDatabaseRejected, "address"});
        add({TooManyClients, Slots}, {Code::LogDatabasePoolExhausted});
        add({TooManyConnections}, {Code::LogDatabasePoolExhausted}, Level::Warning, AboutDatabase);
        add({ReadOnlyTransaction, ReadOnlyOption}, {Code::LogDatabaseReadOnly});
        add({StatementTimeout, LockTimeout, Deadlock, LockWait}, {Code::LogDatabaseTimeout});
        add({Refused}, {Code::LogDatabaseUnreachable, "refused"}, Level::Warning, AboutDatabase);
        add({StartsUp}, {Code::LogDatabaseUnreachable, "starting", "the database system is starting up"});
        add({ShutsDown}, {Code::LogDatabaseUnreachable, "stopping", "the database system is shutting down"});
        add({NoHost}, {Code::LogDatabaseUnreachable, "dns"}, Level::Warning, AboutDatabase);
        add({NoRoute}, {Code::LogDatabaseUnreachable, "route", "no route to host"}, Level::Warning, AboutDatabase);
        add({BadConnection, AdminEnds}, {Code::LogDatabaseUnreachable, "lost"});
        add({Reset, BrokenPipe}, {Code::LogDatabaseUnreachable, "lost"}, Level::Warning, AboutDatabase);
        add({IoTimeout, Deadline}, {Code::LogDatabaseUnreachable, "timeout"}, Level::Warning, AboutDatabase);
        add({Migrations, LaterMigrations}, {Code::LogMigrationFailed});
        add({PingDb, WriteDb}, {Code::LogDatabaseUnreachable});
        add({Filestore, FileSettings}, {Code::LogFilestoreFailed});
        add({Panic, FatalError, Segfault}, {Code::LogCrashed}, Level::Warning, {}, true);
        add({KillSignal}, {Code::LogEndedSuddenly}, Level::Info, {}, true);
        // The gossip library has levels of its own inside of the text.
        add({DecryptPacket, NoKeys, RemoteEncrypted, RemotePlain}, {Code::LogGossipDecryptFailed}, Level::Debug);
        add({Conflicting}, {Code::LogGossipConflict}, Level::Debug);
        add({ProbesFailed}, {Code::LogUdpBlocked}, Level::Debug);
        add({SuspectTimeout}, {Code::LogPeerLost}, Level::Debug);
        add({QueueFull}, {Code::LogGossipQueueFull}, Level::Debug);
        add({TooLong}, {Code::LogMessageTooLarge}, Level::Info, {SendTo});
        add({ConfigChanged, ConfigChangedId}, {Code::LogConfigChanged}, Level::Info);
        add({Throttling}, {Code::LogRateLimited}, Level::Debug);
        add({SlowSocket, FullSocket}, {Code::LogClientsSlow}, Level::Info);
        add({PluginHealth, PluginActivate}, {Code::LogPluginFailed});
        return result;
    }();
    return all;
}

bool fits(const Rule &rule, const Found &found)
{
    return (rule.any & found).any() && (rule.with.none() || (rule.with & found).any());
}

} // namespace

const TextMatcher &matcher()
{
    static const TextMatcher all{texts};
    return all;
}

std::optional<RunEvent> eventOf(const Found &found)
{
    if (found.test(Initializing))
        return RunEvent::Starts;
    if (found.test(Listening))
        return RunEvent::Listens;
    return found.test(Stopping) || found.test(Stopped) ? std::optional(RunEvent::Stops) : std::nullopt;
}

bool isOfInterest(const Found &found)
{
    if (eventOf(found))
        return true;
    for (const Rule &rule : rules()) {
        if (fits(rule, found))
            return true;
    }
    return false;
}

std::optional<LogMeaning> meaningOf(const Found &found, const LogLine &line)
{
    for (const Rule &rule : rules()) {
        const bool isLoud = line.level == Level::Unknown || line.level >= rule.least;
        const bool isRepeated = rule.isOnlyRaw && (line.isJson || found.test(PluginId));
        if (isLoud && !isRepeated && fits(rule, found))
            return rule.meaning;
    }
    return std::nullopt;
}

QString connectionSender(const Found &found, const LogLine &line)
{
    if (found.test(DecryptPacket)) // UDP, which only members send
        return {};
    static const QRegularExpression from(QStringLiteral(R"(\bfrom=\[?([\w.:%-]{1,64})\]?:\d+)"));
    return from.match(QString::fromUtf8(line.text)).captured(1);
}

} // namespace rollcall::logrules
