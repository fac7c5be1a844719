// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/DemoCommand.h"

#include "cluster/ClusterFile.h"
#include "support/PrintTo.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

using namespace rollcall;
using namespace Qt::StringLiterals;

TEST(DemoCommand, ObeysLinesOfInput)
{
    Output nowhere(-1);
    DemoCommand command({}, {}, {nowhere, nowhere});
    EXPECT_EQ(command.obey(u""_s), u""_s);
    EXPECT_EQ(command.obey(u"status"_s), u"no faults"_s);
    EXPECT_EQ(command.obey(u"fault slow:node2"_s), u"faults: slow:node2"_s);
    EXPECT_EQ(command.obey(u"  fault  proxy-502 "_s), u"faults: slow:node2, proxy-502:proxy"_s);
    EXPECT_EQ(command.obey(u"mend slow:node2"_s), u"faults: proxy-502:proxy"_s);
    EXPECT_EQ(command.obey(u"mend"_s), u"no faults"_s);
    EXPECT_THAT(command.obey(u"faults"_s).toStdString(), testing::HasSubstr("gossip-split"));
}

TEST(DemoCommand, StartsOnASupportedVersionUnlessAnotherIsNamed)
{
    Output nowhere(-1);
    const auto nodesOf = [&nowhere](const QString &release) {
        Invocation invocation;
        invocation.release = release;
        return DemoCommand(invocation, {}, {nowhere, nowhere}).obey(u"nodes"_s).toStdString();
    };
    EXPECT_THAT(nodesOf({}), testing::HasSubstr("11.7.8"));
    EXPECT_THAT(nodesOf(u"10.11.15"_s), testing::HasSubstr("10.11.15"));
}

TEST(DemoCommand, AnswersWrongInput)
{
    Output nowhere(-1);
    DemoCommand command({}, {}, {nowhere, nowhere});
    for (const QString &line :
         {u"fault"_s, u"fault nope"_s, u"fault slow:node9"_s, u"mend nope"_s, u"fly"_s, u"fault a b"_s})
        EXPECT_TRUE(command.obey(line).startsWith(u"error: "_s)) << line.toStdString();
}

TEST(DemoCommand, EveryProductsFileIsAccepted)
{
    for (const QString &product : DemoCluster::products()) {
        DemoCluster cluster(DemoCluster::Options{.product = product});
        ASSERT_TRUE(cluster.start().ok());
        const Result<ClusterFile> file = ClusterFile::parse(cluster.clusterFile(), product);
        ASSERT_TRUE(file.ok()) << file.error().message.toStdString();
        EXPECT_EQ(file.value().nodes.size(), static_cast<std::size_t>(cluster.nodeNames().size()));
        EXPECT_EQ(file.value().product, DemoCluster::hasMattermost(product) ? u"mattermost"_s
                                        : product == u"gitlab-roles"        ? u"gitlab"_s
                                                                            : product);
        EXPECT_EQ(file.value().environment, ClusterFile::Environment::Test);
    }
}

TEST(DemoCommand, GossipIsInTheFileAsItIsSpoken)
{
    for (const QString &mode : DemoCluster::gossipModes()) {
        DemoCluster cluster(DemoCluster::Options{.gossip = mode});
        ASSERT_TRUE(cluster.start().ok());
        const Result<ClusterFile> file = ClusterFile::parse(cluster.clusterFile(), mode);
        ASSERT_TRUE(file.ok()) << file.error().message.toStdString();
        for (const Node &node : file.value().nodes) {
            EXPECT_EQ(node.gossip.has_value(), mode != u"off") << mode.toStdString();
            EXPECT_EQ(node.gossip && node.gossip->key, mode == u"encrypted") << mode.toStdString();
        }
    }
}

