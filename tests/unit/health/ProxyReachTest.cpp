// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// The nodes that the proxy reaches now, as opposed to minutes ago.
#include "Bench.h"

#include "health/tracking/ProxyDistribution.h"

using namespace rollcall;
using namespace rollcall::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

using Over = ProxyConnectionFact::Over;

class ProxyReach : public testing::Test
{
protected:
    ProxyReach()
    {
        bench.pingAll();
        bench.ping(0);
    }
    /// So many connections, to these nodes in turn.
    void inTurn(int count, const std::vector<int> &nodes)
    {
        for (int i = 0; i < count; ++i) {
            bench.elapsed += 10ms;
            const int node = nodes[static_cast<std::size_t>(i) % nodes.size()];
            bench.answer(0, u"proxy.spread"_s, {ProxyConnectionFact{Over::Http, {u"10.0.0.%1:8065"_s.arg(node)}, {}}});
        }
    }
    QJsonValue reaches() { return toReport(*bench.state()).value("proxy"_L1)["reaches"_L1]; }

    Bench bench{3, true};
};

} // namespace

TEST_F(ProxyReach, ANodeThatIsDownIsNotReached)
{
    inTurn(24, {1, 2, 3});
    bench.down(2, NetFailure::Refused);
    EXPECT_EQ(reaches(), QJsonValue(QJsonArray{u"app1"_s, u"app3"_s}));
    inTurn(3, {1, 2, 3});
    EXPECT_EQ(reaches().toArray().size(), 3) << "only this computer cannot reach it";
}

TEST_F(ProxyReach, ANodeThatIsLeftOutIsNotReachedThoughItWasEarlier)
{
    inTurn(12, {1, 2, 3});
    bench.evaluate();
    inTurn(connectionsToMiss(3), {1, 3});
    EXPECT_EQ(reaches(), QJsonValue(QJsonArray{u"app1"_s, u"app3"_s}));
}

TEST_F(ProxyReach, AProxyThatFailsReachesNobody)
{
    inTurn(24, {1, 2, 3});
    for (int i = 0; i < 8; ++i)
        bench.answer(0, u"proxy.spread"_s,
                     {ProxyConnectionFact{Over::Http, {}, {}, ProxyConnectionFact::End::Error, 502}});
    EXPECT_EQ(reaches(), QJsonValue(QJsonArray()));
    inTurn(3, {1, 2, 3});
    EXPECT_EQ(reaches().toArray().size(), 3);
    bench.down(0, NetFailure::Refused);
    EXPECT_EQ(reaches(), QJsonValue(QJsonArray()));
}
