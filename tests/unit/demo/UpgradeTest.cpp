// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Nodes of the built-in cluster drained, stopped, upgraded and reconfigured, as a watcher sees it over the network.
#include "GossipClient.h"
#include "MattermostFixture.h"

#include <gmock/gmock.h>

using namespace rollcall;
using namespace rollcall::test;
using namespace std::chrono_literals;
using Task = DemoCluster::NodeTask;
using Process = DemoCluster::NodeState::Process;

namespace {

struct UpgradeTest : MattermostFixture
{
    void perform(Task task, const QString &node)
    {
        const Result<void> done = cluster->perform(task, node);
        ASSERT_TRUE(done.ok()) << done.error().message.toStdString();
    }
    void upgrade(const QString &node, const QString &to)
    {
        const Result<void> done = cluster->upgrade(node, to);
        ASSERT_TRUE(done.ok()) << done.error().message.toStdString();
    }
    /// Stopped, replaced, started, and awaited.
    void replace(const QString &node, const QString &to)
    {
        perform(Task::Stop, node);
        upgrade(node, to);
        perform(Task::Start, node);
        clock.advance(11s);
    }
    void set(const QString &key, const QString &value, const QString &node = {})
    {
        const Result<void> done = cluster->changeSetting(key, value, node);
        ASSERT_TRUE(done.ok()) << done.error().message.toStdString();
    }
    Process process(int number) const { return cluster->nodeStates().at(static_cast<std::size_t>(number - 1)).process; }
    bool refuses(int number) const { return !Client(url(number)).isConnected(); }
    QByteArray runs(int number) const
    {
        const QByteArray id = ping(number).header("X-Version-Id");
        return id.split('.').mid(0, 3).join('.');
    }
    /// The nodes that the proxy sends six connections to.
    std::set<int> reached() const
    {
        std::set<int> numbers;
        for (int i = 0; i < 6; ++i) {
            const QByteArray upstream = Client(proxyUrl()).get("/api/v4/system/ping").header("X-Upstream");
            for (int number = 1; number <= 3; ++number) {
                const QByteArray place = url(number).host().toLatin1() + ':' + QByteArray::number(url(number).port());
                if (upstream.endsWith(place)) // those before it were tried in vain
                    numbers.insert(number);
            }
        }
        return numbers;
    }
    QString hash(int number) const
    {
        return row(number, u"mm-node-"_s + QString::number(number))["config_hash"_L1].toString();
    }
    QJsonValue setting(int number, QLatin1StringView section, QLatin1StringView key) const
    {
        return json(ask(number, "/api/v4/config", bearer()).body)[section][key];
    }
    qsizetype migrations(int number) const
    {
        return json(ask(number, "/api/v4/system/schema/version", bearer()).body).toArray().size();
    }
};

} // namespace

TEST_F(UpgradeTest, ADrainedNodeGetsNoNewConnectionsAndKeepsItsWebSockets)
{
    make();
    Client socket(proxyUrl());
    const QByteArray upgrade = "GET /api/v4/websocket HTTP/1.1\r\nHost: demo\r\nUpgrade: websocket\r\n"
                               "Connection: Upgrade\r\nSec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n";
    socket.socket.write(upgrade + bearer() + "\r\n");
    ASSERT_TRUE(waitFor([&] { return socket.bytes.contains("server_hostname"); }));
    const qsizetype at = socket.bytes.indexOf("mm-node-") + 8;
    const int number = socket.bytes.mid(at, 1).toInt();
    const QString node = u"node"_s + QString::number(number);

    perform(Task::Drain, node);
    std::set<int> others{1, 2, 3};
    others.erase(number);
    EXPECT_EQ(reached(), others);
    EXPECT_EQ(ping(number).statusLine(), "HTTP/1.1 200 OK");
    const double before = sample(number, "mattermost_http_requests_total");
    const double sockets = sample(number, "mattermost_http_websockets_total");
    EXPECT_GT(sockets, 20);
    clock.advance(60s);
    EXPECT_EQ(sample(number, "mattermost_http_requests_total"), before); // nobody asked but this test, its metrics
    EXPECT_EQ(sample(number, "mattermost_http_websockets_total"), sockets);
    EXPECT_TRUE(socket.isConnected());

    perform(Task::Stop, node);
    EXPECT_TRUE(waitFor([&] { return !socket.isConnected(); }));
    perform(Task::Start, node);
    clock.advance(3s);
    EXPECT_EQ(reached(), others);
    EXPECT_EQ(sample(number, "mattermost_http_websockets_total"), 0);
    perform(Task::Undrain, node);
    EXPECT_EQ(reached().size(), 3U);
    clock.advance(60s);
    EXPECT_GT(sample(number, "mattermost_http_websockets_total"), 20);
    EXPECT_GT(sample(number, "mattermost_http_requests_total"), 500);
}

