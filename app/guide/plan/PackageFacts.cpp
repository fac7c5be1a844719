// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/plan/PackageFacts.h"

#include "cluster/Roles.h"
#include "guide/plan/Maintaining.h"
#include "health/model/Databases.h"
#include "health/model/FileSettings.h"

#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// A node with its settings file.
struct PackagedNode
{
    const TargetSettings *settings;
    FileSettings file;
    bool isGuest; ///< a service on the host of a web node

    bool isContainer() const { return settings->install.kind == InstallSettings::Kind::Docker; }
    /// A container also takes settings from its environment.
    bool hasAllKeys() const { return file.isRead && (file.lines.isEmpty() || file.hasAllKeys) && !isContainer(); }

    /// Null if it is not set, and absent if that is unknown.
    std::optional<QJsonValue> value(const QString &key) const
    {
        return file.values.contains(key) || hasAllKeys() ? file.value(key) : std::nullopt;
    }

    /// Without the ending `_role`, which the file may leave out.
    QStringList roles() const
    {
        static const QRegularExpression ending(uR"(_role(\.enable)?$)"_s);
        QStringList names;
        for (const QString &key : file.values.keys()) {
            if (key.section(u'.', 0, 0) == "roles"_L1 && file.values[key] != "[]"_L1)
                names << file.values[key].toString().replace(u'-', u'_').remove(ending);
            else if (key.endsWith("_role.enable"_L1) && file.values[key].toBool())
                names << QString(key).remove(ending);
        }
        return names;
    }

    /// Its own switch decides, or else the roles. Without any role that chooses services, all of them run.
    std::optional<bool> runs(const QString &service, const QStringList &byRoles) const
    {
        const std::optional<QJsonValue> own = value(service + u".enable"_s);
        if (own && own->isBool())
            return own->toBool();
        if (!own || !value(u"roles"_s) || !file.unknown.filter(u"_role"_s).isEmpty())
            return std::nullopt;
        QStringList chosen = roles();
        chosen.removeIf([](const QString &role) { return role.startsWith("geo_"_L1) || role == "backup"_L1; });
        return chosen.isEmpty() ||
               std::ranges::any_of(byRoles, [&chosen](const QString &role) { return chosen.contains(role); });
    }
    std::optional<bool> runsPostgres() const { return runs(u"postgresql"_s, {u"postgres"_s, u"patroni"_s}); }

    /// Whether this address is known to be its own, as it is by default.
    bool isOwnAddress(const QString &key) const
    {
        const std::optional<QJsonValue> address = value(key);
        const QString host = address.value_or(QJsonValue()).toString();
        return address && (address->isNull() || host.startsWith(u'/') || host.startsWith("127."_L1) ||
                           host == "localhost"_L1 || host == settings->url.host());
    }
};

void learnKeysOf(ClusterFacts &facts, const PackagedNode &node)
{
    static const QRegularExpression position(uR"(\.\d+(?=\.|$))"_s);
    const auto nameOf = [](QString key) { return QString(u"key."_s + key.remove(position)); };
    QStringList keys = node.file.values.keys() + node.file.unknown;
    for (const QString &role : node.roles())
        keys << u"roles."_s + role;
    QSet<QString> names;
    for (const QString &key : std::as_const(keys)) {
        for (QString name = nameOf(key); name.contains(u'.'); name.truncate(name.lastIndexOf(u'.')))
            names.insert(name);
    }
    for (const QString &name : std::as_const(names)) {
        facts.insert(name, u"set"_s);
        QString &where = facts[u"where."_s + name];
        where += (where.isEmpty() ? QString() : u", "_s) + node.settings->name;
    }
    for (const QString &key : node.file.unknown)
        facts.insert(u"computed."_s + nameOf(key), u"set"_s);
}

