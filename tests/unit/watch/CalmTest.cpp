// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// A whole watch through one fault: one sentence when it begins, one when it is over. The parameter seeds the schedule.
#include "Cluster.h"

#include "diagnosis/VerdictWording.h"
#include "health/wording/Wording.h"

#include <random>

namespace rollcall::test {

namespace {

using testing::AllOf;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::StartsWith;
using Reply = FakeHttp::Reply;

constexpr const char *Healthy = "All 3 nodes are healthy on 5.35.4.";
constexpr int Proxy = 0;
const QString Socket = u"/api/v4/websocket"_s;

class Calm : public WatchTest, public testing::WithParamInterface<unsigned>
{
protected:
    struct Question
    {
        int node; ///< counted from 1, or Proxy
        QString path;
        bool isThorough;
        bool hasToken;
    };
    using Fault = std::function<void(const Question &, Reply &)>;

    static int nodeOf(const QUrl &url) { return url.host().section(u'.', -1).toInt() - 1; }
    void begin()
    {
        ClusterFile file = makeFile();
        file.publicUrl = QUrl(u"http://127.0.0.1:8065"_s);
        file.token = SecretReference{SecretReference::Kind::Environment, u"TOKEN"_s};
        m_environment.secrets[u"TOKEN"_s] = "calm-test-token";
        // A port that is closed or hangs, and a proxy without nodes, open no WebSockets either.
        m_sockets.wishFor = [this](const WebSocketRequest &request) {
            Reply reply = FakeHttp::answer(200, {});
            if (m_fault)
                m_fault({nodeOf(request.url), Socket, false, false}, reply);
            return FakeSockets::Wish{.refusal = reply.result.status == 502 ? 502 : 0,
                                     .isUnreachable = reply.hangs || reply.result.failure != NetFailure::None,
                                     .failure = reply.hangs ? NetFailure::Timeout : reply.result.failure};
        };
        m_onState = [this] {
            const ClusterState &state = *m_watch->state();
            if (state.isFirstSweep || std::exchange(m_changedAt, state.changedAt) == state.changedAt)
                return;
            m_lines.push_back(verdictOf(state).toStdString());
        };
        make(std::move(file), {.seed = GetParam()}).start();
    }
    /// The sentences from the start of the fault until shortly after its end. It outlasts the rarest probe.
    std::vector<std::string> linesOf(Fault fault, Milliseconds recovery = 75s)
    {
        begin();
        m_clock.advance(40s);
        EXPECT_THAT(std::exchange(m_lines, {}), ElementsAre(Healthy));
        m_fault = std::move(fault);
        m_clock.advance(6min);
        m_fault = {};
        m_clock.advance(recovery);
        return m_lines;
    }
    void passOn(const HttpRequest &request, Reply &reply) override
    {
        if (m_fault)
            m_fault({nodeOf(request.url), request.url.path(), request.url.path() == Ping && request.url.hasQuery(),
                     !request.secretHeaders.empty()},
                    reply);
    }
    /// Whether app2 gets the request, directly or as every third one through the proxy.
    bool reachesApp2(const Question &question) { return question.node == 2 || isThirdOfProxy(question); }
    bool isThirdOfProxy(const Question &question)
    {
        return question.node == Proxy && question.path != Socket && ++m_proxied % 3 == 0;
    }
    Milliseconds aboutThreeSeconds() { return 2500ms + Milliseconds(m_random() % 1000); }
    Reply error(int status, const QByteArray &id)
    {
        return FakeHttp::answer(status,
                                R"({"id":")" + id + R"(","request_id":")" + QByteArray::number(++m_errors) + "\"}");
    }
    static Reply badGateway(int status = 502)
    {
        return FakeHttp::answer(status, "<html>", "Content-Type: text/html\r\n");
    }