TEST_F(UpgradeTest, AStoppedNodeRefusesOnAllPortsAndLeavesAtOnce)
{
    make();
    const QString id = row(1, u"mm-node-3"_s)["id"_L1].toString();
    perform(Task::Stop, u"node3"_s);
    EXPECT_TRUE(refuses(3));
    EXPECT_FALSE(Client(metricsUrl(3)).isConnected());
    EXPECT_FALSE(GossipClient(url(3).host(), quint16(node(3)["gossip"_L1]["port"_L1].toInt())).isConnected());
    EXPECT_EQ(sees(1), (QStringList{u"mm-node-1"_s, u"mm-node-2"_s}));
    perform(Task::Stop, u"node3"_s); // as systemctl has it
    EXPECT_EQ(process(3), Process::Stopped);

    perform(Task::Start, u"node3"_s);
    EXPECT_EQ(process(3), Process::Starting);
    EXPECT_TRUE(refuses(3));
    clock.advance(3s);
    EXPECT_EQ(process(3), Process::Running);
    EXPECT_EQ(sees(1), All);
    EXPECT_NE(row(1, u"mm-node-3"_s)["id"_L1].toString(), id);
    EXPECT_NEAR(sample(3, "mattermost_system_server_start_time"), double(clock.utc().toSecsSinceEpoch()), 1);
}

TEST_F(UpgradeTest, PeersHoldAStoppedNodeForLeftAndForgetIt)
{
    cluster = std::make_unique<DemoCluster>(DemoCluster::Options{.nodes = 3, .gossip = u"plain"_s, .clock = &clock});
    ASSERT_TRUE(cluster->start().ok());
    file = json(cluster->clusterFile()).toObject();
    const auto states = [this] {
        GossipClient client(url(1).host(), quint16(node(1)["gossip"_L1]["port"_L1].toInt()));
        client.send(membersRequest());
        std::multiset<int> all;
        for (const auto &[name, member] : gossipRows(client.untilClosed()))
            all.insert(member.state);
        return all;
    };
    perform(Task::Stop, u"node2"_s);
    EXPECT_EQ(states(), (std::multiset<int>{0, 0, 3}));
    clock.advance(31s);
    EXPECT_EQ(states(), (std::multiset<int>{0, 0}));
}

TEST_F(UpgradeTest, AFaultThatWaitsForTheNewVersionIsListedAndMended)
{
    make();
    for (const QString &fault : {u"new-version-breaks-uploads"_s, u"new-version-slows-posts"_s, u"new-version-leaks"_s})
        ASSERT_TRUE(cluster->inject(fault));
    EXPECT_EQ(cluster->activeFaults().size(), 9);
    ASSERT_TRUE(cluster->mend());
    replace(u"node1"_s, u"11.7.9"_s);
    EXPECT_EQ(runs(1), "11.7.9");
    EXPECT_EQ(cluster->activeFaults(), QStringList());
}

TEST_F(UpgradeTest, InstallingReplacesAnotherVersionInEveryProduct)
{
    for (const QString &product : {u"mattermost"_s, u"gitlab"_s}) {
        DemoCluster other({.product = product, .clock = &clock});
        ASSERT_TRUE(other.start());
        const DemoCluster::NodeState usual = other.nodeStates().at(1);
        ASSERT_TRUE(other.inject(u"version-mismatch"_s, usual.name));
        ASSERT_TRUE(other.perform(Task::Stop, usual.name));
        ASSERT_TRUE(other.upgrade(usual.name, usual.installed));
        ASSERT_TRUE(other.perform(Task::Start, usual.name));
        clock.advance(1min);
        EXPECT_EQ(other.nodeStates().at(1), usual);
        EXPECT_EQ(other.activeFaults(), QStringList());
    }
}

