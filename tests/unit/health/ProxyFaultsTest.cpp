// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// A proxy that fails some requests, or leads elsewhere.
#include "Bench.h"

namespace rollcall {
namespace {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using test::Bench;
using test::bytes;
using test::lines;
using End = ProxyConnectionFact::End;

class ProxyFaults : public testing::Test
{
protected:
    ProxyFaults()
    {
        bench.pingAll();
        bench.ping(0);
        for (const int node : {1, 2, 3})
            bench.listNodes(node, {1, 2, 3});
    }

    static IdentityFact identity(const QString &version, const QString &hash = u"c0"_s)
    {
        IdentityFact fact;
        fact.version = version;
        fact.build = version;
        fact.clientConfigHash = hash;
        return fact;
    }
    void through(const ProxyConnectionFact &fact, const QString &probe = u"proxy.spread"_s)
    {
        bench.elapsed += 10ms;
        bench.answer(0, probe, {fact});
    }
    void well(int count = 1)
    {
        for (int i = 0; i < count; ++i)
            through({.identity = identity(u"10.11.2"_s)});
    }
    void failing(int count = 1) // `count` times one that fails and two that do not
    {
        for (int i = 0; i < count; ++i) {
            through({.end = End::Error, .status = 502});
            well(2);
        }
    }
    void strange(int count, const QString &version = u"9.5.1"_s)
    {
        for (int i = 0; i < count; ++i)
            through({.identity = identity(version, u"f0"_s)});
    }
    QString message(Code code)
    {
        const Finding *finding = bench.find(code);
        return finding ? Wording().message(bench.file, *finding) : QString();
    }