TEST(DemoCommand, ServesTheProductThatIsAskedFor)
{
    Output nowhere(-1);
    Invocation invocation;
    invocation.product = u"wso2-mi"_s;
    DemoCommand command(invocation, {}, {nowhere, nowhere});
    EXPECT_EQ(command.obey(u"fault faulty-capp"_s), u"faults: faulty-capp:mi2"_s);
    EXPECT_EQ(command.obey(u"fault gossip-split"_s).left(34), u"error: no fault of this name; ther"_s);
    EXPECT_THAT(command.obey(u"faults"_s).toStdString(), testing::HasSubstr("capp-missing"));
}

TEST(DemoCommand, AdministersNodes)
{
    Output nowhere(-1);
    DemoCommand command({}, {}, {nowhere, nowhere});
    EXPECT_EQ(command.obey(u"stop node2"_s), u"no faults\nnode2: stopped, 11.7.8 is installed"_s);
    EXPECT_EQ(command.obey(u"upgrade node2 11.7.9"_s), u"no faults\nnode2: stopped, 11.7.9 is installed"_s);
    EXPECT_EQ(command.obey(u"start node2"_s), u"no faults\nnode2: starting, 11.7.9 is installed"_s);
    EXPECT_THAT(command.obey(u"nodes"_s).toStdString(), testing::HasSubstr("node3: "));
    EXPECT_TRUE(command.obey(u"drain node1"_s).contains(u"drained"_s));
    EXPECT_FALSE(command.obey(u"undrain node1"_s).contains(u"drained"_s));
    for (const QString &line :
         {u"stop"_s, u"stop node9"_s, u"stop node1 node2"_s, u"upgrade node1 11.7.9"_s, u"upgrade node1"_s, u"set"_s,
          u"set node1"_s, u"set node1 SqlSettings.QueryTimeout"_s, u"set Nope.Nope 1"_s, u"reload node2"_s})
        EXPECT_TRUE(command.obey(line).startsWith(u"error: "_s)) << line.toStdString();
}

TEST(DemoCommand, TheProxyCanBeStoppedAndComesBackAtItsPlace)
{
    DemoCluster cluster(DemoCluster::Options{});
    ASSERT_TRUE(cluster.start().ok());
    DemoConsole console(cluster);
    const QByteArray file = cluster.clusterFile();
    EXPECT_TRUE(console.obey(u"stop proxy"_s).text.endsWith(u"proxy: stopped"_s));
    EXPECT_TRUE(console.obey(u"stop proxy"_s).isOk);
    EXPECT_EQ(console.obey(u"start proxy"_s).text, u"no faults"_s);
    EXPECT_EQ(cluster.clusterFile(), file);
}

TEST(DemoCommand, ASettingOfAnyTypeGetsAnotherValue)
{
    DemoCluster cluster(DemoCluster::Options{});
    ASSERT_TRUE(cluster.start().ok());
    DemoConsole console(cluster);
    for (const QString &key :
         {u"TeamSettings.SiteName"_s, u"TeamSettings.MaxUsersPerTeam"_s, u"RateLimitSettings.Enable"_s}) {
        EXPECT_TRUE(console.obey(u"change node1 "_s + key).text.contains(u"waits for a reload"_s)) << key.toStdString();
        EXPECT_TRUE(console.obey(u"reload node1"_s).isOk);
    }
    EXPECT_FALSE(console.obey(u"change node1 Nope.Nope"_s).isOk);
}

TEST(DemoCommand, SettingsMayHoldSpaces)
{
    DemoCluster cluster(DemoCluster::Options{});
    ASSERT_TRUE(cluster.start().ok());
    DemoConsole console(cluster);
    EXPECT_TRUE(console.obey(u"set node1 TeamSettings.SiteName Our  own chat"_s).isOk);
    EXPECT_THAT(console.obey(u"status"_s).text.toStdString(), testing::HasSubstr("node1: running 11.7.8, its changed"));
    EXPECT_EQ(console.obey(u"reload node1"_s).text, u"no faults"_s);
    EXPECT_TRUE(console.obey(u"set TeamSettings.SiteName Mattermost"_s).isOk); // as it was, on all
    EXPECT_EQ(console.obey(u"reload node1"_s).text, u"no faults"_s);
}