TEST_F(UpgradeTest, ARollingUpgradeGoesNodeByNode)
{
    make();
    const Result<void> refused = cluster->upgrade(u"node1"_s, u"11.7.9"_s);
    ASSERT_FALSE(refused.ok());
    EXPECT_EQ(refused.error().code, u"demo.node_running"_s);
    EXPECT_EQ(migrations(2), 140);

    perform(Task::Stop, u"node1"_s);
    upgrade(u"node1"_s, u"11.7.9"_s);
    perform(Task::Start, u"node1"_s);
    clock.advance(4s);
    EXPECT_EQ(process(1), Process::Migrating);
    EXPECT_TRUE(refuses(1));
    EXPECT_EQ(migrations(2), 140);
    clock.advance(7s);
    EXPECT_EQ(runs(1), "11.7.9");
    // The others are told, and run on.
    EXPECT_EQ(migrations(1), 169);
    EXPECT_EQ(migrations(2), 169);
    EXPECT_EQ(runs(2), "10.11.15");
    const QJsonObject changed = row(2, u"mm-node-1"_s);
    const QJsonObject other = row(1, u"mm-node-2"_s);
    EXPECT_EQ(changed["version"_L1], u"11.7.9"_s);
    EXPECT_EQ(changed["schema_version"_L1], u"195"_s);
    EXPECT_EQ(other["version"_L1], u"10.11.15"_s);
    EXPECT_EQ(other["schema_version"_L1], u"141"_s);
    EXPECT_NE(changed["config_hash"_L1], other["config_hash"_L1]);

    for (const QString &node : {u"node2"_s, u"node3"_s}) {
        perform(Task::Stop, node);
        upgrade(node, u"11.7.9"_s);
        perform(Task::Start, node);
        clock.advance(3s); // nothing is left to migrate
        EXPECT_EQ(runs(node.last(1).toInt()), "11.7.9");
    }
    EXPECT_EQ(hash(1), hash(2));
    EXPECT_EQ(hash(1), hash(3));
    EXPECT_EQ(ping(1).header("X-Version-Id"), ping(3).header("X-Version-Id"));
    // The way back: an old program starts on the new schema.
    replace(u"node3"_s, u"10.11.15"_s);
    EXPECT_EQ(runs(3), "10.11.15");
    EXPECT_EQ(migrations(3), 169);
}

TEST_F(UpgradeTest, OtherNewNodesWaitForTheOneThatMigrates)
{
    make();
    for (const QString &node : {u"node1"_s, u"node2"_s}) {
        perform(Task::Stop, node);
        upgrade(node, u"11.7.9"_s);
        perform(Task::Start, node);
    }
    clock.advance(10s);
    EXPECT_EQ(process(1), Process::Migrating);
    EXPECT_EQ(process(2), Process::Starting);
    // Killed meanwhile it leaves the lock to the next, which begins anew.
    ASSERT_TRUE(cluster->inject(u"node-crash"_s, u"node1"_s).ok());
    clock.advance(2s);
    EXPECT_EQ(process(2), Process::Migrating);
    clock.advance(8s);
    EXPECT_EQ(runs(2), "11.7.9");
}

TEST_F(UpgradeTest, WhatIsNoVersionOrNoNodeIsRefused)
{
    make();
    perform(Task::Stop, u"node1"_s);
    for (const QString &wrong : {u"12.0.0"_s, u"11.7"_s, u"latest"_s, u"5.36.1"_s})
        EXPECT_EQ(cluster->upgrade(u"node1"_s, wrong).error().code, u"demo.unknown_release"_s) << wrong.toStdString();
    EXPECT_EQ(cluster->perform(Task::Stop, u"node9"_s).error().code, u"demo.unknown_node"_s);
    EXPECT_EQ(cluster->perform(Task::Stop, u""_s).error().code, u"demo.unknown_node"_s);
    EXPECT_EQ(cluster->perform(Task::Reload, u"node1"_s).error().code, u"demo.node_down"_s);
    DemoCluster gitlab(DemoCluster::Options{.product = u"gitlab"_s, .clock = &clock});
    EXPECT_EQ(gitlab.upgrade(u"gl1"_s, u"18.2.8"_s).error().code, u"demo.node_running"_s);
    EXPECT_EQ(gitlab.upgrade(u"gl1"_s, u"latest"_s).error().code, u"demo.unknown_release"_s);
    EXPECT_FALSE(gitlab.changeSetting(u"ServiceSettings.SiteURL"_s, u"x"_s).ok());
}

