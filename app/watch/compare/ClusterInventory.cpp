// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/compare/ClusterInventory.h"
#include "base/JsonReading.h"
#include "base/TypedText.h"
#include "bundle/archive/MemoryLimits.h"
#include "bundle/findings/BundleFacts.h"
#include "bundle/findings/LooseFiles.h"
#include "cluster/ProductProfile.h"
#include "cluster/Roles.h"
#include "products/mattermost/Mattermost.h"
#include <QJsonDocument>
#include <set>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

QJsonObject licenceTerms(const LicenseFact &licence)
{
    QJsonObject terms{{u"licensed"_s, licence.isLicensed}};
    if (!licence.sku.isEmpty())
        terms.insert(u"edition"_s, licence.sku);
    if (licence.expiresAt.isValid())
        terms.insert(u"expires"_s, licence.expiresAt.date().toString(Qt::ISODate));
    return terms;
}

/// A node lists the plugins of all members, so its own can be told only by its id.
std::optional<QMap<QString, PluginState>> ownPlugins(const PluginsFact &listed, const QString &clusterId)
{
    std::set<QString> members;
    QMap<QString, PluginState> own;
    for (const PluginState &plugin : listed.plugins) {
        members.insert(plugin.clusterId);
        if (clusterId.isEmpty() || plugin.clusterId.isEmpty() || plugin.clusterId == clusterId)
            own.insert(plugin.id, plugin);
    }
    return clusterId.isEmpty() && members.size() > 1 ? std::nullopt : std::optional(own);
}

/// Null if no node has listed its plugins.
const PluginsFact *newestPlugins(const ClusterState &state)
{
    const Known<PluginsFact> *newest = nullptr;
    for (const TargetStatePtr &target : state.targets) {
        if (current(target->facts.plugins) && (!newest || target->facts.plugins->at > newest->at))
            newest = &*target->facts.plugins;
    }
    return newest ? &newest->value : nullptr;
}

NodeInventory inventoryOfNode(const TargetState &target, const PluginsFact *newest)
{
    NodeInventory node;
    node.name = target.settings.name;
    node.product = target.settings.product;
    node.hostname = target.hostname.value_or(QString());
    node.role = target.settings.role;
    node.file = target.facts.settingsFile.orEmpty();
    if (!nodeRole(target.settings).isWatchedOnly)
        node.file.file = profileOf(node.product).host.settings.section(u'/', -1);
    if (!target.facts.reachability.isLive())
        return node;
    node.addresses = {target.settings.url.host(), target.facts.peerAddress, node.hostname, node.name};
    node.version = target.version.value_or(QString());
    node.schema = target.schemaVersion.value_or(QString());
    node.configHash = target.configHash.value_or(QString());
    if (const ConfigFact *config = current(target.facts.config))
        node.config = *config;
    for (const auto &[probe, known] : target.facts.settings) {
        if (known.isCurrent)
            node.reported.insert(known.value.values);
    }
    // A peer's list may have raised a finding a minute before the node's own is read again.
    const QString id = target.clusterId.value_or(QString());
    const bool isListed =
        newest && !id.isEmpty() && std::ranges::count(newest->plugins, id, &PluginState::clusterId) > 0;
    if (const PluginsFact *plugins = current(target.facts.plugins))
        node.plugins = ownPlugins(isListed ? *newest : *plugins, id);
    if (const LicenseFact *licence = current(target.facts.license))
        node.licence = licenceTerms(*licence);
    // Each ping says whether there is a licence, long before its terms are read again.
    if (const IdentityFact *identity = current(target.facts.identity);
        identity && identity->licensed && !node.licence.isEmpty() &&
        target.facts.identity->at > target.facts.license->at &&
        node.licence[u"licensed"].toBool() != *identity->licensed)
        node.licence = {{u"licensed"_s, *identity->licensed}};
    return node;
}

/// Reads stored answers with the readers of live ones, so that both can be compared.
class StoredInventory
{
public:
    explicit StoredInventory(const BundleContent &content) : m_content(content) {}

    ClusterInventory read()
    {
        ReadProgress progress;
        const BundleFacts facts = readBundle(m_content, progress);
        ClusterInventory inventory;
        inventory.unread = facts.unread;
        inventory.isAnonymous = documentAt(u"manifest.json"_s).value(u"redaction")[u"mode"] == "identities"_L1;
        const auto shared = facts.report.isEmpty() ? packetPlugins() : std::nullopt;
        inventory.sharesPlugins = shared.has_value();
        const QJsonArray rows = facts.report.value(u"nodes").toArray();
        for (const NodeFacts &stored : facts.nodes) {
            const QJsonValue row = rows.at(facts.idOf(stored).value);
            if (!row.isObject() && stored.settings.isEmpty() && stored.version.isEmpty() && !stored.file.isRead)
                continue; // only logs, which may be those of a proxy
            NodeInventory node = nodeOf(stored, row);
            if (node.product.isEmpty())
                node.product = facts.file.product;
            if (shared)
                node.plugins = shared;
            if (!node.config && !stored.settingsPath.isEmpty())
                inventory.unread.append(stored.settingsPath + u": its settings are too many, or not understood"_s);
            inventory.nodes.push_back(std::move(node));
        }
        // Among bare configurations, any other JSON file was probably meant to be one.
        inventory.unread += facts.skipped.filter(facts.logs->files.isEmpty() ? u".json: "_s : u"config.json: "_s);
        for (const BundleFile &file : m_content.files()) {
            if (file.status == BundleFile::Status::Partial && BundleLayout::isNamedLikeConfiguration(file.path))
                inventory.unread.append(file.path + u": "_s + file.reason);
        }
        return inventory;
    }

private:
    template <class Wanted>
    static std::optional<Wanted> factIn(const mattermost::Reading &reading)
    {
        const Wanted *fact = reading.facts.empty() ? nullptr : std::get_if<Wanted>(&reading.facts.front());
        return fact ? std::optional(*fact) : std::nullopt;
    }