/// The cluster file may list only a part of the installation, or one host's services as nodes of their own.
bool hasSeveralHosts(const std::vector<PackagedNode> &nodes, const PackagedNode &web)
{
    if (std::ranges::count(nodes, false, &PackagedNode::isGuest) > 1)
        return true;
    bool runsAll = web.runsPostgres() != false;
    for (const QString &service : {u"sidekiq"_s, u"gitaly"_s}) {
        const bool isListed =
            std::ranges::any_of(nodes, [&service](const PackagedNode &node) { return node.settings->role == service; });
        const std::optional<bool> runs = isListed ? true : web.runs(service, {u"application"_s, service});
        if (runs == false)
            return true;
        runsAll = runsAll && runs.has_value();
    }
    return web.settings->role == "rails"_L1 && !runsAll;
}

void learnBackends(ClusterFacts &facts, const PackagedNode &web, const ClusterState &state)
{
    const bool isAlone = facts.value(u"nodes"_s) == u"one";
    const auto place = [&](const QString &name, std::optional<bool> runs, bool isUsed) {
        if (runs == true && isUsed)
            facts.insert(name, u"local"_s);
        else if (runs == false && isAlone)
            facts.insert(name, u"external"_s);
    };
    const QString host = u"gitlab_rails.db_host"_s;
    const bool usesOwn = web.runsPostgres() == true && web.isOwnAddress(host);
    place(u"database"_s, web.runsPostgres(), usesOwn);
    place(u"redis"_s, web.runs(u"redis"_s, {u"redis_master"_s, u"redis_replica"_s}),
          web.isOwnAddress(u"gitlab_rails.redis_host"_s) && !facts.contains(u"key.gitlab_rails.redis_sentinels"_s));

    constexpr int PostgresPort = 5432;
    constexpr int PgBouncerPort = 6432;
    const std::optional<QJsonValue> written = web.value(u"gitlab_rails.db_port"_s);
    const int port = written ? written->toInt(PostgresPort) : 0;
    const TargetState *primary = primaryOf(state);
    const bool isPrimary = primary && web.value(host) == QJsonValue(primary->settings.url.host()) &&
                           port == primary->settings.url.port() && port == statusOf(primary->facts)->port;
    if (port == PgBouncerPort)
        facts.insert(u"pgbouncer"_s, u"true"_s);
    else if (isPrimary || (usesOwn && port == PostgresPort))
        facts.insert(u"pgbouncer"_s, u"false"_s);
}

/// Only those of Rails are the same on all hosts.
void learnSwitches(ClusterFacts &facts, const PackagedNode &web)
{
    const bool isAlone = facts.value(u"nodes"_s) == u"one";
    for (auto each = web.file.values.begin(); each != web.file.values.end(); ++each) {
        if (each->isBool() && (isAlone || each.key().startsWith("gitlab_rails."_L1)))
            facts.insert(each.key(), each->toVariant().toString());
    }
}

/// Either may run on a host that is not in the cluster file.
void learnStorage(ClusterFacts &facts, const std::vector<PackagedNode> &nodes)
{
    const auto isUnset = [&facts](const QString &key) { return !facts.contains(key) && impliedFact(key, facts); };
    const QString registry = u"key.registry.storage"_s;
    if (facts.contains(registry + u".s3"_s) || facts.contains(registry + u".s3aws"_s))
        facts.insert(u"registry.storage"_s, u"s3"_s);
    else if (isUnset(registry + u".s3"_s) &&
             (facts.contains(registry) || isUnset(u"key.gitlab_rails.registry_api_url"_s)))
        facts.insert(u"registry.storage"_s, u"other"_s);

    bool isKnown = facts.value(u"nodes"_s) == u"one";
    for (const PackagedNode &node : nodes) {
        for (const QString &list : {u"git_data_dirs."_s, u"gitaly.configuration.storage."_s}) {
            QStringList paths;
            for (const QString &key : node.file.values.keys()) {
                if (key.startsWith(list) && key.endsWith(".path"_L1) &&
                    !node.file.values.contains(QString(key.chopped(4) + u"gitaly_address"_s)))
                    paths << node.file.values[key].toString();
            }
            isKnown = isKnown || !paths.isEmpty();
            if (paths.removeDuplicates() > 0)
                return void(facts.insert(u"storages"_s, u"shared"_s));
        }
    }
    if (isKnown && impliedFact(u"key.git_data_dirs.path"_s, facts) &&
        impliedFact(u"key.gitaly.configuration.storage.path"_s, facts))
        facts.insert(u"storages"_s, u"apart"_s);
}