TEST_F(UpgradeTest, AChangedFileCountsFromTheReloadOn)
{
    make();
    const QString before = hash(1);
    const QByteArray shown = ping(1).header("X-Version-Id");
    set(u"SqlSettings.MaxOpenConns"_s, u"77"_s, u"node2"_s);
    EXPECT_EQ(hash(2), before);
    EXPECT_TRUE(cluster->nodeStates().at(1).hasPendingFile);
    const RawAnswer reload = Client(url(2)).ask("POST", "/api/v4/config/reload", bearer());
    EXPECT_EQ(reload.body, R"({"status":"OK"})");
    EXPECT_EQ(hash(2), before) << "it is that of the start";
    EXPECT_EQ(hash(1), before);
    EXPECT_EQ(setting(2, "SqlSettings"_L1, "MaxOpenConns"_L1).toInt(), 77);
    EXPECT_EQ(ping(2).header("X-Version-Id"), shown); // clients are not told of it
    EXPECT_EQ(Client(url(2)).ask("POST", "/api/v4/config/reload").statusLine(), "HTTP/1.1 401 Unauthorized");

    // Copied to all, and read by a restart or a reload.
    set(u"SqlSettings.MaxOpenConns"_s, u"77"_s);
    perform(Task::Reload, u"node1"_s);
    perform(Task::Stop, u"node3"_s);
    perform(Task::Start, u"node3"_s);
    clock.advance(3s);
    EXPECT_EQ(hash(1), hash(2));
    EXPECT_NE(hash(3), before);
    for (const int node : {1, 3})
        EXPECT_EQ(setting(node, "SqlSettings"_L1, "MaxOpenConns"_L1).toInt(), 77);

    set(u"TeamSettings.SiteName"_s, u"Our chat"_s, u"node1"_s);
    perform(Task::Reload, u"node1"_s);
    EXPECT_NE(ping(1).header("X-Version-Id"), shown);
    EXPECT_EQ(json(ask(1, "/api/v4/config/client?format=old").body)["SiteName"_L1], u"Our chat"_s);
}

TEST_F(UpgradeTest, SecretsShowInTheHashAloneAndNonsenseIsRefused)
{
    make();
    const QString before = hash(1);
    set(u"EmailSettings.SMTPPassword"_s, u"one two"_s, u"node1"_s);
    perform(Task::Stop, u"node1"_s);
    perform(Task::Start, u"node1"_s);
    clock.advance(3s);
    EXPECT_NE(hash(1), before);
    EXPECT_EQ(setting(1, "EmailSettings"_L1, "SMTPPassword"_L1).toString(), QString(32, u'*'));
    for (const QString &key : {u"Nope"_s, u"SqlSettings"_s, u"SqlSettings.Nope"_s, u"."_s, u""_s})
        EXPECT_EQ(cluster->changeSetting(key, u"1"_s).error().code, u"demo.unknown_setting"_s) << key.toStdString();
    EXPECT_EQ(cluster->changeSetting(u"SqlSettings.MaxOpenConns"_s, u"many"_s).error().code, u"demo.bad_value"_s);
    EXPECT_EQ(cluster->changeSetting(u"ClusterSettings.Enable"_s, u"1"_s).error().code, u"demo.bad_value"_s);
    EXPECT_EQ(hash(2), before);
}

TEST_F(UpgradeTest, AThresholdThatIsSetIsKept)
{
    make();
    set(u"ServiceSettings.GoroutineHealthThreshold"_s, u"100"_s, u"node1"_s);
    EXPECT_EQ(ping(1).statusLine(), "HTTP/1.1 200 OK");
    perform(Task::Reload, u"node1"_s);
    EXPECT_EQ(ping(1).statusLine(), "HTTP/1.1 500 Internal Server Error");
}

TEST_F(UpgradeTest, TheRecordedServersWatchTheirFile)
{
    version = u"5.35.4"_s;
    make();
    const QString before = hash(1);
    set(u"SqlSettings.MaxOpenConns"_s, u"77"_s, u"node1"_s);
    EXPECT_NE(hash(1), before);
    replace(u"node2"_s, u"5.36.1"_s);
    EXPECT_EQ(hash(2), u"c4b2a0242472f3abb8645b904f87d115"_s); // as recorded
}

TEST_F(UpgradeTest, ANodeThatDoesNotStartIsMendedOrReplaced)
{
    make();
    ASSERT_TRUE(cluster->inject(u"start-fails"_s, u"node1"_s).ok());
    EXPECT_FALSE(refuses(1)); // until then nothing is wrong
    replace(u"node1"_s, u"11.7.9"_s);
    EXPECT_EQ(process(1), Process::Failing);
    EXPECT_TRUE(refuses(1));
    EXPECT_FALSE(cluster->upgrade(u"node1"_s, u"10.11.15"_s).ok()); // its service tries again and again
    ASSERT_TRUE(cluster->mend(u"start-fails"_s).ok());
    clock.advance(11s);
    EXPECT_EQ(runs(1), "11.7.9");
}

