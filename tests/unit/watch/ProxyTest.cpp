// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Proxy and WebSockets, from the questions to the report.
#include "Cluster.h"

#include "diagnosis/Report.h"

#include <QJsonArray>
#include <QJsonObject>
#include <map>

namespace rollcall::test {

namespace {

const QString ProxyHost = u"127.0.0.99"_s;

/// What stands in front of the nodes: takes those it knows in turn, and says who answered.
class WatchProxyTest : public WatchTest
{
protected:
    ClusterFile proxied(int nodes = 3, bool hasToken = true)
    {
        ClusterFile file = makeFile(nodes);
        file.publicUrl = QUrl(u"http://%1/"_s.arg(ProxyHost));
        file.httpProxy = u"none"_s;
        m_environment.secrets[u"TOKEN"_s] = "abcdefghijklmnopqrstuvwxyz";
        if (hasToken)
            file.token = SecretReference{SecretReference::Kind::Environment, u"TOKEN"_s};
        m_recorded.remove(u"/api/v4/cluster/status"_s);
        for (int i = 0; i < nodes; ++i)
            m_backends.push_back(i);
        m_sockets.wishFor = [this](const WebSocketRequest &request) {
            FakeSockets::Wish wish;
            if (request.url.host() == ProxyHost) {
                const int node = m_backends[m_next++ % m_backends.size()];
                wish.hostname = u"app%1"_s.arg(node + 1);
                wish.after = m_latency;
                wish.refusal = m_refusals.contains(node) ? m_refusals.at(node) : m_proxyRefuses;
            }
            return wish;
        };
        return file;
    }
    QJsonObject share(const QString &over) const
    {
        return toReport(*m_watch->state())["proxy"_L1]["share"_L1][over].toObject();
    }
    int freshOverHttp() const
    {
        return static_cast<int>(std::count_if(m_http.requests.begin(), m_http.requests.end(), [](const auto &request) {
            return request->url.host() == ProxyHost && request->freshConnection && request->url.path() != u"/login";
        }));
    }
    int socketsAt(const QString &host) const
    {
        return static_cast<int>(std::count_if(m_sockets.requests.begin(), m_sockets.requests.end(),
                                              [&](const auto &request) { return request->url.host() == host; }));
    }

    void passOn(const HttpRequest &request, FakeHttp::Reply &answer) override
    {
        if (request.url.host() != ProxyHost || request.url.path() == u"/login")
            return;
        const int node = m_backends[m_next++ % m_backends.size()];
        if (node == m_limitsProxy)
            answer = FakeHttp::answer(429, "limit exceeded\n");
        if (node != m_limitsProxy || m_namesRefusals)
            answer.result.head += "X-Upstream: " + hostOf(node).toLatin1() + ":8065\r\n";
        answer.after = m_latency;
    }

