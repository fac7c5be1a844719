// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// The built-in cluster's leak, watched over its real ports while the time is made: announced before the threshold, with
// a time that proves right.
#include "cluster/RuleSettings.h"
#include "demo/DemoCluster.h"
#include "diagnosis/checks/GoroutineChecks.h"
#include "guide/rollout/SavedGoroutines.h"
#include "health/wording/Wording.h"
#include "support/FakeClock.h"
#include "support/FakeHttp.h"
#include "unit/demo/Client.h"
#include "watch/Watch.h"
#include "watch/inspection/ReaderRunner.h"

#include <QDir>
#include <QTemporaryDir>
#include <map>

namespace rollcall::test {
namespace {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

class DemoLeakTest : public testing::Test
{
protected:
    FakeHttp::Reply ask(const HttpRequest &request)
    {
        const QUrl origin(request.url.toString(QUrl::RemovePath | QUrl::RemoveQuery));
        auto &client = m_clients[origin.toString()];
        if (!client || !client->isConnected())
            client = std::make_unique<Client>(origin);
        const RawAnswer answer = client->get(request.url.toEncoded(QUrl::RemoveScheme | QUrl::RemoveAuthority));
        return FakeHttp::recorded(answer.head + "\r\n" + answer.body);
    }
    const Finding *finding(Code code) const
    {
        const auto &findings = m_watch->state()->findings;
        const auto found = std::ranges::find(findings, code, &Finding::code);
        return found == findings.end() ? nullptr : &*found;
    }

    void watchDemo(bool isOneRound = false, bool investigates = true)
    {
        m_demo = std::make_unique<DemoCluster>(DemoCluster::Options{.nodes = 3, .clock = &m_clock});
        ASSERT_TRUE(m_demo->start().ok());
        ClusterFile file = ClusterFile::parse(m_demo->clusterFile(), u"demonstration"_s).value();
        file.rules->investigate = investigates;
        file.token.reset();
        file.database = {};
        file.canary.reset();
        file.interval = 15s;
        m_watch = std::make_unique<Watch>(
            std::move(file), m_clock, m_http, SecretStores{},
            Watch::Options{.isOneRound = isOneRound,
                           .filter = [](const ProbeSpec &spec) { return spec.isPrimary || spec.id == "metrics"_L1; },
                           .parsesInPlace = true,
                           .seed = 5,
                           .readsLogs = true});
    }

    void leak() { ASSERT_TRUE(m_demo->inject(u"goroutine-leak"_s, u"node2"_s).ok()); }

    qint64 dumpRequests() const
    {
        return std::ranges::count(m_http.requests, u"/debug/pprof/goroutine"_s,
                                  [](const auto &each) { return each->url.path(); });
    }

    std::string evidenceText() const
    {
        const ClusterStatePtr state = m_watch->state();
        const DiagnosisPtr diagnosis = diagnosisOf(*state);
        std::string text;
        for (const Problem &problem : diagnosis->problems) {
            for (const ProblemCheck &check : goroutineChecks(*state, problem, {}))
                text += check.text.toStdString();
        }
        return text;
    }

