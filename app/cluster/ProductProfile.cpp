// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/ProductProfile.h"

#include "cluster/BuiltInData.h"
#include "cluster/ClusterKeys.h"

#include <QJsonArray>
#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// `words` are in the order of the enumeration.
template <class Enum>
Enum profileWord(const QJsonValue &value, const QStringList &words)
{
    const qsizetype index = words.indexOf(value.toString());
    if (index < 0)
        qFatal("a product's profile has the unknown word '%s'", qPrintable(value.toString()));
    return static_cast<Enum>(index);
}

ProductProfile::Needs needsIn(const QJsonValue &object)
{
    return profileWord<ProductProfile::Needs>(object[u"needs"], {{}, u"token"_s, u"login"_s, u"tokenOrLogin"_s});
}

void readCapabilities(QStringList names, ProductProfile &profile)
{
    profile.hasGossip = names.removeOne(u"gossip"_s);
    profile.hasMetrics = names.removeOne(u"metrics"_s);
    profile.hasMemberList = names.removeOne(u"memberList"_s);
    profile.electsLeader = names.removeOne(u"leaderElection"_s);
    profile.hasEnhancedPing = names.removeOne(u"enhancedPing"_s);
    profile.hasClientConfig = names.removeOne(u"clientConfig"_s);
    profile.hasSettingsAudit = names.removeOne(u"settingsAudit"_s);
    profile.hasOwnHeaders = names.removeOne(u"ownHeaders"_s);
    profile.logsDataSource = names.removeOne(u"logsDataSource"_s);
    profile.takesTokenAsCookie = names.removeOne(u"takesTokenAsCookie"_s);
    profile.mayLackDeepHealth = names.removeOne(u"optionalDeepHealth"_s);
    profile.sharesThreads = names.removeOne(u"sharesThreads"_s);
    profile.isAnyServer = names.removeOne(u"anyServer"_s);
    if (!names.isEmpty())
        qFatal("%s has the unknown capability '%s'", qPrintable(profile.name), qPrintable(names.front()));
}

ProductProfile readProfile(const QString &name, const QJsonObject &json)
{
    ProductProfile profile;
    profile.name = name;
    profile.displayName = json[u"displayName"].toString(name);
    profile.family = json[u"family"].toString();
    const QJsonValue install = json[u"install"];
    profile.install = {profileWord<InstallSettings::Kind>(install[u"kind"], installKindWords()),
                       install[u"path"].toString(), install[u"service"].toString()};
    profile.startupGrace = std::chrono::seconds(json[u"startupSeconds"].toInt());
    if (json.contains(u"portOffset"))
        profile.portOffset = json[u"portOffset"].toInt();
    for (const QJsonValue port : json[u"trafficPorts"].toArray())
        profile.trafficPorts.append(port.toInt());
    profile.database = json[u"database"][u"name"].toString(u"postgres"_s);
    profile.databaseTables = json[u"database"][u"tables"].toVariant().toStringList();
    profile.parts = json[u"parts"].toVariant().toStringList();
    profile.containerPath = json[u"containerPath"].toString(json[u"install"].toObject()[u"path"].toString());
    profile.podUrl = QUrl(json[u"podUrl"].toString(QStringLiteral("http://pod:80")));
    profile.healthPath = json[u"healthPath"].toString();
    profile.recognitionPath = json[u"recognition"][u"path"].toString();
    for (const auto port : json[u"recognition"][u"ports"].toArray())
        profile.recognitionPorts.append(port.toInt());
    const QJsonValue host = json[u"host"];
    profile.host = {.user = host[u"user"].toString(),
                    .program = host[u"program"].toString(),
                    .log = host[u"log"].toString(),
                    .recentLog = host[u"recentLog"].toString(),
                    .otherLogs = host[u"otherLogs"].toString(),
                    .isLogInContainer = host[u"isLogInContainer"].toBool(),
                    .status = host[u"status"].toString(),
                    .logFolder = host[u"logFolder"].toString(),
                    .logs = host[u"logs"].toVariant().toStringList(),
                    .folders = host[u"folders"].toVariant().toStringList(),
                    .bundleLogs = host[u"bundleLogs"].toObject(),
                    .settings = host[u"settings"].toString()};
    for (const QJsonValue row : json[u"coverage"].toArray())
        profile.coverage.push_back({row[u"aspect"].toString(), row[u"probe"].toString(), needsIn(row)});
    profile.credential = needsIn(json[u"credential"]);
    profile.withoutCredential = json[u"credential"][u"without"].toString().toUtf8();
    profile.blindSpot = json[u"blindSpot"][u"text"].toString().toUtf8();
    profile.healthTimeouts = json[u"healthTimeouts"].toInt();
    profile.access = json[u"access"].toObject();
    readCapabilities(json[u"capabilities"].toVariant().toStringList(), profile);
    return profile;
}

} // namespace

bool ProductProfile::lacksCredential(const TargetSettings &settings) const
{
    return credential != Needs::Nothing && !(settings.token && credential != Needs::Login) &&
           !(settings.login && credential != Needs::Token);
}

const std::vector<ProductProfile> &productProfiles()
{
    static const std::vector<ProductProfile> profiles = [] {
        std::vector<ProductProfile> all;
        for (const auto &[name, json] : builtInData(u"products"_s))
            all.push_back(readProfile(name, json));
        return all;
    }();
    return profiles;
}

const ProductProfile &profileOf(const QString &product)
{
    static const ProductProfile none;
    static const ProductProfile postgres = [] { // of database servers; no node can have it
        ProductProfile made;
        made.displayName = u"PostgreSQL"_s;
        return made;
    }();
    if (product == "postgresql"_L1)
        return postgres;
    const auto found = std::ranges::find(productProfiles(), product, &ProductProfile::name);
    return found == productProfiles().end() ? none : *found;
}

std::chrono::milliseconds timeForRound(const ClusterFile &file)
{
    const auto timeOf = [&file](std::chrono::milliseconds timeout, const QString &product) {
        return std::max(2 * timeout + file.retryAfter, profileOf(product).healthTimeouts * timeout);
    };
    std::chrono::milliseconds longest = timeOf(file.timeout, file.product);
    for (const Node &node : file.nodes)
        longest = std::max(
            longest, timeOf(node.timeout.value_or(file.timeout), node.product.isEmpty() ? file.product : node.product));
    return longest;
}

} // namespace rollcall
