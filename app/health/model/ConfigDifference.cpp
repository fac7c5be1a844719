// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/model/ConfigDifference.h"

#include <QCryptographicHash>
#include <QRegularExpression>
#include <QVersionNumber>
#include <algorithm>
#include <array>
#include <set>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// How the names of such settings end, in lower case.
constexpr std::array OwnEndings{"listenaddress"_L1, "bindaddress"_L1, "advertiseaddress"_L1, "hostname"_L1,
                                "location"_L1,      "directory"_L1,   "indexdir"_L1,         "certfile"_L1,
                                "keyfile"_L1,       "cachefile"_L1,   "filename"_L1,         "networkinterface"_L1};

/// Folders that all nodes share. A difference there is a fault, however small.
constexpr std::array SharedFolders{"FileSettings."_L1, "ImportSettings."_L1, "ExportSettings."_L1,
                                   "ComplianceSettings."_L1};

/// A token that may not read everything gets some settings as null and others not at all.
bool isHidden(const ConfigFact &config, const QString &path)
{
    return !config.unreadable.isEmpty() &&
           (!config.digests.contains(path) || std::ranges::binary_search(config.unreadable, path));
}

class Comparison
{
public:
    /// Adds the paths whose known values differ. Returns whether the second shows a setting that the first does not.
    bool add(const NodeConfig &first, const NodeConfig &second, std::set<QString> &paths)
    {
        const ConfigFact &a = *first.config;
        const ConfigFact &b = *second.config;
        m_hasUnreadable = m_hasUnreadable || !a.unreadable.isEmpty() || !b.unreadable.isEmpty();
        bool showsMore = std::ranges::any_of(a.unreadable, [&b](const QString &path) { return !isHidden(b, path); });
        auto left = a.digests.begin();
        auto right = b.digests.begin();
        while (left != a.digests.end() || right != b.digests.end()) {
            if (right == b.digests.end() || (left != a.digests.end() && left.key() < right.key())) {
                addMissing(b, a, left.key(), paths);
                ++left;
            } else if (left == a.digests.end() || right.key() < left.key()) {
                addMissing(a, b, right.key(), paths);
                showsMore = true;
                ++right;
            } else {
                if (left.value() != right.value() && isKnownToDiffer(a, b, left.key()) &&
                    isKnownToDiffer(b, a, left.key()))
                    paths.insert(left.key());
                ++left;
                ++right;
            }
        }
        return showsMore;
    }
    bool hasUnreadable() const { return m_hasUnreadable; }

private:
    /// Behind a mask there may be any text but the empty one.
    static bool isKnownToDiffer(const ConfigFact &config, const ConfigFact &other, const QString &path)
    {
        const auto text = other.values.constFind(path);
        return !isHidden(config, path) && (!isMasked(config, path) || (text != other.values.cend() && text->isEmpty()));
    }
    /// A server does not show the settings of a plugin that it lacks.
    static void addMissing(const ConfigFact &without, const ConfigFact &with, const QString &path,
                           std::set<QString> &paths)
    {
        if (path.startsWith("PluginSettings.Plugins"_L1)) {
            const QString plugin = path.left(path.lastIndexOf(u'.') + 1);
            const auto sibling = without.digests.lowerBound(plugin);
            if (path.count(u'.') < 3 || sibling == without.digests.end() || !sibling.key().startsWith(plugin))
                return;
        }
        if (!isHidden(without, path) && !isHidden(with, path))
            paths.insert(path);
    }

    bool m_hasUnreadable = false;
};

/// The value without what distinguishes one node from another: its names and all numbers.
QString withoutNode(QString value, const QStringList &names)
{
    for (const QString &name : names) {
        if (!name.isEmpty())
            value.replace(name, u"#"_s, Qt::CaseInsensitive);
    }
    static const QRegularExpression Numbers(u"[0-9]+"_s);
    return value.replace(Numbers, u"#"_s).replace(u"##"_s, u"#"_s);
}

/// What nodes have in common whose values of this setting count as equal.
QByteArray likenessOf(const QString &path, const NodeConfig &node)
{
    if (identitySettings().contains(path) || (path.startsWith("ClusterSettings."_L1) && isOwnByNature(path)))
        return {};
    const bool isShared = std::any_of(SharedFolders.begin(), SharedFolders.end(),
                                      [&path](QLatin1StringView section) { return path.startsWith(section); });
    const auto value = node.config->values.constFind(path);
    if (isShared || !isOwnByNature(path) || value == node.config->values.constEnd())
        return node.config->digests.value(path);
    return '=' + withoutNode(*value, node.names).toUtf8();
}

/// Whether nodes with equal hashes have equal values, so that the hash may cover the setting.
bool goesWithHashes(const QString &path, const std::vector<const NodeConfig *> &nodes)
{
    QHash<QString, QByteArray> byHash;
    return std::ranges::all_of(nodes, [&](const NodeConfig *node) {
        const QByteArray digest = node->config->digests.value(path);
        const QByteArray known = byHash.value(node->hash, digest);
        byHash.insert(node->hash, digest);
        return node->hash.isEmpty() || known == digest;
    });
}

} // namespace

