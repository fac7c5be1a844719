// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "demo/Settings.h"

#include "demo/RecordedAnswers.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <algorithm>

namespace rollcall::demo {

using namespace Qt::StringLiterals;

namespace {

const QString Mask(32, u'*');

/// Removes settings of a section.
void drop(QJsonObject &config, const QString &section, std::initializer_list<QLatin1StringView> keys)
{
    QJsonObject part = config[section].toObject();
    for (const QLatin1StringView key : keys)
        part.remove(key);
    config[section] = part;
}

/// Adds settings to a section, or changes them.
void put(QJsonObject &config, const QString &section, std::initializer_list<std::pair<QString, QJsonValue>> values)
{
    QJsonObject part = config[section].toObject();
    for (const auto &[key, value] : values)
        part[key] = value;
    config[section] = part;
}

QJsonObject withSetting(QJsonObject part, const QString &key, const QJsonValue &value)
{
    const QString name = key.section(u'.', 0, 0);
    part[name] = key == name ? value : withSetting(part.value(name).toObject(), key.section(u'.', 1), value);
    return part;
}

bool isSecret(const QString &key)
{
    for (const QLatin1StringView end :
         {"Password"_L1, "Secret"_L1, "Salt"_L1, "EncryptKey"_L1, "SplitKey"_L1, "DataSource"_L1, "AccessKey"_L1}) {
        if (key.endsWith(end))
            return true;
    }
    return false;
}

QJsonValue parsed(const QString &text)
{
    // An array around it, because a document is no scalar.
    return QJsonDocument::fromJson("[" + text.toUtf8() + "]").array().at(0);
}

} // namespace

void modernise(QJsonObject &config, const Release &release, const GossipSettings &gossip)
{
    if (release.isRecorded())
        return;
    drop(config, u"ClientRequirements"_s, {"DesktopLatestVersion"_L1, "DesktopMinVersion"_L1});
    drop(config, u"ClusterSettings"_s,
         {"UseIpAddress"_L1, "UseExperimentalGossip"_L1, "StreamingPort"_L1, "MaxIdleConns"_L1,
          "MaxIdleConnsPerHost"_L1, "IdleConnTimeoutMilliseconds"_L1, "EnableExperimentalGossipEncryption"_L1});
    const bool hasFinalName = release.isSince(10, 11);
    put(config, u"ClusterSettings"_s,
        {{u"UseIPAddress"_s, true},
         {u"EnableGossipCompression"_s, gossip.isCompressed},
         {hasFinalName ? u"EnableGossipEncryption"_s : u"EnableExperimentalGossipEncryption"_s, gossip.isEncrypted}});
    put(config, u"MetricsSettings"_s, {{u"EnableClientMetrics"_s, true}, {u"EnableNotificationMetrics"_s, true}});
    put(config, u"PluginSettings"_s, {{u"Enable"_s, true}});
    apply({{pluginSwitch(u"github"_s), true}, {pluginSwitch(u"zoom"_s), true}}, config);
    put(config, u"SqlSettings"_s, {{u"DataSourceReplicas"_s, QJsonArray{Mask}}});
    put(config, u"CacheSettings"_s, {{u"CacheType"_s, u"redis"_s}, {u"RedisAddress"_s, u"redis.example.com:6379"_s}});
    drop(config, u"ElasticsearchSettings"_s, {"ConnectionUrl"_L1});
    put(config, u"ElasticsearchSettings"_s,
        {{u"EnableIndexing"_s, true},
         {u"EnableSearching"_s, true},
         {u"Backend"_s, u"elasticsearch"_s},
         {u"ConnectionURL"_s, u"https://search.example.com:9200"_s}});
    put(config, u"LdapSettings"_s,
        {{u"Enable"_s, true},
         {u"LdapServer"_s, u"ldap.example.com"_s},
         {u"LdapPort"_s, 636},
         {u"ConnectionSecurity"_s, u"TLS"_s}});
    put(config, u"OpenIdSettings"_s,
        {{u"Enable"_s, true}, {u"DiscoveryEndpoint"_s, u"https://sso.example.com/.well-known/openid-configuration"_s}});
    put(config, u"EmailSettings"_s,
        {{u"SMTPServer"_s, u"smtp.example.com"_s},
         {u"SMTPPort"_s, u"465"_s},
         {u"ConnectionSecurity"_s, u"TLS"_s},
         {u"PushNotificationServer"_s, u"https://push.example.com"_s}});
    if (release.isSince(11, 0))
        config.remove(u"BleveSettings"_s);
}

QString pluginSwitch(const QString &plugin)
{
    return u"PluginSettings.PluginStates.%1.Enable"_s.arg(plugin);
}

QJsonValue settingIn(const QJsonObject &config, const QString &key)
{
    return std::ranges::fold_left(key.split(u'.'), QJsonValue(config),
                                  [](const QJsonValue &part, const QString &name) { return part[name]; });
}

Result<QJsonValue> readSetting(const QJsonObject &config, const QString &key, const QString &value)
{
    const QJsonValue now = settingIn(config, key);
    if (now.isUndefined() || !key.contains(u'.'))
        return Error{u"demo.unknown_setting"_s,
                     u"no setting of this name; it is section and name, such as ServiceSettings.SiteURL"_s};
    const QJsonValue wanted = parsed(value);
    if (now.isString()) // with quotes or without
        return wanted.isString() ? wanted : QJsonValue(value);
    if (wanted.type() != now.type())
        return Error{u"demo.bad_value"_s, now.isBool()     ? u"this setting is true or false"_s
                                          : now.isDouble() ? u"this setting is a number"_s
                                          : now.isArray()  ? u"this setting is a list, such as [\"a\",\"b\"]"_s
                                                           : u"this setting is no single value"_s};
    return wanted;
}

Result<QJsonValue> otherSetting(const QJsonObject &config, const QString &key)
{
    const QJsonValue now = settingIn(config, key);
    if (now.isBool())
        return QJsonValue(!now.toBool());
    if (now.isDouble())
        return QJsonValue(now.toDouble() + 1);
    if (now.isString())
        return QJsonValue(now.toString() + u"-changed"_s);
    return readSetting(config, key, u"[\"changed\"]"_s);
}

void apply(const Settings &settings, QJsonObject &config)
{
    for (const auto &[name, value] : settings)
        config = withSetting(config, name, isSecret(name) && !value.toString().isEmpty() ? QJsonValue(Mask) : value);
}

std::map<QString, QString> toldToClients(const Settings &settings)
{
    static const QJsonObject known = QJsonDocument::fromJson(recorded("config-client-admin").body).object();
    std::map<QString, QString> told;
    for (const auto &[name, value] : settings) {
        const QString key = name.section(u'.', 1);
        if (known.contains(key) && !isSecret(key))
            told.emplace(key, value.toVariant().toString());
    }
    return told;
}

QByteArray written(const Settings &settings)
{
    QJsonObject object;
    for (const auto &[name, value] : settings) {
        if (!name.startsWith("ClusterSettings."_L1))
            object[name] = value;
    }
    return object.isEmpty() ? QByteArray() : QJsonDocument(object).toJson(QJsonDocument::Compact);
}

} // namespace rollcall::demo