    Fault m_fault;
    std::vector<std::string> m_lines;
    QDateTime m_changedAt;
    std::mt19937 m_random{GetParam()};
    int m_proxied = 0;
    int m_errors = 0;
};

TEST_P(Calm, NodesThatAreDownFromTheStartAreNeverCalledHealthy)
{
    m_fault = [](const Question &, Reply &reply) { reply = FakeHttp::failure(NetFailure::Refused); };
    begin();
    m_clock.advance(1min);
    EXPECT_THAT(m_lines, ElementsAre(HasSubstr("asked again"), StartsWith("app1, app2 and app3 are down")));
}

TEST_P(Calm, ANodeThatComesBackBrokenIsNotCalledHealthyInBetween)
{
    const auto lines = linesOf([this](const Question &question, Reply &reply) {
        if (question.node == 2)
            reply = m_clock.now() - m_begin < 2min ? FakeHttp::failure(NetFailure::Refused) : error(500, "app.error");
    });
    EXPECT_THAT(lines, ElementsAre(StartsWith("app2 is down"), StartsWith("app2 answers with an error"), Healthy));
}

TEST_P(Calm, OneSlowNode)
{
    const auto lines = linesOf([this](const Question &question, Reply &reply) {
        if (reachesApp2(question))
            reply.after = aboutThreeSeconds();
    });
    EXPECT_THAT(lines, ElementsAre(StartsWith("app2 answers everything slowly"), Healthy));
}

TEST_P(Calm, EverythingIsSlow)
{
    const auto lines = linesOf([this](const Question &, Reply &reply) { reply.after = aboutThreeSeconds(); });
    EXPECT_THAT(lines, ElementsAre(StartsWith("app1, app2 and app3 answer slowly"), Healthy));
}

TEST_P(Calm, ASlowProxyInFrontOfQuickNodes)
{
    const auto lines = linesOf([this](const Question &question, Reply &reply) {
        if (question.node == Proxy)
            reply.after = aboutThreeSeconds();
    });
    EXPECT_THAT(lines, ElementsAre(StartsWith("The proxy answers slowly"), Healthy));
}

TEST_P(Calm, AnswersThatAreCutShort)
{
    const auto lines = linesOf([this](const Question &question, Reply &reply) {
        if (reachesApp2(question))
            reply.result.body.truncate(10);
    });
    EXPECT_THAT(lines, ElementsAre(StartsWith("app2 sends unreadable answers"), Healthy));
}

TEST_P(Calm, ASingleErrorOfARareProbe)
{
    const auto lines = linesOf([this](const Question &question, Reply &reply) {
        if (question.path.contains("license"_L1) && m_errors == 0)
            reply = error(500, "app.error");
    });
    EXPECT_EQ(m_errors, 1);
    EXPECT_THAT(lines, ElementsAre());
}

TEST_P(Calm, AnErrorThatComesAndGoes)
{
    int count = 0;
    const auto fault = [&](const Question &question, Reply &reply) {
        if (question.node == 2 && question.path == Status && ++count % 4 != 0)
            reply = error(500, "app.error");
    };
    EXPECT_THAT(linesOf(fault, 2min), ElementsAre(StartsWith("Unexpected answer from app2"), Healthy));
}

TEST_P(Calm, ARevokedToken)
{
    const auto lines = linesOf([this](const Question &question, Reply &reply) {
        if (question.hasToken)
            reply = error(401, "api.context.session_expired.app_error");
    });
    EXPECT_THAT(lines, ElementsAre(StartsWith("app1, app2 and app3 reject the credentials"), Healthy));
}

TEST_P(Calm, AMissingSecondFactor)
{
    const auto lines = linesOf([this](const Question &question, Reply &reply) {
        if (question.hasToken)
            reply = error(403, "api.context.mfa_required.app_error");
    });
    EXPECT_THAT(lines, ElementsAre(StartsWith("app1, app2 and app3 require a second factor"), Healthy));
}

TEST_P(Calm, AStoppedDatabaseLeavesNoErrorsBehind)
{
    const auto lines = linesOf([this](const Question &question, Reply &reply) {
        if (question.hasToken)
            reply = error(500, "app.session.get.app_error");
        if (!question.isThorough)
            return;
        reply.result.status = 500;
        reply.result.body = R"({"database_status":"UNHEALTHY","filestore_status":"OK","status":"UNHEALTHY"})";
    });
    EXPECT_THAT(lines, ElementsAre("The database fails on app1, app2 and app3.", Healthy));
}

TEST_P(Calm, AHangingDatabase)
{
    const auto lines = linesOf([](const Question &question, Reply &reply) {
        if (question.hasToken || question.isThorough)
            reply = FakeHttp::hang();
    });
    EXPECT_THAT(lines, ElementsAre("The database does not answer; app1, app2 and app3 wait for it.", Healthy));
}

TEST_P(Calm, AllApiPortsHangWhileTheMetricsAnswer)
{
    const auto lines = linesOf([](const Question &question, Reply &reply) {
        if (question.path != "/metrics"_L1)
            reply = FakeHttp::hang();
    });
    EXPECT_THAT(
        lines, ElementsAre(AllOf(StartsWith("app1, app2 and app3 cannot be reached"), HasSubstr("/metrics")), Healthy));
}

TEST_P(Calm, AllNodesAreDownBehindTheProxy)
{
    const auto lines = linesOf([](const Question &question, Reply &reply) {
        reply = question.node == Proxy ? badGateway() : FakeHttp::failure(NetFailure::Refused);
    });
    EXPECT_THAT(lines, ElementsAre(StartsWith("app1, app2 and app3 are down"), Healthy));
}

TEST_P(Calm, TheProxysErrorsEndWithTheCrashThatCausedThem)
{
    const auto fault = [this](const Question &question, Reply &reply) {
        if (reachesApp2(question))
            reply = question.node == Proxy ? badGateway() : FakeHttp::failure(NetFailure::Refused);
    };
    std::vector<std::string> lines = linesOf(fault);
    EXPECT_LE(lines.size(), 3U) << "the proxy's share may be proven later than the crash";
    std::erase_if(lines, [](const std::string &line) { return line.starts_with("app2 is down"); });
    EXPECT_THAT(lines, ElementsAre(Healthy));
}

TEST_P(Calm, AProxyThatFailsEveryThirdRequest)
{
    const auto fault = [this](const Question &question, Reply &reply) {
        if (isThirdOfProxy(question))
            reply = badGateway(502 + static_cast<int>(m_random() % 3));
    };
    EXPECT_THAT(linesOf(fault, 2min), ElementsAre(HasSubstr("through the proxy failed with HTTP 504"), Healthy));
}

TEST_P(Calm, AProxyThatLeadsElsewhere)
{
    const auto lines = linesOf([](const Question &question, Reply &reply) {
        if (question.node == Proxy)
            reply.result.head.replace("5.35.4", "5.31.0");
    });
    EXPECT_THAT(lines,
                ElementsAre(StartsWith("The proxy leads to a server outside this cluster (version 5.31.0)"), Healthy));
}

TEST_P(Calm, AnotherVersionWhileTheFiguresMove)
{
    const auto lines = linesOf([this](const Question &question, Reply &reply) {
        if (!reachesApp2(question))
            return;
        reply.result.head.replace("5.35.4", "5.36.1");
        if (question.path == "/metrics"_L1)
            reply.result.body = "go_goroutines " + QByteArray::number(2000 + static_cast<int>(m_random() % 50)) + '\n';
    });
    EXPECT_THAT(lines, ElementsAre(StartsWith("app2 runs 5.36.1"), Healthy));
}

TEST_P(Calm, ASplitDoesNotEndBecauseItsListsAreLate)
{
    const auto lines = linesOf([this](const Question &question, Reply &reply) {
        if (question.path != Status || question.node != 3)
            return;
        reply.result.body = "[]";
        if (m_clock.now() - m_begin > 3min && m_errors++ == 0)
            reply = FakeHttp::hang();
    });
    EXPECT_THAT(lines, ElementsAre(HasSubstr("app3"), Healthy));
}

TEST_P(Calm, ABrokenWayToAllNodes)
{
    const auto lines = linesOf([](const Question &question, Reply &reply) {
        if (question.node != Proxy)
            reply = FakeHttp::failure(NetFailure::ProxyFailed);
    });
    EXPECT_THAT(lines, ElementsAre(StartsWith("This computer cannot ask app1, app2 and app3"), Healthy));
}

INSTANTIATE_TEST_SUITE_P(Schedules, Calm, testing::Range(1U, qEnvironmentVariableIsSet("ROLLCALL_LONG") ? 4U : 2U));

} // namespace

} // namespace rollcall::test