    QByteArray textAt(const QString &path) const
    {
        const Result<QByteArray> text = m_content.read(path, qint64{8} * 1024 * 1024);
        return text && !hasTooManyValues(text.value()) ? asUtf8(text.value()) : QByteArray();
    }

    QJsonObject documentAt(const QString &path) const
    {
        const Result<QJsonValue> parsed = json::parse(jsonObjectIn(textAt(path)));
        return parsed ? parsed.value().toObject() : QJsonObject();
    }

    std::optional<ConfigFact> configAt(const QString &path)
    {
        constexpr qsizetype MostSettings = 500'000;
        QJsonObject root = m_settings < MostSettings ? documentAt(path) : QJsonObject();
        if (root.isEmpty())
            return std::nullopt;
        // The reader skips this section because no hash covers it, but takes its settings under their full names.
        const QJsonObject cluster = root.value(u"ClusterSettings").toObject();
        for (auto each = cluster.begin(); each != cluster.end(); ++each)
            root.insert(QString(u"ClusterSettings."_s + each.key()), each.value());
        auto config = factIn<ConfigFact>(mattermost::readConfig(QJsonDocument(root).toJson(QJsonDocument::Compact)));
        m_settings += config ? config->digests.size() : 0;
        return config;
    }

    std::optional<QMap<QString, PluginState>> packetPlugins() const
    {
        const auto file = std::ranges::find_if(
            m_content.files(), [](const BundleFile &each) { return each.path.section(u'/', -1) == "plugins.json"_L1; });
        const QJsonObject lists = file == m_content.files().end() ? QJsonObject() : documentAt(file->path);
        if (!lists.contains(u"enabled") && !lists.contains(u"active"))
            return std::nullopt;
        constexpr int Running = 2;
        QMap<QString, PluginState> plugins;
        for (auto list = lists.begin(); list != lists.end(); ++list) {
            const int state = list.key() == u"enabled" || list.key() == u"active" ? Running : 0;
            for (const QJsonValue row : list->toArray())
                plugins.insert(row[u"id"].toString(), {row[u"id"].toString(), {}, row[u"version"].toString(), state});
        }
        return plugins;
    }

    NodeInventory nodeOf(const NodeFacts &stored, const QJsonValue &row)
    {
        NodeInventory node;
        node.name = stored.name;
        node.product = row[u"product"].toString(stored.product);
        node.role = stored.role;
        node.file = stored.file;
        node.hostname = row[u"hostname"].toString(stored.diagnostics.value(u"server.hostname"_s));
        node.addresses = {QUrl(row[u"url"].toString()).host(), node.hostname, node.name};
        node.version = stored.version;
        node.schema = stored.schema;
        node.configHash = row[u"configHash"].toString();
        node.config = configAt(stored.settingsPath);
        const QString folder = u"nodes/"_s + stored.name;
        if (const auto plugins = factIn<PluginsFact>(mattermost::readPlugins(textAt(folder + u"/plugins.json"_s))))
            node.plugins = ownPlugins(*plugins, row[u"clusterId"].toString());
        if (const auto licence =
                factIn<LicenseFact>(mattermost::readClientLicense(textAt(folder + u"/license.json"_s))))
            node.licence = licenceTerms(*licence);
        else if (const QString sku = stored.diagnostics.value(u"license.sku_short_name"_s); !sku.isEmpty())
            node.licence = {{u"licensed"_s, true}, {u"edition"_s, sku}};
        if (const int seats = stored.diagnostics.value(u"license.users"_s).toInt(); seats > 0)
            node.licence.insert(u"seats"_s, seats);
        return node;
    }

    const BundleContent &m_content;
    qsizetype m_settings = 0;
};

} // namespace

ClusterInventory inventoryOf(const ClusterState &state)
{
    ClusterInventory inventory;
    const PluginsFact *plugins = newestPlugins(state);
    for (const TargetStatePtr &target : state.targets) {
        if (target->settings.isNode())
            inventory.nodes.push_back(inventoryOfNode(*target, plugins));
    }
    return inventory;
}

ClusterInventory inventoryOf(const BundleContent &content)
{
    return StoredInventory(content).read();
}

} // namespace rollcall
