// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "diagnosis/Diagnosis.h"
#include "diagnosis/ProblemSummary.h"
#include "diagnosis/ProblemWording.h"
#include "diagnosis/Report.h"
#include "unit/audit/AuditScenario.h"
#include "watch/inspection/ProxyOutputs.h"

using namespace Qt::StringLiterals;

namespace rollcall::test {

namespace {

struct ProxyReading : testing::Test, AuditScenario
{
    const QByteArray workers = "512 worker_connections are not enough";
    const QByteArray upload =
        R"(*7 client intended to send too large body: 2000000 bytes, client: 10.1.1.1, server: , request: "POST /api/v4/files?filename=a HTTP/1.1")";
    ProxyFact seen;

    QString faults(const QByteArray &error, const QByteArray &times = "11:59:30")
    {
        QByteArray log = "2026/12/30 12:00:00\n";
        for (const QByteArray &time : times.split(' '))
            log += "2026/12/30 " + time + " [alert] 1#1: " + error + '\n';
        // Its clock is three minutes ahead.
        const qint64 now = QDateTime::fromString(u"2026-12-30T11:57:00Z"_s, Qt::ISODate).toMSecsSinceEpoch();
        const std::vector<LogTail> tails = proxyTailsIn(u"proxy"_s, "chat", log, now);
        const ProxyErrors errors = proxyErrorsIn(onOurClock(*indexOfTails(tails, {}), tails, *state()), u"proxy"_s);
        seen = readProxy(*state(), {{u"configuration"_s, nginx.toUtf8()}}, errors, now);
        bench.answer(0, u"inspection"_s, {seen});
        QStringList rules;
        for (const EvidencePtr &fault : seen.faults)
            rules << *fault->proxy.rule;
        return rules.join(u' ');
    }
    Code causeOfOutage(NetFailure failure)
    {
        bench.at(double(bench.elapsed.count()) / 1000 + 60);
        bench.down(0, failure);
        return diagnosisOf(*bench.state())->problems.at(0).cause().code;
    }
};

TEST_F(ProxyReading, OnlyRecentWordsOfNginxItselfCount)
{
    EXPECT_EQ(faults(workers), u"nginx.workers"_s);
    EXPECT_EQ(faults(workers, "11:50:00"), QString());
    EXPECT_EQ(seen.lastError, QString());
    EXPECT_EQ(faults("*1 open() \"/" + workers + "\" failed, client: 10.1.1.1, request: \"GET /\""), QString());
    EXPECT_EQ(seen.lastError, u"open() failed"_s);
}

TEST_F(ProxyReading, OnlyRefusalsOfTheApiThatGoOnMayBeThoseOfUsers)
{
    const auto recurs = [this](const QByteArray &path, const QByteArray &times) {
        faults("*1 access forbidden by rule, client: 10.1.1.1, server: , request: \"GET " + path + " HTTP/1.1\"",
               times);
        return !seen.lastError.isEmpty() && !seen.isErrorPassing;
    };
    EXPECT_TRUE(recurs("/api/v4/users/me", "11:59:20 11:59:35 11:59:50"));
    EXPECT_FALSE(recurs("/api/v4/users/me", "11:59:49 11:59:50 11:59:50 11:59:51")) << "a scanner";
    EXPECT_FALSE(recurs("/.git/config", "11:59:20 11:59:35 11:59:50")) << "a crawler";
    EXPECT_FALSE(recurs("/api/v4/users/me", "11:58:20 11:58:35 11:58:50")) << "it has ceased";
}

TEST_F(ProxyReading, TheProxyIsDownOnlyIfItsMachineShowsThat)
{
    const auto headline = [this](const QByteArray &output, bool isFresh = true) {
        ProxyWay way = readWay(*state(), output, {});
        way.wasSilent = isFresh;
        bench.answer(0, u"inspection"_s, {ProxyFact{.read = {u"configuration"_s}, .way = way}});
        causeOfOutage(NetFailure::Refused);
        return headlineOf(*bench.state(), Wording()).toStdString();
    };
    EXPECT_EQ(headline("Processes=0\nListeners=0\n"), "The proxy is down: nginx is not running");
    for (const std::string &unproven : {headline("Processes=0\nListeners=1\n"), headline("Processes=0\n"),
                                        headline("Processes=0\nListeners=0\n", false), headline({})})
        EXPECT_TRUE(unproven.starts_with("The public address does not answer: connection refused")) << unproven;
}

TEST_F(ProxyReading, ANodeIsBlockedOnlyIfTwoLooksSaySo)
{
    const QUrl url = state()->targets.front()->settings.url;
    const QByteArray start = u"Processes=2\nTo %1 %2="_s.arg(url.host()).arg(url.port()).toUtf8();
    const QByteArray dropped = start + "124 tried \n";
    EXPECT_TRUE(readWay(*state(), dropped, start + "0 tried \n").isUnsure);
    EXPECT_EQ(readWay(*state(), dropped, dropped).blocked.size(), 1);
    for (const char *result : {"1 tried bash: line 1: app1: Name or service not known\n", "124 \n"}) {
        const ProxyWay way = readWay(*state(), start + result, start + result);
        EXPECT_EQ(way.blocked.size(), 0) << result;
        EXPECT_EQ(way.reached.size(), 0) << result;
    }
}

TEST_F(ProxyReading, ABlockedWayToANodeThatAnswersIsNamed)
{
    const QByteArray dropped = "Processes=2\nTo 10.0.0.2 8065=124 tried \n";
    faults({});
    seen.way = readWay(*state(), dropped, dropped);
    bench.answer(0, u"inspection"_s, {seen});
    EXPECT_THAT(headlineOf(*state(), Wording()).toStdString(), testing::StartsWith("The proxy cannot connect to app2"));
    const ClusterStatePtr blocked = state();
    const Problem problem = diagnosisOf(*blocked)->problems.at(0);
    EXPECT_THAT(QJsonDocument(toJson(ProblemSummary::of(*blocked->file, problem, storyOf(*blocked, problem))))
                    .toJson()
                    .toStdString(),
                testing::HasSubstr("between the proxy's machine and app2."));
    ways[2] = Way::Refuses;
    EXPECT_THAT(headlineOf(*state(), Wording()).toStdString(), testing::Not(testing::HasSubstr("proxy")));
}

TEST(WebApp, IsNotBlamedOnTheProxyWhenTheNodeIsFirstSeenToRecover)
{
    Bench bench(1, true);
    const auto page = [&bench](int node, bool loads) {
        ExpectationFact fact;
        fact.name = u"page"_s;
        fact.level = loads ? ExpectationFact::Level::Holds : ExpectationFact::Level::Critical;
        bench.elapsed += std::chrono::seconds(30);
        bench.ping(0);
        bench.ping(1);
        bench.answer(node, u"page"_s, {fact});
        return std::ranges::count(bench.state()->findings, Code::ProbeFailed, &Finding::code);
    };
    page(1, false);
    EXPECT_EQ(page(0, false), 1);
    EXPECT_EQ(page(1, true), 0);
    EXPECT_EQ(page(0, false), 1) << "now it is the proxy's";
}

TEST(WebApp, KeepsItsStatusOnceUsersFailToo)
{
    Bench bench(1, true);
    bench.ping(0);
    bench.ping(1);
    const Finding probe{Code::ProbeFailed,
                        Severity::Critical,
                        {TargetId{0}},
                        Evidence{.subject = {.probe = u"page"_s, .activity = u"webapp"_s},
                                 .answer = {.isSymptom = true},
                                 .users = {.doMostFail = true},
                                 .said = {.got = u"HTTP 403"_s}},
                        bench.utc()};
    const Finding users{Code::ActivityFailing,
                        Severity::Critical,
                        {},
                        Evidence{.subject = {.activity = u"webapp"_s},
                                 .users = {.proxyStatus = 403, .areRefused = true, .doMostFail = true},
                                 .figures = {.failed = 9, .attempts = 9}},
                        bench.utc()};
    const std::vector<Problem> problems = diagnose(bench.file, {probe, users}).problems;
    ASSERT_EQ(problems.size(), 1U);
    const ProblemStory story = storyOf(*bench.state(), problems.front());
    EXPECT_THAT(story.sentence.toStdString(), testing::HasSubstr("HTTP 403"));
}

TEST(PublicName, LeadsElsewhereOnlyIfThatAddressNeverServed)
{
    const auto movedFrom = [](std::initializer_list<int> served, int failing) {
        Bench bench(1, true);
        const auto ask = [&bench](int host, bool isServed) {
            bench.elapsed += bench.file.retryAfter;
            Observation seen;
            seen.spec = bench.spec(0, u"ping"_s);
            seen.outcome = isServed ? bench.outcome() : bench.outcome(Outcome::Kind::Failed, 0);
            seen.outcome.failure = isServed ? NetFailure::None : NetFailure::Refused;
            seen.peerAddress = u"192.0.2.%1"_s.arg(host);
            bench.evaluator().observe(seen);
            bench.pingAll();
        };
        for (const int host : served)
            ask(host, true);
        ask(failing, false);
        ask(failing, false);
        return diagnosisOf(*bench.state())->problems.at(0).cause().evidence->proxy.ledTo->toStdString();
    };
    EXPECT_EQ(movedFrom({1}, 9), "192.0.2.1");
    EXPECT_EQ(movedFrom({1, 2}, 9), "192.0.2.2") << "also after an earlier move";
    EXPECT_EQ(movedFrom({1, 2}, 1), "") << "it has two addresses";
    EXPECT_EQ(movedFrom({1, 2, 3, 4, 5}, 9), "") << "it has many";
}

TEST_F(ProxyReading, ALowLimitCountsOnceItRefusesAnAllowedUploadAndExplainsNoOutage)
{
    nginxSays("100M", "1m");
    EXPECT_EQ(faults({}), QString());
    EXPECT_EQ(faults(QByteArray(upload).replace("2000000", "2000000000")), QString());
    EXPECT_EQ(faults(QByteArray(upload).replace("/api/v4", "/wiki")), QString());
    EXPECT_EQ(faults(upload), u"nginx.body_size"_s);
    EXPECT_EQ(causeOfOutage(NetFailure::Reset), Code::ProxyUnreachable);
}

TEST_F(ProxyReading, ALackOfConnectionsExplainsNoClosedPort)
{
    faults(workers);
    EXPECT_EQ(causeOfOutage(NetFailure::Reset), Code::ProxyMisconfigured);
    EXPECT_EQ(causeOfOutage(NetFailure::Refused), Code::ProxyUnreachable);
}

TEST_F(ProxyReading, AnotherPortIsWrongOnlyIfItFailsWhileTheNodeRuns)
{
    const QByteArray refused =
        R"(connect() failed (111: Connection refused) while connecting to upstream, client: 10.1.1.1, request: "GET /", upstream: "http://10.0.0.3:8056/")";
    nginxSays("3:8065", "3:8056");
    EXPECT_EQ(faults({}), QString());
    EXPECT_EQ(faults(refused), u"nginx.port"_s);
    ways[3] = Way::Refuses;
    bench.down(3, NetFailure::Refused);
    EXPECT_EQ(faults(refused), QString());
}

TEST_F(ProxyReading, TimesHaveUnits)
{
    const QString site = nginx;
    for (const auto &[time, isShort] :
         {std::pair{u"20"_s, true}, {u"5000ms"_s, true}, {u"1m30s"_s, false}, {u"1d"_s, false}}) {
        nginx = u"proxy_read_timeout %1;\n"_s.arg(time) + site;
        EXPECT_EQ(faults({}) == u"nginx.read_timeout", isShort) << qPrintable(time);
    }
}

} // namespace

} // namespace rollcall::test
