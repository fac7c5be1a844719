// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "demo/DemoDatabase.h"

#include "demo/DemoNode.h"

#include <QJsonArray>

namespace rollcall::demo {

using namespace Qt::StringLiterals;

DemoDatabase::DemoDatabase(Stage &stage, SharedState &world, bool isInCompose)
    : m_stage(stage), m_world(world), m_isInCompose(isInCompose), m_version(isInCompose ? u"13.21"_s : u"16.4"_s)
{}

std::vector<FaultRow> DemoDatabase::faults()
{
    return {
        {"database-primary-down", QT_TRANSLATE_NOOP("Faults", "Primary database is down"),
         QT_TRANSLATE_NOOP("Faults", "db1 refuses connections, and every node loses its database.")},
        {"database-locked", QT_TRANSLATE_NOOP("Faults", "A session blocks the database"),
         QT_TRANSLATE_NOOP("Faults", "An open transaction on db1 makes other statements wait.")},
        {"database-posts-locked", QT_TRANSLATE_NOOP("Faults", "A session locks the posts table"),
         QT_TRANSLATE_NOOP("Faults", "Reading and writing posts fails on all nodes, while their pings succeed.")},
        {"database-full", QT_TRANSLATE_NOOP("Faults", "Database connections are used up"),
         QT_TRANSLATE_NOOP("Faults", "db1 has no free connections.")},
        {"database-replica-paused", QT_TRANSLATE_NOOP("Faults", "Replica pauses its replay"),
         QT_TRANSLATE_NOOP("Faults", "db2 falls behind, while the nodes report no problem.")},
        {"database-replica-down", QT_TRANSLATE_NOOP("Faults", "Replica is down"),
         QT_TRANSLATE_NOOP("Faults", "db2 refuses connections; the nodes read from db1.")},
    };
}

QStringList DemoDatabase::names() const
{
    return m_isInCompose ? QStringList{u"db1"_s} : QStringList{u"db1"_s, u"db2"_s};
}

QString DemoDatabase::serverOf(const QString &fault)
{
    const bool isOwn =
        std::ranges::any_of(faults(), [&fault](const FaultRow &row) { return fault == QLatin1StringView(row.name); });
    return !isOwn ? QString() : fault.contains("replica"_L1) ? u"db2"_s : u"db1"_s;
}

Result<void> DemoDatabase::start()
{
    if (!m_primary.listen(QHostAddress::LocalHost) || !m_replica.listen(QHostAddress::LocalHost))
        return Error{u"demo.no_port"_s, u"no port of the loopback interface is free for the database"_s};
    for (const PostgresPort *port : {&m_primary, &m_replica})
        m_world.databases.append("127.0.0.1:" + QByteArray::number(port->port()));
    updatePorts();
    return m_stage.keep(u"database-password"_s, m_password);
}

QByteArray DemoDatabase::filePart() const
{
    QByteArrayList servers;
    for (const QString &name : names()) {
        JsonMembers server{{"name", quoted(name)},
                           {"host", "\"127.0.0.1\""},
                           {"port", QByteArray::number((servers.isEmpty() ? m_primary : m_replica).port())}};
        if (m_isInCompose)
            server.emplace_back("service", "\"postgres\"");
        servers.append(oneLine(server));
    }
    return oneLine({{"login", loginOf("rollcall", m_stage.pathOf(u"database-password"_s))},
                    {"servers", '[' + servers.join(", ") + ']'}});
}

void DemoDatabase::set(const QString &fault, bool isOn)
{
    if (isOn)
        m_faults.try_emplace(fault, m_stage.clock.now());
    else
        m_faults.erase(fault);
    static const std::map<QString, Trouble> effects{{u"database-primary-down"_s, Trouble::PrimaryDown},
                                                    {u"database-posts-locked"_s, Trouble::PostsLocked},
                                                    {u"database-full"_s, Trouble::ConnectionsUsedUp},
                                                    {u"database-replica-paused"_s, Trouble::ReplicaPaused},
                                                    {u"database-replica-down"_s, Trouble::ReplicaDown}};
    if (const auto effect = effects.find(fault); effect != effects.end()) {
        for (const auto &node : m_world.nodes) {
            if (isOn)
                node->add(effect->second);
            else
                node->remove(effect->second);
        }
    }
    updatePorts();
}

Result<void> DemoDatabase::upgrade(const QString &major)
{
    for (const QString &version : {u"13.21"_s, u"14.18"_s, u"15.13"_s, u"16.4"_s, u"17.5"_s, u"18.1"_s}) {
        if (version.section(u'.', 0, 0) != major)
            continue;
        m_version = version;
        m_upgradedAt = m_stage.clock.utc();
        return {};
    }
    return Error{u"demo.unknown_release"_s, u"the database takes a major version from 13 to 18"_s};
}

void DemoDatabase::updatePorts()
{
    for (const auto &[port, fault] :
         {std::pair(&m_primary, u"database-primary-down"_s), {&m_replica, u"database-replica-down"_s}}) {
        if (has(fault))
            port->shutDown();
        else if (!port->isListening() && port->port() != 0)
            port->listen(QHostAddress::LocalHost, port->port());
    }
}

double DemoDatabase::secondsSince(TimePoint then) const
{
    return std::floor(std::chrono::duration<double>(m_stage.clock.now() - then).count());
}

double DemoDatabase::positionOf(bool isReplica) const
{
    const auto paused = m_faults.find(u"database-replica-paused"_s);
    const double missed = isReplica && paused != m_faults.end() ? secondsSince(paused->second) + 60 : 0;
    return 8e9 + 48'000 * (secondsSince(m_stage.began) - missed);
}

QJsonObject DemoDatabase::status(bool isReplica) const
{
    const int most = 300 * int(m_world.nodes.size()) + 124;
    const auto running = std::ranges::count_if(m_world.nodes, [](const auto &node) { return node->isUp(); });
    return {
        {u"version"_s, m_version},
        {u"monitor"_s, true},
        {u"system"_s, u"7420001"_s},
        {u"started"_s,
         (m_upgradedAt.isValid() ? m_upgradedAt : m_world.beganUtc.addDays(isReplica ? -20 : -21)).toSecsSinceEpoch()},
        {u"now"_s, m_stage.clock.utc().toSecsSinceEpoch()},
        {u"replica"_s, isReplica},
        {u"position"_s, positionOf(isReplica)},
        {u"paused"_s, isReplica && has(u"database-replica-paused"_s)},
        {u"receiver"_s, isReplica && !has(u"database-primary-down"_s) ? u"streaming"_s : QString()},
        {u"connections"_s, !isReplica && has(u"database-full"_s) ? most - 3 : 1 + int(running) * (isReplica ? 4 : 7)},
        {u"clients"_s, !isReplica && has(u"database-full"_s)
                           ? QJsonObject{{u"192.0.2.50"_s, most - 4 - int(running) * 7}}
                           : QJsonObject()},
        {u"settings"_s,
         QJsonObject{{u"max_connections"_s, QString::number(most)}, {u"superuser_reserved_connections"_s, u"3"_s}}}};
}

void DemoDatabase::addLocks(QJsonObject &status) const
{
    QJsonArray waits;
    QJsonArray sessions;
    const auto block = [&](int pid, const QString &user, const QString &statement, double age, int waiting,
                           double waited) {
        sessions.append(QJsonObject{{u"pid"_s, pid},
                                    {u"user"_s, user},
                                    {u"application"_s, u"psql"_s},
                                    {u"state"_s, u"idle in transaction"_s},
                                    {u"statement"_s, statement},
                                    {u"seconds"_s, age}});
        for (int i = 0; i < waiting; ++i)
            waits.append(QJsonObject{{u"pid"_s, 5120 + waits.size()},
                                     {u"seconds"_s, waited - 0.5 * i},
                                     {u"blockers"_s, QJsonArray{pid}},
                                     {u"table"_s, statement.isEmpty() ? QString() : u"posts"_s}});
    };
    if (const auto locked = m_faults.find(u"database-locked"_s); locked != m_faults.end())
        block(4711, u"reporting"_s, {}, secondsSince(locked->second) + 615, 1, secondsSince(locked->second) + 15);
    // The nodes cancel a query after 30 seconds, so none waits longer.
    if (const auto locked = m_faults.find(u"database-posts-locked"_s); locked != m_faults.end())
        block(4802, u"maintenance"_s, u"LOCK"_s, secondsSince(locked->second) + 30,
              6 * std::min(int(m_world.nodes.size()), 8), 29);
    if (waits.isEmpty())
        return;
    status[u"waits"] = waits;
    status[u"sessions"] = sessions;
}

QJsonObject DemoDatabase::primaryStatus() const
{
    QJsonObject json = status(false);
    json[u"timeline"] = u"00000001"_s;
    json[u"rows"] = QJsonObject{{u"posts"_s, 1'240'000}, {u"threadmemberships"_s, 310'000}};
    json[u"readable"] = QJsonArray{u"db_lock"_s, u"db_migrations"_s, u"clusterdiscovery"_s};
    if (!m_isInCompose && !has(u"database-replica-down"_s))
        json[u"senders"] = QJsonArray{QJsonObject{
            {u"address"_s, u"127.0.0.1"_s}, {u"user"_s, u"replicator"_s}, {u"position"_s, positionOf(true)}}};
    addLocks(json);
    QJsonArray hosts;
    for (const auto &node : m_world.nodes) {
        if (node->isUp())
            hosts.append(QJsonObject{{u"hostname"_s, node->address().toString()}, {u"seconds"_s, 20}});
    }
    json[u"discovery"] = hosts;
    if (const Migrations &applied = m_world.schema.applied(); !applied.empty())
        json[u"migration"] = u"%1 %2"_s.arg(applied.rbegin()->first).arg(QLatin1StringView(applied.rbegin()->second));
    json[u"lockExpires"] = m_world.migratingNode ? m_stage.clock.utc().toSecsSinceEpoch() + 15 : 0;
    if (m_world.migratingNode)
        json[u"builds"] =
            QJsonArray{QJsonObject{{u"table"_s, u"posts"_s}, {u"phase"_s, u"building index: scanning table"_s}}};
    return json;
}

} // namespace rollcall::demo
