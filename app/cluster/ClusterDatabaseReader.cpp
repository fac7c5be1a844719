// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/ClusterReading.h"

#include "cluster/FileText.h"

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// The nodes must be read first, because all targets need different names.
void readDatabaseServer(FaultList &faults, const JsonAt &at, ClusterFile &file)
{
    const ObjectReading object(faults, at, FileSection::DatabaseServer, FileText::tr("an object with name and host"));
    DatabaseServer server;
    object.readInto(&server);
    const auto hasName = [&server](const auto &other) {
        return !server.name.isEmpty() && other.name.compare(server.name, Qt::CaseInsensitive) == 0;
    };
    const auto hasAddress = [&server](const DatabaseServer &other) {
        return !server.host.isEmpty() && other.port == server.port &&
               other.host.compare(server.host, Qt::CaseInsensitive) == 0;
    };
    if (server.name == "proxy"_L1 || std::ranges::any_of(file.nodes, hasName) ||
        std::ranges::any_of(file.database.servers, hasName))
        object.fault("name"_L1, FileText::tr("expected a name that no node, proxy or other server has"));
    if (std::ranges::any_of(file.database.servers, hasAddress))
        object.fault("host"_L1, FileText::tr("expected a host and port that no other server has"));
    if (object.isObject() && !object.has("host"_L1) && !object.has("service"_L1))
        faults.add({at.value, at.entry, memberPath(at.path, u"host"_s)}, FileText::tr("this key is required"));
    if (!server.service.isEmpty() && !file.composeNode().isValid())
        object.fault("service"_L1, FileText::tr("expected a node with install.composeFiles"));
    file.database.servers.push_back(server);
}

void readDelayedReplicas(FaultList &faults, const JsonAt &at, QStringList &replicas)
{
    const auto isReplica = [](QStringView text) { return !text.trimmed().isEmpty() && text.size() < 64; };
    const QString expected = FileText::tr("a list with the IP address or application_name of each replica");
    for (const JsonAt &item : readArray(faults, at, expected).value_or(std::vector<JsonAt>())) {
        if (const auto replica = readText(faults, item, isReplica, expected))
            replicas.append(*replica);
    }
}

} // namespace

void readDatabase(const ObjectReading &owner, ClusterFile &file)
{
    DatabaseSettings &database = file.database;
    const JsonAt *at = owner.find("database"_L1);
    if (!at)
        return;
    const ObjectReading object(owner.faults(), *at, FileSection::Database,
                               FileText::tr("an object such as { \"name\": \"mattermost\" }"));
    object.readInto(&database);
    assign(database.login, readLogin(object));
    assign(database.tls, readTls(object));
    if (database.tls)
        checkClientKey(object, *database.tls, {});
    if (database.tls && !database.tls->pin.isEmpty())
        object.fault("tls"_L1, FileText::tr("pin does not work with PostgreSQL; give its certificate or CA as caFile"));
    if (!database.tls && !database.certificateName.isEmpty())
        object.fault("certificateName"_L1, FileText::tr("no certificate is verified without tls; add it"));
    if (const JsonAt *delayed = object.find("delayedReplicas"_L1))
        readDelayedReplicas(owner.faults(), *delayed, database.delayedReplicas);
    const JsonAt *list = object.find("servers"_L1);
    const QString expected = FileText::tr("a list of at most 32 servers");
    const auto servers = list ? readArray(owner.faults(), *list, expected) : std::nullopt;
    if (!servers)
        return;
    if (servers->size() > 32)
        return object.fault("servers"_L1, FileText::tr("expected %1").arg(expected));
    for (const JsonAt &server : *servers)
        readDatabaseServer(owner.faults(), server, file);
}

} // namespace rollcall
