// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// What the database servers tell about the readiness of the cluster.
#include "audit/AuditInput.h"
#include "health/model/Databases.h"

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

class DatabaseChecks
{
    Q_DECLARE_TR_FUNCTIONS(Wording)

public:
    template <Verdict (*judge)(const AuditInput &, const DatabaseFact &)>
    static Verdict ofPrimary(const AuditInput &input)
    {
        const TargetState *primary = primaryOf(input.state());
        return primary
                   ? judge(input, *statusOf(primary->facts))
                   : input.unknown(Needs::Answer, {QT_TR_NOOP("the status of the primary database server is unknown")});
    }

    static Verdict unread(const AuditInput &input, const QStringList &parts)
    {
        return input.unknown(Needs::Answer,
                             {QT_TR_NOOP("these parts of the database's status cannot be read: {parts}")},
                             {{"parts", input.phrases().list(parts)}});
    }

    static Verdict health(const AuditInput &input)
    {
        if (auto found = input.found({Code::DatabaseUnreachable, Code::DatabaseNoPrimary, Code::DatabaseTwoPrimaries,
                                      Code::DatabaseReadOnly, Code::DatabaseConnections, Code::DatabaseBlocked,
                                      Code::DatabaseSlot, Code::DatabaseInvalidIndex, Code::DatabaseWraparound,
                                      Code::DatabaseAccess}))
            return *found;
        for (const TargetStatePtr &server : databasesOf(input.state())) {
            QStringList parts = statusOf(server->facts) ? statusOf(server->facts)->unread : QStringList();
            parts.removeAll(statusPart::Replication); // it has a check of its own
            if (!parts.isEmpty())
                return unread(input, parts);
        }
        Tally tally(input);
        for (const TargetStatePtr &server : databasesOf(input.state()))
            tally.add(*server, statusOf(server->facts) ? Grade::Pass : Grade::Unknown,
                      server->version.value_or(QString()));
        return tally.verdict(
            {.pass = {QT_TR_NOOP("no problem was found on the database servers: {nodes}")},
             .unknown = {QT_TR_NOOP("the status of {nodes} is unknown without a working database.login")}});
    }

    static Verdict replication(const AuditInput &input, const DatabaseFact &primary)
    {
        if (auto found = input.found({Code::DatabaseReplicaLag, Code::DatabaseReplicaDisconnected}))
            return *found;
        if (primary.unread.contains(statusPart::Replication))
            return unread(input, {statusPart::Replication});
        if (primary.senders.empty()) {
            const bool areConfigured = std::ranges::any_of(input.nodes(), [](const TargetState *node) {
                const ConfigFact *config = current(node->facts.config);
                return config && config->digests.contains(u"SqlSettings.DataSourceReplicas.0"_s);
            });
            return input.say(areConfigured || input.file().database.servers.size() > 1 ? Grade::Warn : Grade::Pass,
                             {QT_TR_NOOP("no replica streams from the primary")});
        }
        const double bytes =
            primary.position - std::ranges::min(primary.senders, {}, &DatabaseFact::Sender::position).position;
        return input.say(Grade::Pass, {QT_TR_NOOP("the slowest replica is {size} behind")},
                         {{"size", byteSize(bytes)}});
    }

    static Verdict connections(const AuditInput &input, const DatabaseFact &primary)
    {
        qint64 demand = 0;
        for (const TargetState *node : input.nodes()) {
            const std::optional<QString> most = input.setting(*node, "SqlSettings.MaxOpenConns"_L1);
            if (!most)
                return input.unknown(Needs::Token, {QT_TR_NOOP("SqlSettings.MaxOpenConns of {nodes} is unknown")},
                                     {{"nodes", input.phrases().names({node->id})}});
            demand += most->toInt();
        }
        return input.say(demand > primary.available ? Grade::Warn : Grade::Pass,
                         {QT_TR_NOOP("the nodes may open {demand} connections, and the primary accepts {available}")},
                         {{"demand", input.phrases().figure(double(demand))},
                          {"available", input.phrases().figure(primary.available)}},
                         {{u"demand"_s, demand}, {u"available"_s, primary.available}});
    }

    static Verdict transactions(const AuditInput &input, const DatabaseFact &primary)
    {
        if (primary.unread.contains(statusPart::Locks))
            return unread(input, {statusPart::Locks});
        for (const DatabaseFact::Session &session : primary.sessions) {
            if (session.database.isEmpty() && (session.seconds > 60 || session.application == "pg_dump"_L1))
                return input.say(Grade::Warn,
                                 {QT_TR_NOOP("session {pid} ({session}) has had a transaction open for {time}, which "
                                             "can block a migration")},
                                 {{"pid", QString::number(session.pid)},
                                  {"session", sessionSummary(session)},
                                  {"time", input.phrases().duration(std::chrono::seconds(qint64(session.seconds)))}},
                                 {{u"pid"_s, session.pid}});
        }
        if (primary.lockExpires > primary.now)
            return input.say(
                Grade::Warn,
                {QT_TR_NOOP("the migration lock in db_lock is taken, so a starting node will wait for it")});
        return input.say(Grade::Pass, {QT_TR_NOOP("no dump runs, and no transaction is older than a minute")});
    }

