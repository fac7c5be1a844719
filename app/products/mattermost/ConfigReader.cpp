// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/JsonReading.h"
#include "products/mattermost/Mattermost.h"

#include <QCryptographicHash>
#include <QJsonDocument>
#include <array>

using namespace Qt::StringLiterals;

namespace rollcall::mattermost {

namespace {

/// Real configurations have 500 to 1,500 values in four levels. A part beyond these limits is treated as a single
/// value.
constexpr int Deepest = 24;
constexpr qsizetype LongestPath = 512;
constexpr int MostValues = 50000;
constexpr qsizetype DigestBytes = 16;

/// Not covered by `config_hash`, because it contains each node's own name and addresses, so it cannot explain a
/// different hash.
constexpr auto ExcludedSection = "ClusterSettings"_L1;

/// Settings that must be the same on every node, according to the documentation or by their meaning, and so are
/// compared in addition to the hash. The drivers determine where data is stored, the others how a node communicates.
/// The cluster settings are in a section that the hash does not cover. Compression is missing because nodes accept both
/// variants. None of these can contain a secret.
constexpr std::array EqualSettings = {
    "SqlSettings.DriverName"_L1,
    "FileSettings.DriverName"_L1,
    "FileSettings.AmazonS3Bucket"_L1,
    "FileSettings.AmazonS3Endpoint"_L1,
    "CacheSettings.CacheType"_L1,
    "ElasticsearchSettings.EnableIndexing"_L1,
    "ElasticsearchSettings.EnableSearching"_L1,
    "ElasticsearchSettings.EnableAutocomplete"_L1,
    "ServiceSettings.SiteURL"_L1,
    "JobSettings.RunJobs"_L1,
    "JobSettings.RunScheduler"_L1,
    "PluginSettings.Enable"_L1,
    "ClusterSettings.Enable"_L1,
    "ClusterSettings.ClusterName"_L1,
    "ClusterSettings.ReadOnlyConfig"_L1,
    "ClusterSettings.EnableGossipEncryption"_L1,
    "ClusterSettings.EnableExperimentalGossipEncryption"_L1,
};

QByteArray digestOf(const QByteArray &text)
{
    return QCryptographicHash::hash(text, QCryptographicHash::Sha256).left(DigestBytes);
}

/// A canonical text for the value, regardless of its position. Wrapped in an array, because a JSON document cannot be a
/// scalar.
QByteArray written(const QJsonValue &value)
{
    return QJsonDocument(QJsonArray{value}).toJson(QJsonDocument::Compact);
}

/// The value for comparison with another node's. Masked values say nothing and are omitted. So are long ones, because a
/// secret that was cut could no longer be recognised and redacted.
std::optional<QString> readable(const QJsonValue &value, const QByteArray &json)
{
    constexpr qsizetype Longest = 200;
    if (value.isString()) {
        const QString text = value.toString();
        const bool isMasked = !text.isEmpty() && text.count(u'*') == text.size();
        return isMasked || text.size() > Longest ? std::nullopt : std::optional(text);
    }
    const bool hasParts = !value.toObject().isEmpty() || !value.toArray().isEmpty();
    if (hasParts)
        return std::nullopt;
    return QString::fromUtf8(json.sliced(1).chopped(1));
}

class Flattener
{
public:
    explicit Flattener(ConfigFact &config) : m_config(config) {}

    /// Returns false if there are too many values.
    bool add(const QString &path, const QJsonValue &value, int depth)
    {
        // Findings name the paths, and below its settings a plugin may use users or keys as names.
        constexpr int DepthOfPluginSettings = 4;
        const bool isLeaf = depth >= Deepest || path.size() > LongestPath ||
                            (depth >= DepthOfPluginSettings && path.startsWith("PluginSettings.Plugins."_L1));
        if (!isLeaf && value.isObject() && !value.toObject().isEmpty()) {
            const QJsonObject object = value.toObject();
            for (auto it = object.begin(); it != object.end(); ++it) {
                if (!add(path + u'.' + it.key().left(LongestPath), it.value(), depth + 1))
                    return false;
            }
            return true;
        }
        if (!isLeaf && value.isArray() && !value.toArray().isEmpty()) {
            const QJsonArray array = value.toArray();
            for (qsizetype i = 0; i < array.size(); ++i) {
                if (!add(path + u'.' + QString::number(i), array.at(i), depth + 1))
                    return false;
            }
            return true;
        }
        if (m_config.digests.size() >= MostValues)
            return false;
        const QByteArray json = written(value);
        m_config.digests.insert(path, digestOf(json));
        if (value.isNull()) // the server filters what the token's role may not see
            m_config.unreadable.append(path);
        if (const std::optional<QString> text = readable(value, json))
            m_config.values.insert(path, *text);
        return true;
    }

private:
    ConfigFact &m_config;
};

/// The text of a setting for display; absent if it is filtered out (null) or has another type.
std::optional<QString> shown(const QJsonValue &value)
{
    constexpr qsizetype Longest = 256;
    if (value.isString())
        return value.toString().left(Longest);
    if (value.isBool())
        return value.toBool() ? u"true"_s : u"false"_s;
    if (const std::optional<qint64> number = json::integer(value))
        return QString::number(*number);
    return {};
}

} // namespace

Reading readConfig(const QByteArray &body)
{
    const Result<QJsonValue> parsed = json::parse(body);
    if (!parsed)
        return Reading::malformed(parsed.error().message);
    if (!parsed.value().isObject())
        return Reading::malformed(u"not an object"_s);
    const QJsonObject root = parsed.value().toObject();

    ConfigFact config;
    Flattener flattener(config);
    for (auto it = root.begin(); it != root.end(); ++it) {
        if (it.key() == ExcludedSection)
            continue;
        // The server masks secrets as 32 asterisks, so they compare equal. Only the hash shows whether they differ.
        if (!flattener.add(it.key().left(LongestPath), it.value(), 1))
            return Reading::malformed(u"more than %1 settings"_s.arg(MostValues));
    }
    config.unreadable.sort();
    // For the audit. Without digests, they are not compared.
    if (const QJsonValue cluster = root[ExcludedSection]; cluster[u"UseIPAddress"] == false) {
        config.values.insert(u"ClusterSettings.UseIPAddress"_s, u"false"_s);
        config.values.insert(u"ClusterSettings.OverrideHostname"_s,
                             shown(cluster[u"OverrideHostname"]).value_or(QString()));
    }

    SettingsFact settings;
    for (const QLatin1StringView path : EqualSettings) {
        const qsizetype dot = path.indexOf('.'_L1);
        const std::optional<QJsonObject> section = json::object(root, path.first(dot));
        if (!section)
            continue;
        if (const std::optional<QString> value = shown(section->value(path.sliced(dot + 1))))
            settings.values.insert(path, *value);
    }
    if (const std::optional<QJsonObject> cluster = json::object(root, ExcludedSection))
        settings.clusterEnabled = json::boolean(*cluster, "Enable"_L1);
    if (const std::optional<QJsonObject> service = json::object(root, "ServiceSettings"_L1)) {
        // 0 or less disables the check, so there is no threshold.
        const std::optional<qint64> threshold = json::integer(*service, "GoroutineHealthThreshold"_L1);
        if (threshold && *threshold > 0 && *threshold <= std::numeric_limits<int>::max())
            settings.goroutineThreshold = static_cast<int>(*threshold);
    }

    Reading reading;
    reading.facts.emplace_back(std::move(config));
    reading.facts.emplace_back(std::move(settings));
    return reading;
}

} // namespace rollcall::mattermost