    Bench bench{3, true};
};

TEST_F(ProxyFaults, EveryThirdRequestThatFailsIsSaidWithItsShare)
{
    failing();
    EXPECT_EQ(bench.findings(), lines()) << "one may be an accident";
    const std::vector<Recheck> rechecks = bench.evaluator().takeRechecks();
    ASSERT_EQ(rechecks.size(), 1U) << "so it is asked again soon";
    EXPECT_EQ(rechecks[0].target, bench.id(0));
    EXPECT_EQ(rechecks[0].probe, u"proxy.spread"_s);
    failing(6);
    EXPECT_EQ(bench.findings(), lines("critical proxy.error proxy"));
    EXPECT_EQ(bytes(bench.evidence(Code::ProxyError)), R"({"connections":21,"failed":7,"share":0.33,"status":502})");
    EXPECT_EQ(message(Code::ProxyError), u"7 of 21 requests through the proxy failed with HTTP 502."_s);
    well(8);
    EXPECT_EQ(bench.findings(), lines("critical proxy.error proxy"));
    well(1);
    EXPECT_EQ(bench.findings(), lines()) << "so many in a row do not go well by chance";
}

TEST_F(ProxyFaults, AProxyOfWhichOnlySomeRequestsAnswerIsNotDown)
{
    well(4);
    bench.down(0, NetFailure::Timeout);
    EXPECT_EQ(bench.findings(), lines("critical proxy.unreachable proxy"));
    through({.end = End::Silence});
    well(3);
    through({.end = End::Silence});
    EXPECT_EQ(bench.findings(), lines("critical proxy.error proxy"));
    EXPECT_EQ(message(Code::ProxyError), u"2 of 5 requests through the proxy got no answer."_s);
}

TEST_F(ProxyFaults, ANodeThatHangsAndStillGetsPeopleIsNamed)
{
    well(8);
    bench.down(3, NetFailure::Timeout);
    through({.end = End::Silence});
    well(2);
    bench.evaluate();
    EXPECT_NE(bench.find(Code::NodeUnreachable), nullptr);
    EXPECT_EQ(message(Code::ProxyError),
              u"The proxy still sends people to app3, which does not answer (1 of 3 requests failed)."_s);
}

TEST_F(ProxyFaults, ItsFirstAnswerAfterATotalOutageIsNoNewFault)
{
    for (const int target : {0, 1, 2, 3}) {
        bench.down(target, NetFailure::Timeout);
        through({.end = End::Silence});
    }
    const QString outage = bench.told();
    bench.elapsed += 10s;
    bench.ping(0);
    well();
    EXPECT_EQ(bench.told(), outage);
    bench.elapsed += 5s;
    bench.pingAll();
    EXPECT_EQ(bench.told(), u"All 3 nodes are healthy on 10.11.2."_s);
}

TEST_F(ProxyFaults, ARestartDoesNotBringBackTheErrorsOfAnEarlierOutage)
{
    for (const int errors : {9, 1}) {
        bench.elapsed += 60s;
        bench.down(1, NetFailure::Refused);
        for (int i = 0; i < errors; ++i)
            through({.end = End::Error, .status = 502});
        bench.elapsed += 1s;
        bench.ping(1);
        well(1);
        bench.evaluate();
        EXPECT_EQ(bench.find(Code::ProxyError), nullptr) << errors;
    }
    failing(3);
    bench.evaluate();
    EXPECT_NE(bench.find(Code::ProxyError), nullptr);
}

TEST_F(ProxyFaults, AServerThatIsNoNodeIsAStranger)
{
    strange(20);
    EXPECT_EQ(bench.findings(), lines()) << "a node may have changed a moment ago";
    bench.elapsed += 1s;
    bench.pingAll();
    EXPECT_EQ(bench.findings(), lines("critical proxy.stranger proxy"));
    EXPECT_EQ(bytes(bench.evidence(Code::ProxyStranger)), R"({"connections":20,"strange":20,"version":"9.5.1"})");
    EXPECT_EQ(message(Code::ProxyStranger), u"The proxy leads to a server outside this cluster (version 9.5.1)."_s);
    well(2);
    EXPECT_EQ(bench.findings(), lines()) << "it leads home again";
}

TEST_F(ProxyFaults, ASingleRoundAsksTheNodesAgainWhoTheyAre)
{
    Bench once(2, true);
    once.options.isOneRound = true;
    once.pingAll();
    once.elapsed += 1s;
    once.answer(0, u"proxy.spread.burst"_s, {ProxyConnectionFact{.identity = identity(u"9.5.1"_s)}});
    once.evaluate();
    std::vector<TargetId> asked;
    for (const Recheck &recheck : once.evaluator().takeRechecks()) {
        EXPECT_EQ(recheck.probe, u"ping"_s);
        EXPECT_TRUE(recheck.isReading);
        asked.push_back(recheck.target);
    }
    EXPECT_EQ(asked, (std::vector{once.id(1), once.id(2)}));
}

TEST_F(ProxyFaults, AnUpgradedNodeIsNoStranger)
{
    strange(4, u"10.12.0"_s); // app2 was restarted and is not asked yet
    bench.elapsed += 1s;
    for (const int node : {1, 3})
        bench.ping(node);
    bench.ping(2, u"10.12.0"_s, u"f0"_s);
    bench.evaluate();
    EXPECT_EQ(bench.find(Code::ProxyStranger), nullptr);
}

TEST_F(ProxyFaults, AMemberThatTheFileLacksIsNoStranger)
{
    for (const int node : {1, 2, 3})
        bench.listNodes(node, {1, 2, 3, 9}); // on 10.11.2, with a configuration that nobody reads
    strange(20, u"10.11.2"_s);
    bench.elapsed += 1s;
    bench.pingAll();
    EXPECT_EQ(bench.findings(), lines("warning node.unexpected"));
}

TEST_F(ProxyFaults, NeverWhereWhoIsWhoCannotBeTold)
{
    std::vector<Member> members{bench.member(1), bench.member(2), bench.member(3)};
    for (Member &member : members) {
        member.hostname = u"inner-"_s + member.id;
        member.address = u"172.18.0."_s + member.id.back();
    }
    for (const int node : {1, 2, 3})
        bench.list(node, members);
    strange(20);
    bench.elapsed += 1s;
    bench.pingAll();
    EXPECT_EQ(bench.findings(), lines("info cluster.anonymous"));
}

TEST_F(ProxyFaults, WithoutMemberListsOnlyIfItNeverLeadsHome)
{
    Bench blind(2, true);
    blind.pingAll();
    blind.ping(0);
    const auto connect = [&blind](const QString &version, int count) {
        for (int i = 0; i < count; ++i) {
            blind.elapsed += 10ms;
            blind.answer(0, u"proxy.spread"_s, {ProxyConnectionFact{.identity = identity(version)}});
        }
        blind.elapsed += 1s;
        blind.pingAll();
        return blind.findings();
    };
    EXPECT_EQ(connect(u"9.5.1"_s, 7), lines());
    EXPECT_EQ(connect(u"9.5.1"_s, 1), lines("critical proxy.stranger proxy"));
    EXPECT_EQ(connect(u"10.11.2"_s, 1), lines());
    EXPECT_EQ(connect(u"9.5.1"_s, 20), lines()) << "the cluster may have a node that the file lacks";
}

} // namespace
} // namespace rollcall