TEST_F(UpgradeTest, ABackportedMigrationKeepsTheNewVersionFromStarting)
{
    version = u"10.11.17"_s;
    make();
    replace(u"node1"_s, u"11.7.2"_s);
    EXPECT_EQ(process(1), Process::Failing);
    EXPECT_EQ(runs(2), "10.11.17");
    replace(u"node1"_s, u"11.7.9"_s);
    EXPECT_EQ(runs(1), "11.7.9");
}

TEST_F(UpgradeTest, TheOldVersionCanStay)
{
    make();
    ASSERT_TRUE(cluster->inject(u"old-version-stays"_s, u"node1"_s).ok());
    replace(u"node1"_s, u"11.7.9"_s);
    EXPECT_EQ(runs(1), "10.11.15");
    EXPECT_EQ(migrations(1), 140);
    EXPECT_EQ(cluster->nodeStates().front().running, u"10.11.15"_s);
    ASSERT_TRUE(cluster->mend(u"old-version-stays"_s).ok());
    perform(Task::Stop, u"node1"_s);
    perform(Task::Start, u"node1"_s);
    clock.advance(11s);
    EXPECT_EQ(runs(1), "11.7.9");
}

TEST_F(UpgradeTest, AConfigurationThatIsNotCopiedShowsAfterTheStart)
{
    make();
    set(u"SqlSettings.QueryTimeout"_s, u"60"_s);
    ASSERT_TRUE(cluster->inject(u"config-not-copied"_s, u"node2"_s).ok());
    for (const QString &node : {u"node1"_s, u"node2"_s, u"node3"_s})
        replace(node, u"11.7.9"_s);
    EXPECT_EQ(hash(1), hash(3));
    EXPECT_NE(hash(2), hash(1));
    EXPECT_EQ(setting(1, "SqlSettings"_L1, "QueryTimeout"_L1).toInt(), 60);
    EXPECT_EQ(setting(2, "SqlSettings"_L1, "QueryTimeout"_L1).toInt(), 30);
    ASSERT_TRUE(cluster->mend().ok());
    EXPECT_EQ(hash(2), hash(1));
}

TEST_F(UpgradeTest, MigrationsCanTakeLong)
{
    make(3, {u"migrations-slow:node1"_s});
    replace(u"node1"_s, u"11.7.9"_s);
    clock.advance(100s);
    EXPECT_EQ(process(1), Process::Migrating);
    EXPECT_TRUE(refuses(1));
    clock.advance(12s);
    EXPECT_EQ(runs(1), "11.7.9");
}

TEST_F(UpgradeTest, AProxyThatWasNotReloadedGoesOn)
{
    make(3, {u"drain-ignored:node3"_s});
    perform(Task::Drain, u"node3"_s);
    perform(Task::Drain, u"node1"_s);
    EXPECT_EQ(reached(), (std::set<int>{2, 3}));
    ASSERT_TRUE(cluster->mend(u"drain-ignored"_s).ok());
    EXPECT_EQ(reached(), std::set<int>{2});
}

TEST_F(UpgradeTest, ACutOffNodeStaysListedAndListsNobody)
{
    make(3, {u"gossip-alone:node2"_s});
    EXPECT_EQ(sees(1), All);
    EXPECT_EQ(sees(2), QStringList());
}

TEST_F(UpgradeTest, AStoppedNodeStaysStoppedWhateverIsMended)
{
    make(3, {u"node-crash:node1"_s, u"node-hang:node2"_s});
    perform(Task::Stop, u"node1"_s);
    perform(Task::Stop, u"node2"_s);
    EXPECT_EQ(sees(3), (QStringList{u"mm-node-2"_s, u"mm-node-3"_s})); // killed, it said no goodbye
    clock.advance(6s);
    EXPECT_EQ(sees(3), QStringList()) << "alone, it does not even list itself";
    ASSERT_TRUE(cluster->mend().ok());
    clock.advance(10s);
    EXPECT_TRUE(refuses(1));
    EXPECT_TRUE(refuses(2));
    perform(Task::Start, u"node1"_s);
    perform(Task::Start, u"node2"_s);
    clock.advance(3s);
    EXPECT_EQ(sees(3), All);
}

TEST_F(UpgradeTest, SaysWhenANodeChangesByItself)
{
    make();
    int changes = 0;
    QObject::connect(cluster.get(), &DemoCluster::nodesChanged, cluster.get(), [&changes] { ++changes; });
    perform(Task::Stop, u"node1"_s);
    perform(Task::Start, u"node1"_s);
    const int before = changes;
    EXPECT_GT(before, 1);
    clock.advance(3s);
    EXPECT_EQ(changes, before + 1);
}
