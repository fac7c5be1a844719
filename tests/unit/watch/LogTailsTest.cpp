// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "watch/LogTails.h"
#include "Cluster.h"
#include "cluster/RuleSettings.h"
#include "diagnosis/Diagnosis.h"
#include "health/wording/Wording.h"
#include "logs/LogIndexer.h"
#include "logs/LogJudge.h"
#include "support/FindingSamples.h"
#include "support/Places.h"
#include "support/WaitFor.h"
#include "watch/TailFacts.h"
#include "watch/replay/Replay.h"

#include <gmock/gmock.h>

namespace rollcall::test {

using namespace Qt::StringLiterals;

namespace {

TEST_F(WatchTest, LogsAreAskedForOnceAMinuteAndLessOftenAfterTimeouts)
{
    ClusterFile file = makeFile();
    file.token = SecretReference{SecretReference::Kind::Environment, u"TOKEN"_s};
    m_environment.secrets[u"TOKEN"_s] = "abcdefghijklmnopqrstuvwxyz";
    m_replies[u"/api/v4/logs"_s] = FakeHttp::answer(200, R"(["a line"])");
    make(file).start();
    int fetched = 0;
    QObject::connect(&m_watch->logs(), &LogTails::changed, m_watch.get(), [&fetched] { ++fetched; });
    m_watch->logs().setFollowing(true);
    const auto requests = [this] {
        return std::ranges::count(m_http.requests, u"page=0&logs_per_page=500"_s,
                                  [](const auto &each) { return each->url.query(); });
    };
    std::vector<qint64> minutes;
    for (int count = 1; count <= 5; ++count) {
        for (int second = 0; second < 600 && requests() < count; ++second)
            m_clock.advance(1s);
        minutes.push_back((m_clock.now() - m_begin) / 1min);
        m_clock.advance(21s);
        ASSERT_TRUE(waitFor([&] { return fetched == count; }));
        if (count == 2)
            m_replies[u"/api/v4/logs"_s] = FakeHttp::hang();
    }
    EXPECT_THAT(minutes, testing::ElementsAre(0, 1, 2, 4, 8));
    EXPECT_EQ(m_watch->state()->state, State::Ok);
}

TEST_F(WatchTest, AnUpgradedNodeShowsTheErrorsThatOnlyItsNewVersionLogs)
{
    runRound(makeFile(1));
    ClusterState state = *m_watch->state();
    state.plannedWork.upgrade = {u"5.34.0"_s, u"5.35.4"_s, state.utc};
    LogIndexer indexer({});
    indexer.beginFile(u"log"_s, u"app1"_s);
    indexer.take("error [2026-11-20 19:00:00 Z] Old 1\ninfo [2026-11-20 19:01:00 Z] Server is initializing...\n"
                 "error [2026-11-20 19:02:00 Z] Old 2\nerror [2026-11-20 19:03:00 Z] Fresh 3\n");
    const LogIndexPtr index = indexer.finish();
    const auto patterns = [&] { return tailFacts(*index, state)[u"app1"_s].newPatterns; };
    EXPECT_EQ(patterns(), QStringList{u"Fresh #"_s});

    const auto node = std::make_shared<TargetState>(*state.targets[0]);
    state.targets[0] = node;
    node->facts.reachability.kind = Reachability::Kind::Down;
    EXPECT_EQ(patterns(), QStringList()) << "another version may have logged them";

    node->facts.reachability.kind = Reachability::Kind::Answers;
    const QDateTime changedAt = QDateTime::fromString(u"2026-11-20T19:00:30Z"_s, Qt::ISODate);
    state.plannedWork = {.reconfiguringUntil = changedAt.addMSecs(state.file->rules->upgradeLimit.count())};
    EXPECT_EQ(patterns(), QStringList());
    node->facts.restarts = {{{}, TimePoint() + 20s, changedAt.addSecs(40)}};
    EXPECT_EQ(patterns(), QStringList{u"Fresh #"_s});
}

TEST_F(WatchTest, AnErrorBelongsToTheVersionThatLoggedItAndAStartIsComparedWithAStart)
{
    runRound(makeFile(1));
    ClusterState state = *m_watch->state();
    const auto node = std::make_shared<TargetState>(*state.targets[0]);
    state.targets[0] = node;
    const QDateTime since = QDateTime::fromString(u"2026-11-20T19:00:00Z"_s, Qt::ISODate);
    state.plannedWork.upgrade = {u"5.34.0"_s, u"5.35.4"_s, since};
    const auto line = [&since](int second, const char *level, const char *text) {
        return u"%1 [%2] %3\n"_s.arg(QLatin1StringView(level), since.addSecs(second).toString(Qt::ISODate),
                                     QLatin1StringView(text));
    };
    const auto start = [&line](int second) {
        return QString(line(second, "info", "Server is initializing...") +
                       line(second + 2, "info", "Server is listening on [::]:8065"));
    };
    const auto patternsIn = [&state](const QString &log) {
        LogIndexer indexer({});
        indexer.beginFile(u"log"_s, u"app1"_s);
        indexer.take(log.toUtf8());
        return tailFacts(*indexer.finish(), state)[u"app1"_s].newPatterns;
    };
    const QString earlier = line(-50, "info", "Some job has run");
    const QString started = start(10) + line(13, "error", "Greeting went wrong");
    EXPECT_EQ(patternsIn(earlier + started), QStringList()) << "the old version's start is not in the log";
    EXPECT_EQ(patternsIn(start(-900) + started), QStringList{u"Greeting went wrong"_s});
    EXPECT_EQ(patternsIn(earlier + started + line(200, "error", "Greeting went wrong")),
              QStringList{u"Greeting went wrong"_s});

    // The log was read before the rollback restarted the node, so it is all of the version that is gone.
    state.plannedWork.isRollback = true;
    const QString undone = earlier + start(-30) + line(100, "error", "Upload went wrong");
    EXPECT_EQ(patternsIn(undone), QStringList());
    node->facts.restarts = {{TimePoint(), TimePoint() + 20s, since.addSecs(130)}};
    EXPECT_EQ(patternsIn(undone), QStringList());
    EXPECT_EQ(patternsIn(undone + start(120) + line(125, "error", "Column is missing")),
              QStringList{u"Column is missing"_s});
}

TEST(RecordedFaultyCApp, IsOverOnceTheNodeIsReady)
{
    LogIndexer indexer({});
    indexer.beginFile(u"wso2carbon.log"_s, u"app1"_s);
    indexer.take(readData(u"wso2-mi/recorded/faulty-capp.log"_s));
    const auto index = indexer.finish();
    EXPECT_FALSE(judgeLog(*index, {.running = {u"app1"_s}}).findings.at(0).isOver);
    const std::vector<LogFinding> found = judgeLog(*index, {.ready = {u"app1"_s}}).findings;
    ASSERT_EQ(found.size(), 1U);
    EXPECT_EQ(found[0].severity, Severity::Info);
    const Finding finding{found[0].code, found[0].severity, {TargetId{0}}, found[0].evidence, {}};
    EXPECT_THAT(Wording().message(sampleFile(), finding).toStdString(),
                testing::ContainsRegex("TaxMediator.*this is over"));
}

TEST_F(WatchTest, WhatIsOverComesLastAndIsMarked)
{
    runRound(makeFile(1));
    const ClusterState &state = *m_watch->state();
    LogIndexer indexer({});
    indexer.beginFile(u"log"_s, u"app1"_s);
    for (const int age : {130, 125, 120, 115, 110, 10})
        indexer.take(u"error [%1] %2\n"_s
                         .arg(state.utc.addSecs(-age).toString(Qt::ISODate),
                              age > 10 ? u"in a read-only transaction"_s : u"deadlock detected"_s)
                         .toUtf8());
    const std::vector<LoggedFinding> logged = tailFacts(*indexer.finish(), state)[u"app1"_s].findings;
    ASSERT_EQ(logged.size(), 2U);
    const std::vector<Finding> findings{
        {Code::LogDatabaseReadOnly, Severity::Warning, {TargetId{0}}, logged[1].evidence, {}},
        {Code::LogDatabaseTimeout, Severity::Warning, {TargetId{0}}, logged[0].evidence, {}}};
    EXPECT_EQ(logged[0].code, Code::LogDatabaseTimeout);
    EXPECT_EQ(diagnose(*state.file, findings).problems.front().cause(), findings.back());
    EXPECT_EQ(Wording().shortReason(findings.front()), u"earlier: database refused writes"_s);
}

TEST(RecordedPortTaken, ThePortExplainsWhyTheNodeIsMissing)
{
    const auto opened = Replay::open(dataPath(u"mattermost/port-taken.recording"_s));
    ASSERT_TRUE(opened.ok());
    Replay &replay = *opened.value();
    QStringList said;
    for (Result<bool> went = replay.next(); went && went.value(); went = replay.next()) {
        for (const Finding &finding : replay.state()->findings)
            said.append(Wording().message(*replay.state()->file, finding));
    }
    EXPECT_FALSE(said.filter(u"app2 is missing"_s).filter(u"another program has port 8065"_s).isEmpty());
}

TEST_F(WatchTest, ALicenceThatEndsSoonIsAWarning)
{
    for (const int days : {31, 29}) {
        m_replies[u"/api/v4/license/client"_s] = FakeHttp::answer(
            200, uR"({"IsLicensed":"true","ExpiresAt":"%1"})"_s.arg(m_clock.utc().addDays(days).toMSecsSinceEpoch())
                     .toUtf8());
        make(makeFile()).start();
        m_clock.advance(30s);
        EXPECT_EQ(has(Code::LicenseExpires), days < 30);
    }
}

} // namespace

} // namespace rollcall::test
