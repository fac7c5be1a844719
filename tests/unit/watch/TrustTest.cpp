// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "diagnosis/Report.h"
#include "diagnosis/VerdictWording.h"
#include "health/wording/Wording.h"
#include "unit/watch/Cluster.h"

#include <QJsonArray>

namespace rollcall::test {
namespace {

using testing::AnyOf;
using testing::Contains;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;
using testing::SizeIs;

SecretReference variable(const QString &name)
{
    return {SecretReference::Kind::Environment, name};
}

class TrustTest : public WatchTest
{
protected:
    TrustTest()
    {
        m_isAgreed = false;
        m_environment.secrets[u"TOKEN"_s] = "s3cret";
    }
    static ClusterFile withToken()
    {
        ClusterFile file = makeFile();
        file.token = variable(u"TOKEN"_s);
        return file;
    }
    /// Requests that held anything secret, or may have changed something.
    int sensitive() const
    {
        int count = 0;
        for (const auto &request : m_http.requests)
            count += int(!request->secretHeaders.empty() || request->secretParameter || request->method != "GET" ||
                         request->body.contains("s3cret"));
        for (const auto &request : m_sockets.requests)
            count += int(!request->secretHeaders.empty());
        return count;
    }
    std::string verdict() const { return verdictOf(*m_watch->state()).toStdString(); }
};

TEST_F(TrustTest, ASecretThatNobodyAgreedToIsNeitherReadNorSent)
{
    make(withToken()).start();
    m_clock.advance(5min);
    EXPECT_THAT(m_environment.reads, IsEmpty());
    EXPECT_EQ(sensitive(), 0);
    EXPECT_GT(asked(0, Ping) + asked(0, Enhanced), 10) << "it is watched all the same";
    EXPECT_EQ(m_watch->state()->state, State::Unknown);
    EXPECT_THAT(m_watch->awaitedAgreements(), SizeIs(3));
    EXPECT_EQ(verdict(), "Nobody has agreed yet to send the variable TOKEN to app1, app2 and app3, so the member list, "
                         "the configuration, the state of the plugins and the schema version are unknown; app1, "
                         "app2 and app3 answer.");
}

TEST_F(TrustTest, ACheckSaysItInItsReport)
{
    runRound(withToken());
    EXPECT_EQ(sensitive(), 0);
    EXPECT_EQ(exitStatus(m_watch->state()->state), 3);
    const QJsonObject report = toReport(*m_watch->state());
    EXPECT_EQ(report["state"_L1].toString(), u"unknown"_s);
    const QJsonObject finding = report["findings"_L1][0].toObject();
    EXPECT_EQ(finding["code"_L1].toString(), u"secret.untrusted"_s);
    EXPECT_EQ(finding["nodes"_L1].toArray().size(), 3);
    EXPECT_EQ(finding["evidence"_L1]["name"_L1].toString(), u"TOKEN"_s);
}

TEST_F(TrustTest, ItIsSaidBesideWhatIsWorse)
{
    m_replies[hostOf(1)] = FakeHttp::failure(NetFailure::Refused);
    runRound(withToken());
    EXPECT_EQ(m_watch->state()->state, State::Critical);
    EXPECT_THAT(verdict(), HasSubstr("app2 cannot be reached: connection refused"));
    EXPECT_THAT(verdict(), HasSubstr("nobody has agreed yet to send the variable TOKEN"));
}

TEST_F(TrustTest, OnceAgreedItIsTakenUp)
{
    make(withToken()).start();
    m_clock.advance(10s);
    ASSERT_EQ(m_watch->state()->state, State::Unknown);
    m_agreements.agreeForThisRun(m_watch->awaitedAgreements());
    m_watch->agreementsChanged();
    m_clock.advance(20s);
    EXPECT_GT(sensitive(), 0);
    EXPECT_GT(asked(0, Status), 0);
    EXPECT_EQ(m_watch->state()->state, State::Ok);
    EXPECT_THAT(m_watch->awaitedAgreements(), IsEmpty());
}

TEST_F(TrustTest, AFileThatChangedIsAskedAnew)
{
    const ClusterFile file = withToken();
    m_agreements.agreeForThisRun(agreementsFor(file));
    make(file).start();
    m_clock.advance(20s);
    ASSERT_EQ(m_watch->state()->state, State::Ok);
    ClusterFile changed = file;
    changed.nodes[0].connectTo = u"6.6.6.6:8065"_s;
    m_watch->setFile(changed);
    m_http.requests.clear();
    m_clock.advance(60s);
    int toOthers = 0;
    for (const auto &request : m_http.requests) {
        if (request->connectTo.isEmpty())
            toOthers += int(!request->secretHeaders.empty());
        else
            EXPECT_THAT(request->secretHeaders, IsEmpty()) << request->url.toString().toStdString();
    }
    EXPECT_GT(toOthers, 0) << "the others are what they were";
    EXPECT_THAT(m_watch->awaitedAgreements(), SizeIs(1));
    EXPECT_EQ(stateOfNode(0), State::Unknown);
    EXPECT_EQ(stateOfNode(1), State::Ok);
    m_watch->setFile(file);
    m_clock.advance(60s);
    EXPECT_EQ(m_watch->state()->state, State::Ok);
}

TEST_F(TrustTest, ARequestThatMayChangeSomethingWaitsWithoutASecretToo)
{
    ClusterFile file = makeFile();
    GenericProbe probe;
    probe.name = u"restart"_s;
    probe.node = u"app1"_s;
    probe.method = u"POST"_s;
    probe.path = u"/restart"_s;
    file.probes = {probe};
    make(file).start();
    m_clock.advance(60s);
    EXPECT_EQ(asked(0, u"/restart"_s), 0);
    EXPECT_EQ(verdict(), "Nobody has agreed yet to send the request POST /restart to app1, so the probe restart is "
                         "unknown; app1 answers; app2 and app3 are healthy on 5.35.4.");
    m_agreements.agreeForThisRun(m_watch->awaitedAgreements());
    m_watch->agreementsChanged();
    m_clock.advance(20s);
    EXPECT_GT(asked(0, u"/restart"_s), 0);
}

TEST_F(TrustTest, ACanaryPostsNothingBeforeThat)
{
    ClusterFile file = withToken();
    file.canary = Canary{.team = u"lab"_s, .channel = u"probe"_s};
    // The token was agreed for these nodes, for another file: that is no leave to post.
    m_agreements.agreeForThisRun(agreementsFor(withToken()));
    make(file).start();
    m_clock.advance(3min);
    for (const auto &request : m_http.requests)
        EXPECT_EQ(request->method, "GET") << request->url.toString().toStdString();
    EXPECT_TRUE(has(Code::SecretUntrusted));
    EXPECT_THAT(verdict(), HasSubstr("test messages for the channel lab/probe"));
    m_agreements.agreeForThisRun(m_watch->awaitedAgreements());
    m_watch->agreementsChanged();
    m_clock.advance(3min);
    EXPECT_GT(asked(0, u"/api/v4/users/me"_s), 0);
}

} // namespace
} // namespace rollcall::test
