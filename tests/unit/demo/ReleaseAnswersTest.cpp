// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// What the built-in cluster answers as a current Mattermost, against what is documented of it.
#include "MattermostFixture.h"

#include <gmock/gmock.h>

using namespace rollcall;
using namespace rollcall::test;

namespace {

struct ReleaseAnswersTest : MattermostFixture
{
    void makeAt(const QString &release, const QStringList &faults = {})
    {
        version = release;
        make(3, faults);
    }
    QJsonObject object(int number, const QByteArray &target, bool hasToken = true) const
    {
        return json(ask(number, target, hasToken ? bearer() : QByteArray()).body).toObject();
    }
};

} // namespace

TEST_F(ReleaseAnswersTest, TheUsualOneIsACurrentExtendedRelease)
{
    EXPECT_EQ(DemoCluster::releases(), (QStringList{u"11.7.8"_s, u"10.11.15"_s, u"5.35.4"_s}));
    EXPECT_EQ(DemoCluster::Options{}.version, u"11.7.8"_s);
    DemoCluster unknown(DemoCluster::Options{.version = u"6.0.0"_s});
    EXPECT_THAT(unknown.start().error().message.toStdString(), testing::HasSubstr("11.7.8, 10.11.15, 5.35.4"));
}

TEST_F(ReleaseAnswersTest, EachAnswerNamesVersionBuildAndLicence)
{
    for (const QString &release : {u"10.11.15"_s, u"11.7.9"_s}) {
        makeAt(release);
        const RawAnswer answer = ping(1);
        const QRegularExpression form(
            u"\\A%1\\.%1\\.[0-9a-f]{64}\\.true\\z"_s.arg(QRegularExpression::escape(release)));
        EXPECT_TRUE(form.match(QString::fromLatin1(answer.header("X-Version-Id"))).hasMatch())
            << answer.header("X-Version-Id").toStdString();
        EXPECT_EQ(answer.header("X-Version-Id"), ping(2).header("X-Version-Id"));
        EXPECT_EQ(answer.header("X-Content-Type-Options"), "nosniff");
        EXPECT_EQ(answer.header("Referrer-Policy"), "no-referrer");
        // In the order of their names, as Go writes them.
        QList<QByteArray> names;
        for (const QByteArray &line : answer.head.split('\n').mid(1))
            names.append(line.left(line.indexOf(':')));
        names = names.mid(0, names.indexOf("Date"));
        EXPECT_TRUE(std::is_sorted(names.begin(), names.end())) << answer.head.toStdString();
    }
}

TEST_F(ReleaseAnswersTest, ThePingSaysMoreAndKeepsItsStatusWhereAsked)
{
    makeAt(u"10.11.15"_s, {u"database-unhealthy:node2"_s});
    EXPECT_EQ(ping(1).body,
              R"({"ActiveSearchBackend":"elasticsearch","AndroidLatestVersion":"","AndroidMinVersion":"",)"
              R"("IosLatestVersion":"","IosMinVersion":"","status":"OK"})");
    EXPECT_EQ(
        ping(1, true).body,
        R"({"ActiveSearchBackend":"elasticsearch","AndroidLatestVersion":"","AndroidMinVersion":"",)"
        R"("IosLatestVersion":"","IosMinVersion":"","database_status":"OK","filestore_status":"OK","status":"OK"})");
    EXPECT_EQ(ping(2, true).statusLine(), "HTTP/1.1 500 Internal Server Error");
    const RawAnswer rest = ask(2, "/api/v4/system/ping?get_server_status=true&use_rest_semantics=true");
    EXPECT_EQ(rest.statusLine(), "HTTP/1.1 200 OK");
    EXPECT_EQ(json(rest.body)["status"_L1], u"UNHEALTHY"_s);
}

TEST_F(ReleaseAnswersTest, ClientsAreToldOfClusterAndSchemaWithASession)
{
    makeAt(u"10.11.15"_s);
    EXPECT_EQ(ask(1, "/api/v4/config/client").statusLine(), "HTTP/1.1 501 Not Implemented");
    const QJsonObject anonymous = object(1, "/api/v4/config/client?format=old", false);
    EXPECT_EQ(anonymous["Version"_L1], u"10.11.15"_s);
    EXPECT_EQ(anonymous["BuildNumber"_L1], u"10.11.15"_s);
    EXPECT_FALSE(anonymous.contains("SchemaVersion"_L1));
    const QJsonObject session = object(1, "/api/v4/config/client?format=old");
    EXPECT_EQ(session["EnableCluster"_L1], u"true"_s);
    EXPECT_EQ(session["SchemaVersion"_L1], u"141"_s);
    makeAt(u"11.7.9"_s);
    EXPECT_EQ(object(1, "/api/v4/config/client", false)["Version"_L1], u"11.7.9"_s);
}

TEST_F(ReleaseAnswersTest, TheLicenceHasClusterAndMetrics)
{
    makeAt(u"11.7.9"_s);
    const QJsonObject license = object(1, "/api/v4/license/client?format=old", false);
    for (const QString &feature : {u"IsLicensed"_s, u"Cluster"_s, u"Metrics"_s})
        EXPECT_EQ(license[feature], u"true"_s) << feature.toStdString();
    EXPECT_EQ(license["SkuShortName"_L1], u"enterprise"_s);
    EXPECT_FALSE(license.contains("ExpiresAt"_L1));
    EXPECT_GT(object(1, "/api/v4/license/client?format=old")["ExpiresAt"_L1].toString().toLongLong(),
              clock.utc().toMSecsSinceEpoch());
}

TEST_F(ReleaseAnswersTest, MembersHaveTheSchemaOfTheirProgram)
{
    makeAt(u"10.11.15"_s);
    EXPECT_EQ(row(1, u"mm-node-2"_s)["schema_version"_L1], u"141"_s);
    const QJsonArray applied = json(ask(1, "/api/v4/system/schema/version", bearer()).body).toArray();
    EXPECT_EQ(applied.size(), 140);
    EXPECT_EQ(applied.last()["name"_L1], u"add_remoteid_channelid_to_post_acknowledgements"_s);
}

TEST_F(ReleaseAnswersTest, TheConfigurationHasTheSettingsOfItsTime)
{
    makeAt(u"10.11.15"_s);
    const QJsonValue cluster = object(2, "/api/v4/config")["ClusterSettings"_L1];
    EXPECT_EQ(cluster["UseIPAddress"_L1], true);
    EXPECT_EQ(cluster["EnableGossipCompression"_L1], true);
    EXPECT_EQ(cluster["EnableGossipEncryption"_L1], false);
    EXPECT_EQ(cluster["OverrideHostname"_L1], u""_s);
    EXPECT_TRUE(cluster["StreamingPort"_L1].isUndefined());
    EXPECT_TRUE(object(1, "/api/v4/config").contains("BleveSettings"_L1));
    makeAt(u"11.7.9"_s);
    EXPECT_FALSE(object(1, "/api/v4/config").contains("BleveSettings"_L1));
}

TEST_F(ReleaseAnswersTest, MetricsGoByMattermostsOwnNames)
{
    makeAt(u"11.7.9"_s);
    EXPECT_EQ(sample(1, "process_start_time_seconds"), -1);
    EXPECT_GT(sample(1, "mattermost_process_start_time_seconds"), 1e9);
    EXPECT_GT(sample(1, "mattermost_system_server_start_time"), 1e9);
    EXPECT_GT(sample(1, "go_goroutines"), 100);
    EXPECT_EQ(sample(1, "mattermost_search_engine_status"), 1);
}
