// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Member lists in the form that the vendor's own tests of real clusters expect.
#include "../health/Bench.h"
#include "Cluster.h"
#include "products/mattermost/Mattermost.h"

#include <QJsonDocument>

namespace rollcall::test {
namespace {

QJsonObject memberRow(const QString &id, const QString &address, const QString &host = u"unknown-to-the-file"_s)
{
    return {{u"id"_s, id},
            {u"ipaddress"_s, address},
            {u"hostname"_s, host},
            {u"version"_s, u"10.11.2"_s},
            {u"config_hash"_s, u"h0"_s}};
}

std::vector<Member> membersIn(const QJsonArray &rows)
{
    return std::get<MembershipFact>(mattermost::readClusterStatus(QJsonDocument(rows).toJson()).facts.at(0)).members;
}

TEST(RealMembers, ThePortIsSplitOff)
{
    for (const auto &[listed, address, port] : {std::tuple{"10.0.0.1:8074", "10.0.0.1", 8074},
                                                {"[fd00::1]:8075", "fd00::1", 8075},
                                                {"fd00::1", "fd00::1", 0},
                                                {"10.0.0.1", "10.0.0.1", 0}}) {
        const Member member = membersIn({memberRow(u"a"_s, QString::fromLatin1(listed))}).at(0);
        EXPECT_EQ(member.address.toStdString(), address);
        EXPECT_EQ(member.port, port) << listed;
    }
}

TEST(RealMembers, ANodeThatNoPeerListsIsNotHealthy)
{
    Bench bench(3);
    bench.options.confirmViews = false;
    bench.pingAll();
    const std::vector<Member> two =
        membersIn({memberRow(u"a"_s, u"10.0.0.1:8074"_s), memberRow(u"b"_s, u"10.0.0.2:8074"_s)});
    bench.list(1, two);
    bench.list(2, two);
    bench.list(3, membersIn({memberRow(u"c"_s, u"10.0.0.3:8074"_s)}));
    bench.evaluate();
    EXPECT_EQ(bench.stateOf(1), State::Ok);
    EXPECT_EQ(bench.stateOf(3), State::Critical);
}

TEST(RealMembers, TwoNodesOnOneHostAreToldApartByTheirPorts)
{
    Bench bench(2);
    for (const std::size_t i : {0U, 1U}) {
        bench.file.nodes[i].url = QUrl(u"http://10.0.0.1:%1"_s.arg(8065 + i));
        bench.file.nodes[i].gossip = GossipSettings{.port = i == 0 ? 8074 : 8076};
    }
    bench.pingAll();
    for (const int node : {1, 2})
        bench.list(node, membersIn({memberRow(u"b"_s, u"10.0.0.1:8076"_s), memberRow(u"a"_s, u"10.0.0.1:8074"_s)}));
    EXPECT_EQ(bench.state()->target(bench.id(1)).clusterId, u"a"_s);
    EXPECT_EQ(bench.state()->target(bench.id(2)).clusterId, u"b"_s);
}

TEST(RealMembers, ANodesFormerRowDoesNotCount)
{
    const QJsonObject old{{u"id"_s, u"old"_s}, {u"ipaddress"_s, u"10.0.0.2:8074"_s}};
    const QJsonObject present = memberRow(u"new"_s, u"10.0.0.2:8074"_s);
    const std::vector<Member> members = membersIn({old, present, present});
    ASSERT_EQ(members.size(), 1U);
    EXPECT_EQ(members[0].id, u"new"_s);
    EXPECT_EQ(membersIn({old}).size(), 1U) << "a node that does not answer its peers";
}

TEST(RealMembers, AFreeServerNeedsNoGossipPort)
{
    Bench bench(1);
    bench.ping(1);
    bench.answer(1, u"license.client"_s, {LicenseFact()});
    bench.silentGossip(1);
    bench.evaluate();
    EXPECT_FALSE(bench.find(Code::GossipUnreachable));
}

TEST_F(WatchTest, ARefusalThatTurnsIntoAForeignPageIsNeverGreen)
{
    for (int wait = 0; wait < 60; wait += 7) {
        m_replies.clear();
        m_onState = {};
        make(makeFile()).start();
        m_clock.advance(2min);
        m_replies[hostOf(1)] = FakeHttp::failure(NetFailure::Refused);
        m_clock.advance(25s + std::chrono::seconds(wait));
        ASSERT_EQ(m_watch->state()->confirmedState(), State::Critical);
        m_replies[hostOf(1)] = FakeHttp::answer(404, "<html>Not found</html>", "Content-Type: text/html\r\n");
        m_onState = [this, wait] { EXPECT_NE(m_watch->state()->confirmedState(), State::Ok) << wait; };
        m_clock.advance(2min);
    }
}

} // namespace
} // namespace rollcall::test