    std::vector<int> m_backends;
    std::size_t m_next = 0;
    Milliseconds m_latency{3};
    int m_proxyRefuses = 0;
    std::map<int, int> m_refusals; ///< by node: the status of its WebSockets through the proxy
    int m_limitsProxy = -1;        ///< the node that answers the proxy with 429
    bool m_namesRefusals = false;  ///< as nginx does with `add_header … always`
};

TEST_F(WatchProxyTest, ACheckSeesAllNodesAndInWhatShare)
{
    EXPECT_LT(runRound(proxied()), 3s);
    EXPECT_EQ(m_watch->state()->state, State::Ok);
    for (const QString &over : {u"http"_s, u"websocket"_s}) {
        EXPECT_GE(share(over)["connections"_L1].toInt(), 20) << over.toStdString();
        EXPECT_EQ(share(over)["nodes"_L1].toObject().keys(), (QStringList{u"app1"_s, u"app2"_s, u"app3"_s}));
        EXPECT_EQ(share(over)["unknown"_L1].toInt(), 0);
    }
    EXPECT_EQ(freshOverHttp(), 21); // the ping, and a burst
    EXPECT_EQ(socketsAt(ProxyHost), 22);
    EXPECT_EQ(socketsAt(hostOf(0)), 1);
    EXPECT_EQ(m_sockets.openNow(), 0);
}

TEST_F(WatchProxyTest, ACheckNamesTheNodeThatGetsNothing)
{
    const ClusterFile file = proxied();
    m_backends = {0, 2};
    runRound(file);
    EXPECT_EQ(codes(), std::vector<QString>{u"proxy.node_not_reached"_s});
    const Finding &finding = m_watch->state()->findings[0];
    EXPECT_EQ(finding.targets, (std::vector{TargetId{1}, TargetId{3}}));
    EXPECT_EQ(*finding.evidence->proxy.missedOver, (QStringList{u"http"_s, u"websocket"_s}));
}

// The node's own probes show nothing here: they come later, or from an address that it does not limit.
TEST_F(WatchProxyTest, ANodeThatRefusesWebSocketsFromTheProxyIsNotLeftOut)
{
    m_refusals = {{1, 400}};
    make(proxied()).start();
    for (int minute = 0; minute < 12; ++minute) {
        m_clock.advance(1min);
        ASSERT_FALSE(has(Code::ProxyNodeNotReached)) << minute;
    }
    m_refusals = {{1, 502}}; // the proxy does not get through
    m_clock.advance(12min);
    EXPECT_TRUE(has(Code::ProxyNodeNotReached));
}

TEST_F(WatchProxyTest, ANodeThatLimitsTheProxyIsNotLeftOut)
{
    m_limitsProxy = 1;
    make(proxied(3, false)).start();
    for (int minute = 0; minute < 12; ++minute) {
        m_clock.advance(1min);
        ASSERT_FALSE(has(Code::ProxyNodeNotReached)) << minute;
        ASSERT_FALSE(has(Code::ProxyError)) << minute;
    }
}

TEST_F(WatchProxyTest, ARefusalThatNamesItsNodeHidesNoOther)
{
    const ClusterFile file = proxied(3, false);
    m_backends = {0, 1};
    m_limitsProxy = 1;
    m_namesRefusals = true;
    make(file).start();
    m_clock.advance(5min);
    const auto &findings = m_watch->state()->findings;
    const auto missed = std::ranges::find(findings, Code::ProxyNodeNotReached, &Finding::code);
    ASSERT_NE(missed, findings.end());
    EXPECT_EQ(missed->targets, (std::vector{TargetId{2}, TargetId{3}}));
}

TEST_F(WatchProxyTest, TheProxyIsNotBlamedForAvoidingANodeThatFailedRightAfterTheStart)
{
    const ClusterFile file = proxied();
    m_backends = {0, 2};
    for (const FakeHttp::Reply &failure : {FakeHttp::answer(429, ""), FakeHttp::failure(NetFailure::Refused)}) {
        m_replies.clear();
        bool isBlamed = false;
        m_onState = [&] {
            const ClusterState &told = *m_watch->state();
            if (has(Code::ProxyNodeNotReached))
                m_replies[hostOf(1)] = failure;
            if (told.isFirstSweep) // there is no verdict yet
                return;
            isBlamed = isBlamed || std::ranges::any_of(told.confirmedFindings(), [](const Finding &finding) {
                           return finding.code == Code::ProxyNodeNotReached;
                       });
        };
        make(file).start();
        m_clock.advance(1min);
        m_onState = {};
        EXPECT_FALSE(m_replies.empty()) << "it never looked like the proxy's fault";
        EXPECT_FALSE(isBlamed);
    }

    m_replies.clear();
    make(file).start();
    m_clock.advance(file.interval + file.timeout + file.retryAfter);
    ASSERT_EQ(m_watch->state()->confirmedFindings().size(), 1U) << "the node stays well";
    EXPECT_EQ(m_watch->state()->confirmedFindings()[0].code, Code::ProxyNodeNotReached);
}

TEST_F(WatchProxyTest, ASlowProxyIsUsedAsFarAsItGotAndTheCheckEndsInTime)
{
    const ClusterFile file = proxied();
    m_backends = {0, 2};
    m_latency = 1900ms;
    EXPECT_LE(runRound(file), 2 * file.timeout + file.retryAfter + 1s);
    for (const QString &over : {u"http"_s, u"websocket"_s}) {
        EXPECT_GE(share(over)["connections"_L1].toInt(), 5) << over.toStdString();
        EXPECT_LT(share(over)["connections"_L1].toInt(), 15) << over.toStdString();
    }
    EXPECT_EQ(codes(), std::vector<QString>{}) << "too few to say so";
}

TEST_F(WatchProxyTest, WithoutATokenNoWebSocketStaysOpenForItsGreeting)
{
    runRound(proxied(3, false));
    EXPECT_EQ(socketsAt(ProxyHost), 2);
    EXPECT_TRUE(toReport(*m_watch->state())["proxy"_L1]["share"_L1]["websocket"_L1].isNull());
    EXPECT_GE(share(u"http"_s)["connections"_L1].toInt(), 20);
    for (const auto &request : m_sockets.requests)
        EXPECT_TRUE(request->secretHeaders.empty());
}

TEST_F(WatchProxyTest, ARefusedUpgradeIsSaidAfterTheSecondAttempt)
{
    const ClusterFile file = proxied();
    m_proxyRefuses = 400;
    const Milliseconds took = runRound(file);
    EXPECT_EQ(codes(), std::vector<QString>{u"proxy.websocket_refused"_s});
    EXPECT_GE(took, file.retryAfter);
    EXPECT_GE(share(u"http"_s)["connections"_L1].toInt(), 20);
    EXPECT_TRUE(toReport(*m_watch->state())["proxy"_L1]["share"_L1]["websocket"_L1].isNull());

    m_finishedAt.reset();
    EXPECT_LT(runRound(file, false), 3s);
    EXPECT_EQ(codes(), std::vector<QString>{u"proxy.websocket_refused"_s});
}

TEST_F(WatchProxyTest, AWatchAsksAFewInEachIntervalAndFollowsAChange)
{
    make(proxied()).start();
    m_clock.advance(10s);
    EXPECT_EQ(m_watch->state()->state, State::Ok);
    const int begun = freshOverHttp();
    EXPECT_GE(begun, 21);
    m_clock.advance(4min);
    // Three to five in each interval, and the burst that is due once in five minutes.
    EXPECT_THAT(freshOverHttp() - begun, testing::AllOf(testing::Ge(16 * 3), testing::Le(17 * 5 + 20)));
    EXPECT_EQ(m_watch->state()->state, State::Ok);

    m_backends = {0, 2};
    m_clock.advance(9min);
    ASSERT_TRUE(has(Code::ProxyNodeNotReached));
    EXPECT_EQ(stateOfNode(1), State::Warning);
    m_backends = {0, 1, 2};
    m_clock.advance(1min);
    EXPECT_FALSE(has(Code::ProxyNodeNotReached));
}

TEST_F(WatchProxyTest, NothingOfItForOtherProducts)
{
    ClusterFile file = proxied();
    file.product = u"gitlab"_s;
    make(file).start();
    m_clock.advance(2min);
    EXPECT_TRUE(m_sockets.requests.empty());
}

} // namespace

} // namespace rollcall::test
