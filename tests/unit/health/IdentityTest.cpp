// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Who is who where the cluster lists inner addresses: containers, address translation, port forwards.
#include "Bench.h"

namespace rollcall {
namespace {

using namespace Qt::StringLiterals;
using test::Bench;
using test::bytes;
using test::lines;

/// Nodes reached through port forwards, which list each other at addresses and names that nobody else knows.
class InnerAddresses : public testing::Test
{
protected:
    explicit InnerAddresses(int nodes = 3, bool confirmViews = false) : bench(nodes)
    {
        bench.options.confirmViews = confirmViews;
        for (int i = 1; i <= nodes; ++i)
            bench.file.nodes[static_cast<std::size_t>(i) - 1].url = QUrl(u"http://127.0.0.1:%1"_s.arg(18064 + i));
        bench.pingAll();
    }

    Member member(int node, const QString &hash = u"h0"_s) const
    {
        Member result = bench.member(node, hash);
        result.hostname = u"c0ffee%1"_s.arg(node);
        result.address = u"172.18.0.%1"_s.arg(node + 1);
        return result;
    }
    void list(int viewer, std::initializer_list<int> listed)
    {
        std::vector<Member> members;
        for (const int node : listed)
            members.push_back(member(node));
        bench.list(viewer, std::move(members));
    }
    void listAll()
    {
        for (const int viewer : {1, 2, 3})
            list(viewer, {2, 3, 1});
    }
    void sayHello(int node) { bench.answer(node, u"websocket.hello"_s, {HostnameFact{u"c0ffee%1"_s.arg(node)}}); }
    std::vector<TargetId> sees(int node)
    {
        return bench.state()->target(bench.id(node)).sees.value_or(std::vector<TargetId>());
    }

