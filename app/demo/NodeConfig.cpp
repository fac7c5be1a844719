// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "demo/NodeConfig.h"
#include "demo/DemoNode.h"
#include "demo/ReleaseAnswers.h"

#include <QCryptographicHash>
#include <QJsonArray>
#include <QJsonDocument>
#include <QUrl>

namespace rollcall::demo {

using namespace Qt::StringLiterals;

namespace {

constexpr QByteArrayView RecordedVersion = "5.35.4";

QByteArray digest(const QByteArray &text, bool isLong = false)
{
    return QCryptographicHash::hash(text, isLong ? QCryptographicHash::Sha256 : QCryptographicHash::Md5).toHex();
}

/// What the recorded servers said of an unchanged configuration.
struct RecordedHashes
{
    const char *version;
    const char *client;
    const char *config;
};
constexpr std::array Hashes{
    RecordedHashes{"5.35.4", "06a8638b0b68f072c13f9867479dd147", "e11471bde5e367f61f04fa5d3e537f84"},
    RecordedHashes{"5.36.1", "059daf0e7f08e9bd9e824b03fa295bb0", "c4b2a0242472f3abb8645b904f87d115"}};

const RecordedHashes *hashesOf(const QByteArray &version)
{
    const auto found =
        std::find_if(Hashes.begin(), Hashes.end(), [&version](const auto &each) { return version == each.version; });
    return found == Hashes.end() ? nullptr : found;
}

Settings withoutLicensedFeatures()
{
    return {{u"ClusterSettings.Enable"_s, false},
            {u"MetricsSettings.Enable"_s, false},
            {u"LdapSettings.Enable"_s, false},
            {u"OpenIdSettings.Enable"_s, false},
            {u"ElasticsearchSettings.EnableIndexing"_s, false},
            {u"ElasticsearchSettings.EnableSearching"_s, false},
            {u"CacheSettings.CacheType"_s, u"lru"_s},
            {u"SqlSettings.DataSourceReplicas"_s, QJsonArray()}};
}

/// What the fault `config-not-copied` leaves on a node: a file of some time ago.
Settings oldFile()
{
    return {{u"EmailSettings.SMTPServer"_s, u"old-mail.example.com"_s}, {u"SqlSettings.MaxOpenConns"_s, 100}};
}

} // namespace

Settings NodeConfig::configFile() const
{
    return m_node.has(Trouble::ConfigNotCopied) ? oldFile() : m_file;
}

Settings NodeConfig::settingsInForce() const
{
    Settings settings = m_inForce;
    if (m_node.has(Trouble::ConfigMismatch)) {
        settings[u"SqlSettings.MaxIdleConns"_s] = 50;
        settings[u"EmailSettings.SMTPServer"_s] = u"mail.example.com"_s;
        settings[u"EmailSettings.SMTPPassword"_s] = u"another one"_s;
    }
    if (m_world.isFree && m_node.has(Trouble::GoroutineLeak)) // nothing else would show it
        settings[u"MetricsSettings.Enable"_s] = true;
    if (m_world.usesS3)
        settings.insert({{u"FileSettings.DriverName"_s, u"amazons3"_s},
                         {u"FileSettings.AmazonS3Endpoint"_s, u"s3.example.com"_s},
                         {u"FileSettings.AmazonS3Bucket"_s, u"chat"_s}});
    if (m_node.has(Trouble::SiteUrlWrong))
        settings[u"ServiceSettings.SiteURL"_s] = u"https://chat.example.com"_s;
    return settings;
}

bool NodeConfig::acceptsOrigin(const HttpQuestion &question) const
{
    const QString origin = QString::fromLatin1(question.header("Origin"));
    if (origin.isEmpty())
        return true;
    Settings settings = settingsInForce();
    const QString allowed = settings[u"ServiceSettings.AllowCorsFrom"_s].toString();
    if (allowed == "*"_L1 || allowed.split(u' ').contains(origin))
        return true;
    const QUrl from(origin);
    const QUrl site(settings[u"ServiceSettings.SiteURL"_s].toString());
    if (!site.isEmpty() && !m_node.life().release().isRecorded())
        return from == site.adjusted(QUrl::RemovePath);
    // Until SiteURL is set, it counts as that of any proxy on this computer, so that people can try their own.
    return from.authority() == QString::fromLatin1(question.header("Host")).toLower() ||
           QHostAddress(from.host()).isLoopback() || from.host() == "localhost"_L1;
}

QJsonValue NodeConfig::changedSetting(const QString &key) const
{
    const Settings settings = settingsInForce();
    const auto found = settings.find(key);
    return found == settings.end() ? QJsonValue(QJsonValue::Undefined) : found->second;
}

Result<void> NodeConfig::changeSetting(const QString &key, const QString &value)
{
    const QJsonObject usual = configurationWith({});
    const Result<QJsonValue> wanted = value.isNull() ? otherSetting(usual, key) : readSetting(usual, key, value);
    if (!wanted)
        return wanted.error();
    // Set back, it is the configuration that it was.
    if (settingIn(usual, key) == wanted.value())
        m_file.erase(key);
    else
        m_file[key] = wanted.value();
    // Up to 5.37 a server watches its file.
    if (!m_node.life().release().isSince(5, 38))
        reload();
    return {};
}

void NodeConfig::readFile()
{
    m_atStart = m_inForce = configFile();
}

void NodeConfig::reload()
{
    if (m_node.isUp())
        m_inForce = configFile();
}

QByteArray NodeConfig::clientConfigHash() const
{
    const std::map<QString, QString> told = toldToClients(settingsInForce());
    const RecordedHashes *const known = hashesOf(m_node.version());
    if (known && told.empty())
        return known->client;
    QByteArray text = "client " + m_node.version();
    for (const auto &[key, value] : told)
        text += '\n' + key.toUtf8() + '=' + value.toUtf8();
    return digest(text, !m_node.life().release().isRecorded());
}

QByteArray NodeConfig::configHash() const
{
    const Release &release = m_node.life().release();
    const bool isOfStart = !release.isRecorded() && !release.isSince(12, 1);
    const QByteArray changes = written(isOfStart ? m_atStart : settingsInForce()) +
                               (m_node.has(Trouble::ConfigMismatchMasked) ? " masked" : "");
    const RecordedHashes *const known = hashesOf(m_node.version());
    return known && changes.isEmpty() ? QByteArray(known->config) : digest("config " + m_node.version() + changes);
}

QByteArray NodeConfig::atVersion(QByteArray body) const
{
    return body.replace(RecordedVersion, m_node.version());
}

bool NodeConfig::runsPlugin(const QString &plugin) const
{
    return changedSetting(pluginSwitch(plugin)).toBool(true);
}

bool NodeConfig::isReadOnly() const
{
    const QJsonValue cluster = configurationWith(settingsInForce()).value(u"ClusterSettings");
    return cluster[u"Enable"].toBool() && cluster[u"ReadOnlyConfig"].toBool();
}

bool NodeConfig::isProfiled() const
{
    return settingsInForce()[u"MetricsSettings.Enable"_s].toBool();
}

bool NodeConfig::isOverThreshold() const
{
    const Settings settings = settingsInForce();
    const auto threshold = settings.find(u"ServiceSettings.GoroutineHealthThreshold"_s);
    const bool isOver = threshold != settings.end() && threshold->second.toInt() > 0 &&
                        m_node.figures().goroutines() >= threshold->second.toInt();
    return isOver || m_node.has(Trouble::GoroutinesOverThreshold);
}

HttpAnswer NodeConfig::clientConfiguration(const HttpQuestion &question) const
{
    const QByteArray format = question.query("format");
    const bool isFree = m_node.life().release().isSince(11, 0);
    if (format.isEmpty() && !isFree)
        return apiError("501 Not Implemented", "api.config.client.old_format.app_error",
                        "New format for the client configuration is not supported yet. Please specify format=old "
                        "in the query string.");
    if (format != "old" && !isFree)
        return apiError("400 Bad Request", "api.context.invalid_url_param.app_error",
                        "Invalid or missing format parameter in request URL.");
    const bool hasSession = m_node.isAuthorised(question);
    HttpAnswer reply = recorded(hasSession ? "config-client-admin" : "config-client-anonymous");
    reply.setBody(atVersion(reply.body).replace("http://127.0.0.1:8080", m_world.publicUrl));
    std::map<QString, QString> told = toldToClients(settingsInForce());
    if (m_node.lacksLicence())
        told[u"EnableCluster"_s] = told[u"EnableMetrics"_s] = u"false"_s;
    if (m_world.isFree)
        told[u"BuildEnterpriseReady"_s] = u"false"_s;
    asClientConfigOf(m_node.life().release(), hasSession, told, m_world.schema.applied().rbegin()->first, reply);
    return reply;
}

QJsonObject NodeConfig::configurationWith(const Settings &settings) const
{
    QByteArray body = recordedConfiguration();
    QJsonObject config = QJsonDocument::fromJson(body).object();
    modernise(config, m_node.life().release(),
              {.isCompressed = m_world.gossip && m_world.gossip->isCompressed,
               .isEncrypted = m_world.gossip && !m_world.gossip->key.isEmpty()});
    if (m_world.isFree)
        demo::apply(withoutLicensedFeatures(), config);
    apply(settings, config);
    return config;
}

QByteArray NodeConfig::recordedConfiguration() const
{
    QByteArray body = recorded("config-admin-node1").body;
    const QByteArray own = m_node.address().toString().toLatin1();
    const auto replace = [&body](QByteArrayView before, const QByteArray &after) { body.replace(before, after); };
    replace("http://127.0.0.1:8080", m_world.publicUrl);
    replace("127.0.0.2:8065", own + ":" + QByteArray::number(m_node.apiPort()));
    replace("127.0.0.2:8067", own + ":" + QByteArray::number(m_node.metricsPort()));
    replace("127.0.0.2", own);
    replace("mm-node-1", m_node.life().release().isRecorded() ? m_node.machineName() : QByteArray());
    replace("/mattermost/n1/", "/mattermost/n" + QByteArray::number(m_node.index() + 1) + "/");
    const bool isGuarded = std::any_of(m_world.nodes.begin(), m_world.nodes.end(),
                                       [](const auto &node) { return node->has(Trouble::GoroutinesOverThreshold); });
    if (isGuarded)
        replace(R"("GoroutineHealthThreshold":-1)",
                "\"GoroutineHealthThreshold\":" + QByteArray::number(m_world.isFree ? 500 : 6500));
    return body;
}

HttpAnswer NodeConfig::configuration() const
{
    HttpAnswer reply = recorded("config-admin-node1");
    Settings settings = settingsInForce();
    if (m_node.has(Trouble::TokenOfViewer))
        settings[u"JobSettings.RunJobs"_s] = settings[u"JobSettings.RunScheduler"_s] =
            settings[u"ServiceSettings.GoroutineHealthThreshold"_s] = QJsonValue::Null;
    if (m_node.has(Trouble::TokenOfViewer) && !m_node.life().release().isRecorded())
        settings[u"CacheSettings.CacheType"_s] = settings[u"CacheSettings.RedisAddress"_s] = QJsonValue::Null;
    // Written anew the keys are in another order, which a recorded release keeps as long as it can.
    const bool isAsRecorded = m_node.life().release().isRecorded() && settings.empty() && !m_world.isFree;
    reply.setBody(isAsRecorded ? recordedConfiguration()
                               : QJsonDocument(configurationWith(settings)).toJson(QJsonDocument::Compact));
    return reply;
}

} // namespace rollcall::demo
