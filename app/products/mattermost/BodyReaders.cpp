// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/JsonReading.h"
#include "base/Utc.h"
#include "products/mattermost/Mattermost.h"
#include "products/mattermost/VersionId.h"

#include <QCryptographicHash>
#include <array>

using namespace Qt::StringLiterals;

namespace rollcall::mattermost {

namespace {

/// Far beyond any real cluster. Limits how much memory an answer of 8 MiB can take once parsed.
constexpr qsizetype MostMembers = 4096;
constexpr qsizetype MostPlugins = 65536;
/// Limit for any text kept from an answer.
constexpr qsizetype LongestText = 256;

QString field(const QJsonObject &row, QLatin1StringView key)
{
    return row.value(key).toString().left(LongestText);
}

/// Why a plugin failed. A long text is left out, because a secret that was cut could no longer be recognised.
QString errorOf(const QJsonObject &row)
{
    constexpr qsizetype Longest = 4096;
    const QString error = row.value("error"_L1).toString();
    return error.size() > Longest ? QString() : error;
}

std::optional<Component> component(const QJsonObject &ping, QLatin1StringView key, const QString &name)
{
    const std::optional<QString> state = json::text(ping, key);
    if (state == "OK"_L1)
        return Component{name, true, {}};
    if (state == "UNHEALTHY"_L1)
        return Component{name, false, {}};
    return {};
}

struct EqualKey
{
    QLatin1StringView key;     ///< name in the client configuration
    QLatin1StringView setting; ///< name in the server configuration
};

/// Settings in the client configuration that must be equal on all nodes. Without a session, most are left out.
constexpr std::array EqualKeys = {
    EqualKey{"SQLDriverName"_L1, "SqlSettings.DriverName"_L1},
    EqualKey{"SiteURL"_L1, "ServiceSettings.SiteURL"_L1},
    EqualKey{"RunJobs"_L1, "JobSettings.RunJobs"_L1},
    // Keeps its own name: it is false without a licence, whatever ClusterSettings.Enable says, so the two must not be
    // compared.
    EqualKey{"EnableCluster"_L1, "EnableCluster"_L1},
    EqualKey{"IsFipsEnabled"_L1, "IsFipsEnabled"_L1},
};

/// Generated once and stored in the database, so two nodes with different keys do not share a database. It is public
/// but long, so only its digest is shown.
constexpr EqualKey SigningKey = {"AsymmetricSigningPublicKey"_L1, "AsymmetricSigningPublicKey"_L1};

Result<QJsonObject> parseObject(const QByteArray &body)
{
    const Result<QJsonValue> parsed = json::parse(body);
    if (!parsed)
        return parsed.error();
    if (!parsed.value().isObject())
        return Error{u"json.type"_s, u"not an object"_s};
    return parsed.value().toObject();
}

Result<QJsonArray> parseArray(const QByteArray &body)
{
    const Result<QJsonValue> parsed = json::parse(body);
    if (!parsed)
        return parsed.error();
    if (parsed.value().isNull()) // how Go writes an empty list
        return QJsonArray();
    if (!parsed.value().isArray())
        return Error{u"json.type"_s, u"not an array"_s};
    return parsed.value().toArray();
}

} // namespace

Reading readPing(const QByteArray &body, int status)
{
    const Result<QJsonObject> parsed = parseObject(body);
    if (!parsed)
        return Reading::malformed(parsed.error().message);
    const QJsonObject &ping = parsed.value();
    const std::optional<QString> word = json::text(ping, "status"_L1);
    if (!word)
        return Reading::malformed(u"`status` is not there or no text"_s);

    HealthFact health;
    if (*word == "OK"_L1)
        health.healthy = true;
    else if (*word == "UNHEALTHY"_L1)
        health.healthy = false;
    else
        return Reading::malformed(u"`status` is neither OK nor UNHEALTHY"_s);
    // An unhealthy node answers 500, or 200 if REST semantics were requested. No node sends OK with a 500.
    if (*health.healthy && status != 200)
        return {Outcome::Kind::Unexpected, u"HTTP %1 with `status` OK"_s.arg(status), {}};

    if (const auto database = component(ping, "database_status"_L1, u"database"_s))
        health.components.push_back(*database);
    if (const auto filestore = component(ping, "filestore_status"_L1, u"filestore"_s))
        health.components.push_back(*filestore);
    // Servers before 5.20 ignore the parameter and send the plain answer, in which no components were checked.
    health.isDeep = !health.components.empty();
    if (const std::optional<QString> backend = json::someText(ping, "ActiveSearchBackend"_L1))
        health.searchBackend = backend->left(LongestText);

    Reading reading;
    reading.facts.emplace_back(std::move(health));
    return reading;
}

Reading readClientConfig(const QByteArray &body)
{
    const Result<QJsonObject> parsed = parseObject(body);
    if (!parsed)
        return Reading::malformed(parsed.error().message);
    const QJsonObject &config = parsed.value();
    const QString version = field(config, "Version"_L1);
    const QString build = field(config, "BuildNumber"_L1);
    // Every version includes both, even without a session. A document without them is something else.
    if (version.isEmpty() && build.isEmpty())
        return Reading::malformed(u"`Version` and `BuildNumber` are not there or no texts"_s);

    SettingsFact settings;
    for (const EqualKey &equal : EqualKeys) {
        if (const std::optional<QString> value = json::text(config, equal.key))
            settings.values.insert(equal.setting, value->left(LongestText));
    }
    if (const std::optional<QString> key = json::someText(config, SigningKey.key)) {
        const QByteArray digest = QCryptographicHash::hash(key->toUtf8(), QCryptographicHash::Sha256);
        settings.values.insert(SigningKey.setting, u"sha256:"_s + QString::fromLatin1(digest.left(8).toHex()));
    }
    for (const QLatin1StringView commit : {"BuildHash"_L1, "BuildHashEnterprise"_L1}) {
        if (const std::optional<QString> value = json::text(config, commit))
            settings.values.insert(commit, value->left(LongestText));
    }
    settings.siteUrl = field(config, "SiteURL"_L1);
    settings.isEnterpriseBuild = json::booleanText(config, "BuildEnterpriseReady"_L1);
    settings.clusterEnabled = json::booleanText(config, "EnableCluster"_L1);

    Reading reading;
    // The header has more details. This is for nodes behind a proxy that removes it.
    IdentityFact identity;
    identity.currentVersion = version;
    identity.build = build;
    identity.version = comparedVersion(version, build);
    reading.facts.emplace_back(std::move(identity));
    reading.facts.emplace_back(std::move(settings));
    bool isNumber = false;
    const int schema = field(config, "SchemaVersion"_L1).toInt(&isNumber); // only with a session, from 6.6
    if (isNumber && schema >= 0)
        reading.facts.emplace_back(SchemaFact{QString::number(schema)});
    return reading;
}

Reading readClientLicense(const QByteArray &body)
{
    const Result<QJsonObject> parsed = parseObject(body);
    if (!parsed)
        return Reading::malformed(parsed.error().message);
    const QJsonObject &map = parsed.value();
    const std::optional<bool> isLicensed = json::booleanText(map, "IsLicensed"_L1);
    if (!isLicensed)
        return Reading::malformed(u"`IsLicensed` is neither true nor false"_s);
    LicenseFact license;
    license.isLicensed = *isLicensed;
    license.cluster = json::booleanText(map, "Cluster"_L1);
    license.metrics = json::booleanText(map, "Metrics"_L1);
    license.sku = field(map, "SkuShortName"_L1);
    if (const qint64 end = field(map, "ExpiresAt"_L1).toLongLong(); end > 0 && end < 100'000'000'000'000)
        license.expiresAt = QDateTime::fromMSecsSinceEpoch(end, Utc);
    Reading reading;
    reading.facts.emplace_back(std::move(license));
    return reading;
}

/// After a restart, a node's former id may stay listed at its address: as a row that nobody filled in, or as a second
/// copy of the new one.
static void dropOldRows(std::vector<Member> &members)
{
    QSet<std::pair<QString, int>> answering;
    for (const Member &row : members) {
        if (row.isComplete() && row.port > 0)
            answering.insert({row.address, row.port});
    }
    QSet<QString> ids;
    std::erase_if(members, [&](const Member &row) {
        if (!row.isComplete())
            return answering.contains({row.address, row.port});
        const bool isCopy = !row.id.isEmpty() && ids.contains(row.id);
        ids.insert(row.id);
        return isCopy;
    });
}

Reading readClusterStatus(const QByteArray &body)
{
    const Result<QJsonArray> parsed = parseArray(body);
    if (!parsed)
        return Reading::malformed(parsed.error().message);
    const QJsonArray &rows = parsed.value();
    if (rows.size() > MostMembers)
        return Reading::malformed(u"%1 members, more than any cluster has"_s.arg(rows.size()));
    MembershipFact membership;
    membership.members.reserve(static_cast<std::size_t>(rows.size()));
    for (const auto &value : rows) {
        // A list with a missing row would misrepresent the cluster, so the whole list is rejected.
        if (!value.isObject())
            return Reading::malformed(u"a member is not an object"_s);
        const QJsonObject row = value.toObject();
        Member member;
        member.id = field(row, "id"_L1);
        member.hostname = field(row, "hostname"_L1);
        member.address = field(row, "ipaddress"_L1);
        if (const QUrl parts(u"//"_s + member.address); parts.port() > 0 && !parts.host().isEmpty()) {
            member.address = parts.host();
            member.port = parts.port();
        }
        member.version = field(row, "version"_L1);
        member.configHash = field(row, "config_hash"_L1);
        member.schemaVersion = field(row, "schema_version"_L1);
        membership.members.push_back(std::move(member));
    }
    dropOldRows(membership.members);
    Reading reading;
    reading.facts.emplace_back(std::move(membership));
    return reading;
}

Reading readSchemaVersion(const QByteArray &body)
{
    const Result<QJsonArray> parsed = parseArray(body);
    if (!parsed)
        return Reading::malformed(parsed.error().message);
    std::vector<int> migrations;
    qint64 highest = -1;
    QJsonObject newest;
    for (const auto &value : parsed.value()) {
        const std::optional<qint64> version = json::integer(value.toObject(), "version"_L1);
        if (!version || *version < 0 || *version > std::numeric_limits<int>::max())
            continue;
        migrations.push_back(static_cast<int>(*version));
        if (*version > highest) {
            highest = *version;
            newest = value.toObject();
        }
    }
    if (migrations.empty() && !parsed.value().isEmpty())
        return Reading::malformed(u"no migration has a `version`"_s);
    std::sort(migrations.begin(), migrations.end());
    migrations.erase(std::unique(migrations.begin(), migrations.end()), migrations.end());
    Reading reading;
    if (!migrations.empty())
        reading.facts.emplace_back(
            SchemaFact{QString::number(highest), std::move(migrations), field(newest, "name"_L1)});
    return reading;
}

Reading readPlugins(const QByteArray &body)
{
    const Result<QJsonArray> parsed = parseArray(body);
    if (!parsed)
        return Reading::malformed(parsed.error().message);
    const QJsonArray &rows = parsed.value();
    if (rows.size() > MostPlugins)
        return Reading::malformed(u"%1 plugins, more than any cluster has"_s.arg(rows.size()));
    PluginsFact plugins;
    for (const auto &value : rows) {
        if (!value.isObject())
            return Reading::malformed(u"a plugin is not an object"_s);
        const QJsonObject row = value.toObject();
        const std::optional<qint64> state = json::integer(row, "state"_L1);
        PluginState plugin;
        plugin.id = field(row, "plugin_id"_L1);
        plugin.clusterId = field(row, "cluster_id"_L1);
        plugin.version = field(row, "version"_L1);
        plugin.error = errorOf(row);
        // Without an id or a state, there is nothing to compare.
        if (plugin.id.isEmpty() || !state || *state < 0 || *state > 1000)
            continue;
        plugin.state = static_cast<int>(*state);
        plugins.plugins.push_back(std::move(plugin));
    }
    Reading reading;
    reading.facts.emplace_back(std::move(plugins));
    return reading;
}

} // namespace rollcall::mattermost