    static Verdict discovery(const AuditInput &input, const DatabaseFact &primary)
    {
        if (!primary.discovery)
            return input.unknown(
                Needs::Answer, {QT_TR_NOOP("ClusterDiscovery cannot be read; grant the monitoring role SELECT on it")});
        QStringList fresh;
        QStringList stale;
        for (const auto &[host, seconds] : primary.discovery->asKeyValueRange())
            (seconds > 120 ? stale : fresh).append(Wording::plain(host, 64));
        if (fresh.size() > std::ssize(input.nodes()))
            return input.say(Grade::Warn,
                             {QT_TR_NOOP("more servers use this database than the cluster file lists: {hosts}")},
                             {{"hosts", input.phrases().list(fresh, 10)}});
        return input.say(
            stale.isEmpty() ? Grade::Pass : Grade::Warn,
            {stale.isEmpty()
                 ? QT_TR_NOOP("ClusterDiscovery has no stale rows")
                 : QT_TR_NOOP("ClusterDiscovery has stale rows, which starting nodes try to join: {hosts}")},
            {{"hosts", input.phrases().list(stale)}});
    }

    /// The document's values assume one size of server, so a difference is no fault.
    static Verdict tuning(const AuditInput &input, const DatabaseFact &primary)
    {
        const QMap<QString, QString> documented{{u"max_connections"_s, u"1024"_s},
                                                {u"random_page_cost"_s, u"1.1"_s},
                                                {u"shared_buffers"_s, u"21GB"_s},
                                                {u"effective_cache_size"_s, u"21GB"_s},
                                                {u"work_mem"_s, u"32MB"_s},
                                                {u"maintenance_work_mem"_s, u"1GB"_s},
                                                {u"autovacuum_max_workers"_s, u"4"_s},
                                                {u"autovacuum_vacuum_cost_limit"_s, u"500"_s},
                                                {u"tcp_keepalives_idle"_s, u"5"_s},
                                                {u"tcp_keepalives_interval"_s, u"1"_s},
                                                {u"tcp_keepalives_count"_s, u"5"_s},
                                                {u"max_worker_processes"_s, u"12"_s},
                                                {u"max_parallel_workers"_s, u"12"_s}};
        QStringList hints;
        for (const auto &[name, value] : documented.asKeyValueRange()) {
            if (primary.settings.value(name, value) != value)
                hints.append(u"%1 %2 (%3)"_s.arg(name, Wording::plain(primary.settings[name], 20), value));
        }
        return input.say(Grade::Pass,
                         {hints.isEmpty() ? QT_TR_NOOP("the primary is tuned as Mattermost suggests")
                                          : QT_TR_NOOP("as a hint, these differ from what Mattermost suggests for 32 "
                                                       "GB of memory (in brackets): {settings}")},
                         {{"settings", hints.join(u", "_s)}});
    }
};

} // namespace

std::span<const AuditRow> databaseChecks()
{
    static constexpr AuditRow rows[] = {
        {.id = "database.health",
         .source = {docs::Availability, "Database"},
         .judge = DatabaseChecks::health,
         .matters = OneAway | UpgradeWithDowntime | DatabaseFailover,
         .blocks = Upgrade | UpgradeWithDowntime,
         .isOfMattermost = false},
        {.id = "database.replication",
         .source = {docs::Availability, "Database"},
         .judge = DatabaseChecks::ofPrimary<DatabaseChecks::replication>,
         .matters = Upgrade | UpgradeWithDowntime | DatabaseFailover,
         .isOfMattermost = false},
        {.id = "database.connection_limit",
         .source = {docs::Availability, "Database"},
         .judge = DatabaseChecks::ofPrimary<DatabaseChecks::connections>,
         .matters = Upgrade | UpgradeWithDowntime | AddNode,
         .remedy = {QT_TRANSLATE_NOOP(
             "Wording",
             "Lower SqlSettings.MaxOpenConns or raise max_connections, unless a pooler stands between them.")}},
        {.id = "database.transactions",
         .source = {docs::Availability, "Database"},
         .judge = DatabaseChecks::ofPrimary<DatabaseChecks::transactions>,
         .matters = Upgrade | UpgradeWithDowntime,
         .isOfMattermost = false,
         .remedy = {QT_TRANSLATE_NOOP("Wording", "Wait until it ends before you start a new version.")}},
        {.id = "database.discovery",
         .source = {docs::Availability, "Database"},
         .judge = DatabaseChecks::ofPrimary<DatabaseChecks::discovery>,
         .matters = Upgrade | UpgradeWithDowntime | AddNode,
         .remedy = {QT_TRANSLATE_NOOP("Wording",
                                      "Stop forgotten servers, and delete the rows of those that are gone.")}},
        {.id = "database.tuning",
         .source = {docs::Availability, "Database"},
         .judge = DatabaseChecks::ofPrimary<DatabaseChecks::tuning>},
    };
    return rows;
}

} // namespace rollcall