    FakeClock m_clock;
    FakeHttp m_http{m_clock, [this](const HttpRequest &request) { return ask(request); }};
    std::map<QString, std::unique_ptr<Client>> m_clients;
    std::unique_ptr<DemoCluster> m_demo;
    std::unique_ptr<Watch> m_watch;
};

TEST_F(DemoLeakTest, ItsPlaceIsNamedWithFewRequests)
{
    watchDemo();
    m_watch->start();
    m_clock.advance(2min);
    EXPECT_EQ(dumpRequests(), 0);
    leak();
    m_clock.advance(30s);
    EXPECT_THAT(evidenceText(), testing::ContainsRegex("on node2 are waiting for a plugin.*node1 has none there"));
    EXPECT_FALSE(finding(Code::GoroutinesWaiting)) << "one dump is only a moment";
    m_clock.advance(11min);
    EXPECT_EQ(dumpRequests(), 8) << "with its peer, after 0, 1, 3 and 7 minutes";
    const DiagnosisPtr diagnosis = diagnosisOf(*m_watch->state());
    ASSERT_EQ(diagnosis->problems.size(), 1U) << qPrintable(diagnosis->problems.at(1).codes().join(u' '));
    EXPECT_EQ(diagnosis->problems[0].cause().code, Code::GoroutinesWaiting);
    EXPECT_THAT(evidenceText(),
                testing::ContainsRegex("^Between two dumps of node2.* rose from .*node1 has none there"));

    const QTemporaryDir folder;
    ASSERT_TRUE(saveGoroutines(*m_watch->state(), folder.filePath(u"a.journal"_s)).ok());
    EXPECT_EQ(QDir(folder.path()).entryList({u"a.journal.goroutines-node2-*.json"_s}).size(), 1);

    ASSERT_TRUE(m_demo->mend(u"goroutine-leak"_s, u"node2"_s).ok());
    m_clock.advance(1min);
    EXPECT_TRUE(diagnosisOf(*m_watch->state())->problems.empty());
}

TEST_F(DemoLeakTest, NoDumpIsAskedForIfTheFileSaysSo)
{
    watchDemo(false, false);
    leak();
    m_watch->start();
    m_clock.advance(2min);
    EXPECT_TRUE(finding(Code::GoroutinesAbovePeers));
    EXPECT_EQ(dumpRequests(), 0);
}

TEST_F(DemoLeakTest, ASingleRoundLooksWhenItIsToldTo)
{
    watchDemo(true);
    leak();
    m_clock.advance(2min);
    m_watch->start();
    m_clock.advance(15s);
    EXPECT_EQ(dumpRequests(), 0);
    std::string atEnd;
    ReaderRunner &readers = m_watch->readers();
    QObject::connect(&readers, &ReaderRunner::idle, &readers, [&] { atEnd = evidenceText(); });
    readers.lookOnce();
    m_clock.advance(5s);
    EXPECT_THAT(atEnd, testing::HasSubstr("waiting for a plugin"));
}

TEST_F(DemoLeakTest, IsAnnouncedBeforeTheThresholdWithATimeThatProvesRight)
{
    m_demo = std::make_unique<DemoCluster>(DemoCluster::Options{.nodes = 3, .clock = &m_clock});
    ASSERT_TRUE(m_demo->start().ok());
    Result<ClusterFile> file = ClusterFile::parse(m_demo->clusterFile(), u"demonstration"_s);
    ASSERT_TRUE(file.ok()) << file.error().message.toStdString();
    Watch::Options options{.filter = [](const ProbeSpec &spec) { return spec.isPrimary || spec.id == "metrics"_L1; },
                           .parsesInPlace = true};
    m_watch = std::make_unique<Watch>(std::move(file).value(), m_clock, m_http, SecretStores{}, std::move(options));
    m_watch->start();
    m_clock.advance(2min);
    EXPECT_FALSE(finding(Code::GoroutinesRising));
    ASSERT_TRUE(m_demo->inject(u"goroutine-leak"_s, u"node2"_s).ok());

    TimePoint announcedAt;
    EvidencePtr evidence;
    QString sentence;
    const TimePoint began = m_clock.now();
    while (!finding(Code::NodeGoroutinesOverThreshold)) {
        ASSERT_LT(m_clock.now() - began, 30min) << "it never gets there";
        m_clock.advance(5s);
        const Finding *rising = finding(Code::GoroutinesRising);
        if (!rising || evidence)
            continue;
        announcedAt = m_clock.now();
        evidence = rising->evidence;
        sentence = Wording().message(m_watch->file(), *rising);
        EXPECT_EQ(rising->targets, std::vector{TargetId{1}});
    }
    ASSERT_TRUE(evidence) << "not announced before it was there";
    const double took = std::chrono::duration<double>(m_clock.now() - announcedAt).count();
    EXPECT_GT(took, 5 * 60) << "time to do something";
    EXPECT_GE(took, *evidence->figures.earliestSeconds);
    EXPECT_LE(took, evidence->figures.latestSeconds->value_or(0));
    EXPECT_NEAR(took, *evidence->figures.timeToThreshold, 0.25 * took);
    EXPECT_TRUE(sentence.contains("reach the threshold in about"_L1)) << sentence.toStdString();
}

} // namespace
} // namespace rollcall::test