    Bench bench;
};

class ConfirmedInnerAddresses : public InnerAddresses
{
protected:
    ConfirmedInnerAddresses() : InnerAddresses(3, true) {}
};

TEST_F(InnerAddresses, AHealthyClusterIsHealthy)
{
    listAll();
    EXPECT_EQ(bench.findings(), lines("info cluster.anonymous"));
    EXPECT_EQ(bench.evaluation.state, State::Ok);
    EXPECT_EQ(sees(1).size(), 3U) << "who is which is open, that all are there is not";
    EXPECT_EQ(bench.state()->target(bench.id(1)).configHash, std::nullopt);
}

TEST_F(InnerAddresses, HostNamesTellWhoIsWho)
{
    listAll();
    bench.evaluate();
    EXPECT_TRUE(bench.evaluator().facts(bench.id(2)).isUnidentified);
    for (const int node : {1, 2})
        sayHello(node);
    EXPECT_EQ(bench.findings(), lines()) << "the third is the one that remains";
    EXPECT_FALSE(bench.evaluator().facts(bench.id(3)).isUnidentified);
    EXPECT_EQ(bench.state()->target(bench.id(3)).clusterId, u"id3"_s);
}

TEST_F(ConfirmedInnerAddresses, OneLonerIsNoSplitInThree)
{
    const auto listIslands = [this] {
        list(1, {1, 2});
        list(2, {1, 2});
        list(3, {3});
    };
    listIslands();
    bench.evaluate();
    bench.at(16);
    listIslands();
    EXPECT_EQ(bench.findings(),
              lines("critical cluster.alone app3", "critical cluster.split app1,app2,app3",
                    "critical node.missing_from_cluster app1", "critical node.missing_from_cluster app2",
                    "critical node.missing_from_cluster app3", "info cluster.anonymous"));
    EXPECT_EQ(bytes(QJsonObject{{u"i"_s, bench.evidence(Code::ClusterSplit)["islands"_L1]}}),
              R"({"i":[["app1","app2"],["app3"]]})");
}

TEST_F(InnerAddresses, ALonerThatListsNobodyIsNamed)
{
    list(1, {1, 2});
    list(2, {1, 2});
    list(3, {});
    EXPECT_EQ(bench.findings(), lines("critical cluster.alone app3", "critical node.missing_from_cluster app3",
                                      "info cluster.anonymous"));
}

TEST_F(InnerAddresses, ADifferentConfigurationIsSeen)
{
    for (const int viewer : {1, 2, 3})
        bench.list(viewer, {member(1), member(2, u"h1"_s), member(3)});
    EXPECT_EQ(bench.findings(), lines("warning config.mismatch", "info cluster.anonymous"));
    EXPECT_TRUE(Wording()
                    .message(bench.file, *bench.find(Code::ConfigMismatch))
                    .startsWith(u"The configuration hash differs on c0ffee2, "));
    for (const int node : {1, 2, 3})
        sayHello(node);
    EXPECT_EQ(bench.findings(), lines("warning config.mismatch app2"));
}

TEST_F(InnerAddresses, AnotherVersionGivesANodeAway)
{
    bench.ping(2, u"10.12.0"_s);
    Member upgraded = member(2);
    upgraded.version = u"10.12.0"_s;
    for (const int viewer : {1, 2, 3})
        bench.list(viewer, {member(1), upgraded, member(3)});
    bench.evaluate();
    EXPECT_EQ(bench.state()->target(bench.id(2)).clusterId, u"id2"_s);
    EXPECT_EQ(bench.state()->target(bench.id(1)).clusterId, std::nullopt);
}

TEST_F(InnerAddresses, AMemberMoreThanNodesIsNotNamed)
{
    for (const int viewer : {1, 2, 3})
        list(viewer, {1, 2, 3, 4});
    EXPECT_EQ(bench.findings(), lines("info cluster.anonymous")) << "it may be any of them";
    for (const int node : {1, 2, 3})
        sayHello(node);
    EXPECT_EQ(bench.findings(), lines("warning node.unexpected"));
    EXPECT_EQ(bench.evidence(Code::NodeUnexpected)["member"_L1]["hostname"_L1], u"c0ffee4"_s);
}

TEST_F(InnerAddresses, EmptyFieldsAreStillSaid)
{
    Member blank = member(2, QString());
    for (const int viewer : {1, 2, 3})
        bench.list(viewer, {member(1), blank, member(3)});
    EXPECT_EQ(bench.findings(), lines("warning node.unasked", "info cluster.anonymous"));
}

TEST_F(InnerAddresses, GossipAloneIsReadTheSameWay)
{
    const auto hold = [this](int viewer, std::initializer_list<int> alive) {
        GossipFact fact;
        for (const int node : alive) {
            gossip::Member one;
            one.name = u"id%1"_s.arg(node);
            one.address = u"172.18.0.%1"_s.arg(node + 1);
            one.port = 8074;
            one.state = gossip::MemberState::Alive;
            fact.members.push_back(one);
        }
        bench.answer(viewer, u"gossip"_s, {fact});
    };
    for (const int viewer : {1, 2, 3})
        hold(viewer, {1, 2, 3});
    EXPECT_EQ(bench.findings(), lines("info cluster.anonymous"));
    hold(1, {1, 2});
    hold(2, {1, 2});
    hold(3, {3});
    bench.evaluate();
    EXPECT_NE(bench.find(Code::ClusterAlone), nullptr);
    EXPECT_EQ(bench.find(Code::ClusterAlone)->targets, std::vector{bench.id(3)});
}

TEST(Identity, OneNodeBehindAPortForwardIsTheOneThatRemains)
{
    for (const bool hasOwnList : {true, false}) {
        Bench bench(3);
        bench.options.confirmViews = false;
        bench.file.nodes[2].url = QUrl(u"http://localhost:18065"_s);
        bench.file.nodes[2].name = u"remote"_s;
        bench.pingAll();
        for (const int viewer : {1, 2})
            bench.listNodes(viewer, {1, 2, 3});
        if (hasOwnList)
            bench.listNodes(3, {1, 2, 3});
        EXPECT_EQ(bench.findings(), lines()) << hasOwnList;
        EXPECT_EQ(bench.state()->target(bench.id(3)).clusterId, u"id3"_s);
    }
}

TEST(Identity, AnOldServerIsNotTakenForAMissingNode)
{
    // The cluster lists real addresses, so the member at another one is not app3.
    Bench bench(3);
    bench.options.confirmViews = false;
    bench.pingAll();
    for (const int viewer : {1, 2})
        bench.listNodes(viewer, {1, 2, 9});
    EXPECT_EQ(bench.findings(), lines("critical node.missing_from_cluster app3", "warning node.unexpected"));
    bench.listNodes(3, {3});
    bench.evaluate();
    EXPECT_NE(bench.find(Code::NodeUnexpected), nullptr);
}

TEST(Identity, ManyThatNobodyCanTellStayOpen)
{
    constexpr int Many = 80;
    Bench bench(Many);
    bench.options.confirmViews = false;
    std::vector<Member> members;
    for (int i = 1; i <= Many; ++i) {
        bench.file.nodes[static_cast<std::size_t>(i) - 1].url = QUrl(u"http://127.0.0.1:%1"_s.arg(18064 + i));
        Member member = bench.member(i);
        member.hostname = u"inner-%1"_s.arg(i);
        member.address = u"172.18.0.%1"_s.arg(i);
        members.push_back(member);
    }
    bench.pingAll();
    for (int i = 1; i <= Many; ++i)
        bench.list(i, members);
    EXPECT_EQ(bench.findings(), lines("info cluster.anonymous"));
}

} // namespace
} // namespace rollcall