bool isOwnByNature(const QString &path)
{
    const QString name = path.section(u'.', -1).toLower();
    return std::any_of(OwnEndings.begin(), OwnEndings.end(),
                       [&name](QLatin1StringView ending) { return name.endsWith(ending); });
}

QStringList tellingFirst(QStringList paths)
{
    std::stable_partition(paths.begin(), paths.end(), [](const QString &path) { return !isOwnByNature(path); });
    return paths;
}

NodeConfig NodeConfig::of(const TargetSettings &node, const TargetFacts &facts, const QStringList &listed,
                          const QString &hash)
{
    return {current(facts.config), QStringList{node.url.host(), facts.peerAddress, node.name} + listed, hash,
            facts.config ? facts.config->at : TimePoint(), facts.configChangedAt};
}

ConfigDifference compareNodeConfigs(std::span<const NodeConfig> nodes)
{
    Comparison comparison;
    std::set<QString> paths;
    std::vector<const NodeConfig *> read;
    std::vector<const NodeConfig *> models; // each shows a setting that none before it does
    for (const NodeConfig &node : nodes) {
        if (!node.config)
            continue;
        read.push_back(&node);
        bool isModel = true;
        for (const NodeConfig *model : models)
            isModel = comparison.add(*model, node, paths) && isModel;
        if (isModel)
            models.push_back(&node);
    }
    ConfigDifference difference;
    difference.hasUnreadable = comparison.hasUnreadable();
    for (const QString &path : paths) {
        std::set<QByteArray> likenesses;
        for (const NodeConfig *node : read) {
            if (!isHidden(*node->config, path))
                likenesses.insert(likenessOf(path, *node));
        }
        const bool isOwn = likenesses.size() == 1;
        (isOwn ? difference.own : difference.keys).append(path);
        if (isOwn && goesWithHashes(path, read))
            difference.ownInHash.append(path);
    }
    QList<QByteArrayList> variants;
    for (const NodeConfig &node : nodes) {
        const bool isKnown =
            node.config && std::ranges::none_of(difference.keys, std::bind_front(isHidden, std::cref(*node.config)));
        QByteArrayList values;
        for (const QString &path : isKnown ? difference.keys : QStringList())
            values.append(likenessOf(path, node));
        if (isKnown && !variants.contains(values))
            variants.append(values);
        difference.variants.append(isKnown ? int(variants.indexOf(values)) + 1 : 0);
    }
    return difference;
}

bool isAnyReadingOutdated(std::span<const NodeConfig> nodes)
{
    TimePoint changedAt = TimePoint::min();
    for (const NodeConfig &node : nodes)
        changedAt = std::max(changedAt, node.changedAt);
    return std::ranges::any_of(nodes,
                               [changedAt](const NodeConfig &node) { return node.config && node.readAt < changedAt; });
}

ConfigDifference ConfigComparisons::of(const std::vector<TargetId> &nodes, std::span<const NodeConfig> configs)
{
    Compared &last = m_groups[nodes.front()];
    if (isAnyReadingOutdated(configs))
        return last.nodes == nodes ? last.difference : ConfigDifference();
    decltype(last.inputs) inputs;
    for (const NodeConfig &each : configs)
        inputs.emplace_back(each.config != nullptr, each.changedAt, each.names, each.hash);
    if (last.nodes != nodes || last.inputs != inputs)
        last = {nodes, std::move(inputs), compareNodeConfigs(configs)};
    return last.difference;
}

bool listsHashOfStart(const QString &version)
{
    return QVersionNumber::fromString(version) < QVersionNumber(12, 1);
}

const QStringList &identitySettings()
{
    static const QStringList paths{u"ClusterSettings.OverrideHostname"_s, u"ClusterSettings.AdvertiseAddress"_s,
                                   u"ClusterSettings.BindAddress"_s,      u"ClusterSettings.NetworkInterface"_s,
                                   u"ServiceSettings.ListenAddress"_s,    u"MetricsSettings.ListenAddress"_s};
    return paths;
}

bool isMasked(const ConfigFact &config, const QString &path)
{
    static const QByteArray mask =
        QCryptographicHash::hash(QByteArray("[\"" + QByteArray(32, '*') + "\"]"), QCryptographicHash::Sha256);
    const QByteArray digest = config.digests.value(path);
    return !digest.isEmpty() && mask.startsWith(digest);
}

bool isLiteral(const ConfigFact &config, const QString &path)
{
    const QByteArray json = '[' + config.values.value(path).toUtf8() + ']';
    const QByteArray digest = config.digests.value(path);
    return !digest.isEmpty() && QCryptographicHash::hash(json, QCryptographicHash::Sha256).startsWith(digest);
}

} // namespace rollcall
