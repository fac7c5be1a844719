// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// One free server is a whole site, unless its file expects more.
#include "cluster/ExtraSettings.h"
#include "support/VirtualCommand.h"

#include <QFile>
#include <QJsonArray>
#include <gmock/gmock.h>

namespace rollcall::test {
namespace {

using namespace Qt::StringLiterals;

TEST(SingleServer, IsHealthyAndFailsNoCheckForBeingAlone)
{
    VirtualDemo demo({}, {.product = u"mattermost-free"_s});
    VirtualCommand check(demo, {u"check"_s});
    EXPECT_EQ(check.status(), 0) << check.out.toStdString();
    EXPECT_THAT(check.out.toStdString(), testing::Not(testing::HasSubstr("cluster.disabled")));
    VirtualCommand audit(demo, {u"audit"_s});
    EXPECT_NE(audit.status(), 2);
    EXPECT_THAT(audit.out.toStdString(), testing::HasSubstr("as a single server: 0 failed"));
}

TEST(SingleServer, InComposeItRunsOnPostgres13UntilThatIsUpgraded)
{
    VirtualDemo demo({}, {.product = u"mattermost-compose"_s});
    const auto databaseVersion = [&demo] {
        VirtualCommand check(demo, {u"check"_s, u"--json"_s});
        EXPECT_EQ(check.status(), 0) << check.out.toStdString();
        const QJsonArray servers = check.json().value(u"databases").toArray();
        EXPECT_EQ(servers.size(), 1);
        return servers[0][u"version"].toString();
    };
    EXPECT_EQ(databaseVersion(), u"13.21"_s);
    ASSERT_TRUE(demo.cluster.upgrade(u"db1"_s, u"17"_s).ok());
    EXPECT_EQ(databaseVersion(), u"17.5"_s);
    EXPECT_FALSE(demo.cluster.upgrade(u"db1"_s, u"11.7.9"_s).ok());
    ASSERT_TRUE(demo.cluster.upgrade(u"db1"_s, u"13"_s).ok());
    EXPECT_EQ(databaseVersion(), u"13.21"_s);
}

TEST(SingleServer, InComposeNoAdviceIsForTheHost)
{
    for (const QString &fault :
         {u"database-locked"_s, u"database-primary-down"_s, u"database-full"_s, u"proxy-502"_s}) {
        VirtualDemo demo(fault, {.product = u"mattermost-compose"_s});
        VirtualCommand check(demo, {u"check"_s, u"--json"_s});
        EXPECT_NE(check.status(), 0);
        EXPECT_THAT(check.out.toStdString(),
                    testing::AllOf(testing::ContainsRegex("exec (-T postgres|nginx_mattermost) "),
                                   testing::Not(testing::ContainsRegex(
                                       "sudo -u postgres|sudo nginx|systemctl|/var/log/postgresql|psql -p"))));
    }
}

TEST(SingleServer, AClusterOfOneIsStillJudgedForHighAvailability)
{
    VirtualDemo demo(u"licence-missing"_s, {.nodes = 1});
    VirtualCommand audit(demo, {u"audit"_s});
    EXPECT_EQ(audit.status(), 2);
    EXPECT_THAT(audit.out.toStdString(), testing::HasSubstr("NOT READY for high availability"));
}

TEST(SingleServer, ARollingUpgradeIsRefusedWithTheCommandThatWorks)
{
    VirtualCommand guide(
        {u"guide"_s, u"--demo"_s, u"--product"_s, u"mattermost-free"_s, u"upgrade"_s, u"--to"_s, u"11.7.13"_s});
    EXPECT_EQ(guide.status(), 2);
    EXPECT_THAT(guide.out.toStdString(), testing::EndsWith(" upgrade-with-downtime --to 11.7.13\n"));
    EXPECT_LE(guide.out.count('\n'), 5);
}

TEST(SingleServer, ATokenWithoutRightsIsNotSentAfterARoleThatNeedsALicence)
{
    VirtualDemo demo(u"token-forbidden"_s, {.product = u"mattermost-free"_s});
    VirtualCommand check(demo, {u"check"_s, u"--json"_s});
    EXPECT_NE(check.status(), 0);
    EXPECT_THAT(check.out.toStdString(), testing::HasSubstr("mmctl roles system-admin"));
    EXPECT_FALSE(check.out.contains("system_read_only_admin"));
}

TEST(SingleServer, KnownOnlyByItsPublicAddressItKeepsItsProxyUpAndCrashesAsOneProblem)
{
    VirtualDemo demo({}, {.product = u"mattermost-free"_s});
    ClusterFile file = ClusterFile::load(demo.file()).value();
    file.nodes.front().url = file.publicUrl;
    ASSERT_TRUE(file.save(demo.file()).ok());
    VirtualCommand guide(
        demo, demo.http,
        {u"guide"_s, demo.file(), u"upgrade-with-downtime"_s, u"--to"_s, u"11.7.13"_s, u"--trust"_s, u"--details"_s});
    EXPECT_EQ(guide.status(), 1);
    EXPECT_TRUE(guide.out.contains("systemctl stop mattermost") && !guide.out.contains("stop nginx"))
        << guide.out.toStdString();
    ASSERT_TRUE(demo.cluster.inject(u"node-crash"_s).ok());
    VirtualCommand check(demo, {u"check"_s, u"--json"_s});
    EXPECT_EQ(check.status(), 2);
    EXPECT_EQ(check.json().value(u"problems").toArray().size(), 1) << check.out.toStdString();
}

TEST(SingleServer, AFaultShowsInItsPrivateAccessLog)
{
    DemoCluster demo({.product = u"mattermost-free"_s});
    ASSERT_TRUE(demo.inject(u"database-posts-locked"_s).ok() && demo.start().ok());
    QFile log(ClusterFile::parse(demo.clusterFile(), {}).value().extras->accessLog.file);
    ASSERT_TRUE(log.open(QFile::ReadOnly));
    EXPECT_FALSE(log.permissions().testAnyFlags(QFile::ReadGroup | QFile::ReadOther));
    const QByteArray lines = log.readAll();
    const qsizetype worked = lines.lastIndexOf("/posts HTTP/1.1\" 201");
    EXPECT_GT(worked, 0);
    EXPECT_GT(lines.indexOf("/posts HTTP/1.1\" 500"), worked);
}

} // namespace
} // namespace rollcall::test