/// The database lists its largest tables. Those of CI are elsewhere if it is split.
void learnSizes(ClusterFacts &facts, const TargetState &primary)
{
    constexpr double LeastLarge = 30'000;
    const QMap<QString, double> &rows = statusOf(primary.facts)->rows;
    const bool isWhole = std::ranges::any_of(primary.facts.backgroundMigrations, [](const auto &list) {
        return list.second.isCurrent && list.second.value.isComplete;
    });
    for (const auto &[table, count] : rows.asKeyValueRange()) {
        if (count >= LeastLarge)
            facts.insert(u"size."_s + table, u"large"_s);
        else if (count > 0 && isWhole)
            facts.insert(u"sizes"_s, u"listed"_s);
    }
}

} // namespace

QStringList guestsOf(const ClusterState &state)
{
    ProcedureRequest marked;
    skipGuests(marked, state);
    QStringList names;
    for (const QString &key : marked.values.keys())
        names << key.section(u'.', 0, -2);
    return names;
}

void learnPackage(ClusterFacts &facts, const ClusterState &state)
{
    const QStringList guests = guestsOf(state);
    std::vector<PackagedNode> nodes;
    for (const TargetStatePtr &target : state.targets) {
        const TargetSettings &node = target->settings;
        if (node.isNode() && node.product == state.file->product && !nodeRole(node).isWatchedOnly)
            learnKeysOf(facts, nodes.emplace_back(PackagedNode{&node, target->facts.settingsFile.orEmpty(),
                                                               guests.contains(node.name)}));
    }
    const auto isWeb = [](const PackagedNode &node) { return servesUsers(*node.settings); };
    const auto web = std::ranges::find_if(nodes, isWeb);
    if (web == nodes.end())
        return;
    if (std::ranges::all_of(nodes, [](const PackagedNode &node) { return node.isGuest || node.hasAllKeys(); }))
        facts.insert(u"keys"_s, u"listed"_s);
    facts.insert(u"nodes"_s, hasSeveralHosts(nodes, *web) ? u"several"_s : u"one"_s);
    facts.insert(u"webNodes"_s, std::ranges::count_if(nodes, isWeb) > 1 ? u"several"_s : u"one"_s);
    const bool isContainer = state.file->kubernetes || std::ranges::all_of(nodes, &PackagedNode::isContainer);
    facts.insert(u"container"_s, isContainer ? u"true"_s : u"false"_s);
    if (!facts.contains(u"edition"_s)) // the version of the Enterprise Edition says so
        facts.insert(u"edition"_s, u"community"_s);
    learnBackends(facts, *web, state);
    learnSwitches(facts, *web);
    learnStorage(facts, nodes);
    if (const TargetState *primary = primaryOf(state))
        learnSizes(facts, *primary);
}

std::optional<QString> impliedFact(const QString &name, const ClusterFacts &facts)
{
    if (name.startsWith("size."_L1) && facts.contains(u"sizes"_s))
        return u"small"_s;
    if (!name.startsWith("key."_L1) || !facts.contains(u"keys"_s))
        return std::nullopt;
    for (QString above = name; above.contains(u'.'); above.truncate(above.lastIndexOf(u'.'))) {
        if (facts.contains(u"computed."_s + above))
            return std::nullopt;
    }
    return u"unset"_s;
}

QStringList keysBehind(const Condition &condition, const ClusterFacts &facts)
{
    QStringList keys;
    for (const Condition::Clause &clause : condition.clauses) {
        for (const QString &name : clause.facts) {
            if (const QString where = facts.value(u"where."_s + name); !where.isEmpty())
                keys << u"%1 (%2)"_s.arg(name.section(u'.', 1), where);
        }
    }
    return keys;
}

} // namespace rollcall
