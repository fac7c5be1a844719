// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/Outbox.h"
#include "alerts/AlertText.h"
#include "incidents/IncidentTracker.h"
#include "support/FakeHttp.h"
#include "support/PrintTo.h"
#include "support/StateFixtures.h"
#include "support/WaitFor.h"
#include <QJsonDocument>
#include <QTemporaryDir>
#include <gtest/gtest.h>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

using namespace std::chrono_literals;

class OutboxTest : public testing::Test
{
protected:
    OutboxTest() { start(); }

    void start()
    {
        outboxes.push_back(
            std::make_unique<Outbox>(means, access, folder.filePath(clusterFolder), folder.filePath(trail)));
        trackers.erase(outboxes.back().get());
    }
    void restart()
    {
        outboxes.clear();
        start();
    }
    void mend() { cluster = test::ClusterFixture(u"production"_s, 3, clock); }
    void run(std::chrono::seconds length)
    {
        for (; length > 0s; --length) {
            for (const auto &outbox : outboxes) {
                const ClusterStatePtr state = cluster.state();
                trackers[outbox.get()].take(*state);
                outbox->turn(state, trackers[outbox.get()], silences, step, recorder);
                waitForDisk();
            }
            clock.advance(1s);
            waitForDisk();
        }
    }
    void waitForDisk()
    {
        ASSERT_TRUE(test::waitFor([this] { return std::ranges::none_of(outboxes, &Outbox::isWaitingForDisk); }));
    }
    QString events() const
    {
        QStringList names;
        for (const QJsonObject &alert : got)
            names << alert["event"_L1].toString();
        return names.join(u' ');
    }

    QTemporaryDir folder;
    QString clusterFolder = u"production"_s;
    QString trail = u"first.trail"_s;
    test::FakeClock clock;
    test::FakeHttp::Reply reply = test::FakeHttp::answer(200, "ok");
    QList<QJsonObject> got;
    test::FakeHttp http{clock, [this](const HttpRequest &request) {
                            if (request.body.contains("unwelcome"))
                                return test::FakeHttp::answer(400, "refused");
                            if (reply.result.status == 200)
                                got << QJsonDocument::fromJson(request.body).object();
                            return reply;
                        }};
    Agreements agreements;
    AlertMeans means{clock, http, {}, agreements, folder.path()};
    ChannelAccess access{{.kind = u"webhook"_s}, u"none"_s, Secret("http://127.0.0.1/hooks/abcdefghij")};
    test::ClusterFixture cluster{u"production"_s, 3, clock};
    AlertSilences silences;
    std::map<const Outbox *, IncidentTracker> trackers; ///< each stands for a process
    QJsonObject step;
    OtherSender recorder;
    std::vector<std::unique_ptr<Outbox>> outboxes;
};

TEST_F(OutboxTest, AnotherProcessTakesOverWithoutRepeating)
{
    start();
    cluster.breakDown(1);
    run(4s);
    EXPECT_EQ(events(), u"opened"_s);
    outboxes.erase(outboxes.begin());
    run(60s);
    mend();
    run(40s);
    ASSERT_EQ(events(), u"opened resolved"_s);
    EXPECT_GE(got.at(1)["durationSeconds"_L1].toInt(), 64);
}

TEST_F(OutboxTest, AProcessThatDoesNotSendSeesThatTheGuidesAlertIsOut)
{
    cluster.breakDown(1);
    run(10s);
    start();
    run(10s);
    EXPECT_FALSE(outboxes[1]->hasAlertOfGuide()) << "another alert is not enough";
    cluster.add(Code::UpgradeStopped, {});
    run(10s);
    EXPECT_FALSE(outboxes[1]->owesMessages());
    EXPECT_TRUE(outboxes[1]->hasAlertOfGuide() && !outboxes[1]->hasQueued());
}

TEST_F(OutboxTest, TheProcessThatSeesMoreGetsTheTurn)
{
    cluster.breakDown(1);
    run(10s);
    start();
    outboxes[1]->setPreferred(true);
    run(15s);
    EXPECT_TRUE(outboxes[1]->owesMessages() && !outboxes[0]->owesMessages());
    outboxes.pop_back();
    mend();
    run(60s);
    EXPECT_EQ(events(), u"opened resolved"_s);
}

TEST_F(OutboxTest, AProblemThatSpreadsEndsWithItsLastNode)
{
    cluster.breakDown(1);
    run(10s);
    cluster.breakDown(2);
    run(70s);
    EXPECT_EQ(events(), u"opened changed"_s);
    mend();
    cluster.breakDown(2);
    run(70s);
    EXPECT_EQ(events(), u"opened changed changed"_s);
    mend();
    run(40s);
    ASSERT_EQ(events(), u"opened changed changed resolved"_s);
    EXPECT_EQ(got.at(0)["problem"_L1]["id"_L1], got.at(3)["problem"_L1]["id"_L1]);
}

TEST_F(OutboxTest, WhatCannotBeMeasuredAnyMoreIsNotCalledResolved)
{
    cluster.clockSkew(0);
    run(60s);
    mend();
    cluster.breakDown(0);
    run(60s);
    ASSERT_EQ(events(), u"opened opened resolved"_s);
    const AlertText text = textOfAlert(got.last());
    EXPECT_TRUE(text.title.startsWith(u"NO LONGER CHECKED"));
    EXPECT_TRUE(bodyOf(text).contains(u"Still open: app1 is down"));
}

TEST_F(OutboxTest, ARefusedMessageDoesNotHoldBackTheOthersForEver)
{
    step = QJsonObject{{u"id"_s, u"unwelcome"_s}};
    cluster.breakDown(1);
    run(240s);
    ASSERT_EQ(events(), u"opened"_s);
    EXPECT_EQ(got.at(0)["dropped"_L1].toInt(), 1);
    EXPECT_EQ(outboxes[0]->trouble(), QString());
}

TEST_F(OutboxTest, OneAddressGetsWhatEachOfItsEntriesAsksFor)
{
    access.channel.minSeverity = u"critical"_s;
    restart();
    access.channel.minSeverity.clear();
    trail = u"second.trail"_s;
    start();
    cluster.clockSkew(0);
    run(60s);
    EXPECT_EQ(events(), u"opened"_s);
}

TEST_F(OutboxTest, FlappingIsToldOnce)
{
    for (int i = 0; i < 15; ++i) {
        cluster.breakDown(1);
        run(15s);
        mend();
        run(15s);
    }
    run(400s);
    EXPECT_EQ(events(), u"opened changed resolved"_s);
}

class FlappingDatabase : public OutboxTest
{
protected:
    FlappingDatabase()
    {
        for (int i = 0; i < 7; ++i)
            flap(u"reset"_s, false);
        EXPECT_TRUE(got.last().value("detail"_L1).toString().contains(u"comes and goes"));
        got.clear();
    }
    void stopPosts()
    {
        cluster.add(
            Code::ActivityFailing, {0, 1, 2},
            {.subject = {.activity = u"post"_s}, .users = {.doMostFail = true, .needs = QStringList{u"database"_s}}});
    }
    void flap(const QString &reason, bool isOutage)
    {
        // Not on all nodes, which would be an outage by itself.
        cluster.add(Code::ComponentFailed, {0, 1},
                    {.subject = {.component = u"database"_s},
                     .log = LoggedFinding{.evidence = Evidence{.said = {.reason = reason}}}});
        if (isOutage)
            stopPosts();
        run(15s);
        mend();
        run(15s);
    }
};

TEST_F(FlappingDatabase, AnOutageIsSentOnce)
{
    for (const bool isOutage : {true, false, false, true})
        flap(u"reset"_s, isOutage);
    ASSERT_EQ(events(), u"changed"_s);
    EXPECT_EQ(got.at(0)["impact"_L1]["level"_L1].toString(), u"outage"_s);
}

TEST_F(FlappingDatabase, AnotherReasonIsSentOnce)
{
    flap(u"refused"_s, false);
    EXPECT_EQ(events(), u"changed"_s);
    restart();
    for (const QString &reason : {u"reset"_s, u"reset"_s, u"refused"_s})
        flap(reason, false);
    EXPECT_EQ(events(), u"changed"_s);
}

TEST_F(FlappingDatabase, AnOutageWhileItWorksIsSent)
{
    flap(u"reset"_s, true);
    got.clear();
    stopPosts();
    run(50s);
    ASSERT_EQ(got.size(), 1);
    EXPECT_EQ(got.at(0)["problem"_L1]["code"_L1].toString(), u"activity.failing"_s);
    EXPECT_FALSE(got.at(0).contains("detail"_L1)) << "this one was not seen to come and go";
}

TEST_F(OutboxTest, RetriesInOrderAndSaysThatItFails)
{
    reply = test::FakeHttp::answer(500, "no hook abcdefghij");
    cluster.breakDown(1);
    run(20s);
    mend();
    run(60s);
    EXPECT_LE(http.requests.size(), 6U);
    EXPECT_EQ(outboxes[0]->trouble(), u"HTTP 500: no hook …"_s);
    reply = test::FakeHttp::answer(200, "ok");
    run(33s);
    ASSERT_EQ(events(), u"opened resolved"_s);
    EXPECT_EQ(outboxes[0]->trouble(), QString());
    EXPECT_TRUE(textOfAlert(got.first()).title.startsWith(u"ALREADY OVER"));
    EXPECT_FALSE(bodyOf(textOfAlert(got.first())).contains(u"First step"));
}

TEST_F(OutboxTest, WhatMayHaveArrivedIsSeldomRepeatedAndLetsOthersPass)
{
    reply = test::FakeHttp::failure(NetFailure::Timeout);
    reply.result.timings.connect = 1ms;
    reply.after = 19s;
    cluster.breakDown(1);
    run(240s);
    EXPECT_EQ(http.requests.size(), 2U);
    mend();
    run(35s);
    EXPECT_EQ(http.requests.size(), 3U);
    reply = test::FakeHttp::answer(200, "ok");
    run(300s);
    EXPECT_EQ(events(), u"resolved"_s);
}

TEST_F(OutboxTest, AProcessThatIsSuspendedLosesItsTurn)
{
    start();
    run(5s);
    std::unique_ptr<Outbox> suspended = std::move(outboxes.front());
    outboxes.erase(outboxes.begin());
    cluster.breakDown(1);
    run(30s);
    EXPECT_EQ(events(), u"opened"_s);
    outboxes.push_back(std::move(suspended));
    run(30s);
    mend();
    run(40s);
    EXPECT_EQ(events(), u"opened resolved"_s);
}

TEST_F(OutboxTest, OpenAndWaitingAlertsFollowANewUrlAndANewName)
{
    reply = test::FakeHttp::answer(404, "gone");
    cluster.breakDown(1);
    run(10s);
    access.url = Secret("http://127.0.0.1/hooks/second");
    outboxes[0]->moveTo(access, folder.filePath(clusterFolder));
    run(3s);
    EXPECT_EQ(http.requests.back()->url.path(), u"/hooks/second"_s);
    access.url = Secret("http://127.0.0.1/hooks/third");
    clusterFolder = u"renamed"_s;
    reply = test::FakeHttp::answer(200, "ok");
    mend();
    restart();
    run(40s);
    EXPECT_EQ(events(), u"opened resolved"_s);
    EXPECT_EQ(QDir(folder.filePath(u"production"_s)).entryList(QDir::Files), QStringList());
}

TEST_F(OutboxTest, NeitherMessageNorQueueNamesAPerson)
{
    cluster.add(Code::NodeUnhealthy, {0}, {.said = {.message = u"no mail to joe@example.com"_s}});
    run(10s);
    ASSERT_EQ(events(), u"opened"_s);
    QFile queue(QDir(folder.filePath(clusterFolder)).entryInfoList({u"*.json"_s}).at(0).filePath());
    ASSERT_TRUE(queue.open(QFile::ReadOnly));
    for (const QByteArray &text : {http.requests.at(0)->body, queue.readAll()})
        EXPECT_TRUE(text.contains("no mail to") && !text.contains("joe")) << text.constData();
}

TEST_F(OutboxTest, ANewReceiverLearnsOfWhatIsOpen)
{
    cluster.breakDown(1);
    run(10s);
    access.url = Secret("http://127.0.0.1/hooks/second");
    for (int restarts = 0; restarts < 2; ++restarts) {
        restart();
        run(10s);
        EXPECT_EQ(events(), u"opened changed"_s);
    }
}

TEST_F(OutboxTest, PagerDutyIsResolvedOnlyWithProof)
{
    access.channel.kind = u"pagerduty"_s;
    access.key = Secret("made-up");
    restart();
    cluster.clockSkew(0);
    run(10s);
    mend();
    cluster.target(0).facts.clock->isCurrent = false;
    run(60s);
    ASSERT_EQ(got.size(), 1);
    mend();
    run(40s);
    ASSERT_EQ(got.size(), 2);
    EXPECT_EQ(got.at(0)["event_action"_L1].toString(), u"trigger"_s);
    EXPECT_EQ(got.at(1), (QJsonObject{{u"routing_key"_s, u"made-up"_s},
                                      {u"event_action"_s, u"resolve"_s},
                                      {u"dedup_key"_s, got.at(0)["dedup_key"_L1]}}));
}

TEST_F(OutboxTest, AnUnconfirmedEndRestsUntilTheChannelWorks)
{
    const QJsonObject end = newAlert(u"resolved"_s, u"a"_s, clock.utc());
    AlertQueue queue(clock, {});
    queue.add(end);
    int attempts = 0;
    for (; attempts < 10 && !queue.next().isEmpty(); ++attempts, clock.advance(1h))
        queue.settle(end, {false, {}, {}, AlertReceipt::Failure::Unconfirmed});
    EXPECT_EQ(attempts, 4);
    QJsonObject stored;
    queue.storeIn(stored);
    queue = AlertQueue(clock, stored);
    EXPECT_TRUE(queue.next().isEmpty());
    queue.settle({{u"problem"_s, QJsonObject{{u"id"_s, u"other"_s}}}}, {true});
    EXPECT_EQ(queue.next(), end);
}

TEST_F(OutboxTest, ARefusedLoginWaitsForLongOrForANewPassword)
{
    AlertQueue queue(clock, {});
    queue.add(testAlert(u"a"_s, clock.utc()));
    queue.settle(queue.next(), {false, u"535"_s, {}, AlertReceipt::Failure::LoginRefused});
    clock.advance(29min);
    EXPECT_TRUE(queue.next().isEmpty());
    EXPECT_EQ(queue.trouble(), u"535"_s);
    queue.retryNow();
    EXPECT_FALSE(queue.next().isEmpty());
}

TEST_F(OutboxTest, RetryAfterHoldsAcrossARestart)
{
    reply = test::FakeHttp::answer(429, {}, "Retry-After: Fri, 20 Nov 2026 20:01:00 GMT\r\n");
    cluster.breakDown(1);
    run(10s);
    restart();
    run(50s);
    EXPECT_EQ(http.requests.size(), 1U);
    reply = test::FakeHttp::answer(429, {}, "Retry-After: 100\r\n");
    run(99s);
    EXPECT_EQ(http.requests.size(), 2U);
    run(10s);
    EXPECT_EQ(http.requests.size(), 3U);
}

TEST_F(OutboxTest, AFullQueueSaysWhatItDropped)
{
    reply = test::FakeHttp::answer(429, {}, "Retry-After: 110\r\n");
    run(1s);
    for (int i = 0; i < 103; ++i) {
        step = QJsonObject{{u"id"_s, i}};
        run(1s);
    }
    reply = test::FakeHttp::answer(200, "ok");
    run(10s);
    ASSERT_FALSE(got.isEmpty());
    EXPECT_EQ(got.at(0)["dropped"_L1].toInt(), 6) << "five are too many, and an opening goes with its end";
}

TEST_F(OutboxTest, MaintenanceAndAcknowledgementsHoldItBack)
{
    Incident known;
    known.id = 7;
    known.openedAt = clock.utc();
    known.targets << u"app2"_s;
    known.acknowledgement = Acknowledgement{u"ops"_s, u"known"_s, clock.utc(), clock.utc().addSecs(60)};
    cluster.breakDown(1);
    known.evidence = cluster.findings.front().evidence;
    silences = AlertSilences::from(
        AlertSilences{{{u"1"_s, u"work"_s, {}, clock.utc().addSecs(50), clock.utc().addSecs(120)}}, {known}}.stored());
    run(149s); // two intervals beyond its end
    EXPECT_EQ(events(), QString());
    run(6s);
    EXPECT_EQ(events(), u"opened"_s);
}

TEST_F(OutboxTest, NoNodeIsDownWhileThisComputerIsOffline)
{
    cluster.breakDown(1).isOffline = true;
    run(60s);
    EXPECT_EQ(events(), QString());
}

TEST_F(OutboxTest, WarningsCanBeLeftOut)
{
    access.channel.minSeverity = u"critical"_s;
    restart();
    cluster.clockSkew(0);
    run(60s);
    EXPECT_EQ(events(), QString());
    cluster.breakDown(1);
    run(5s);
    EXPECT_EQ(events(), u"opened"_s);
}

/// The fixture's outbox is a window's. The recorder has its own view, incidents and folder.
class OneSender : public OutboxTest
{
protected:
    using enum OtherSender::Presence;

    void runBoth(std::chrono::seconds length)
    {
        for (; length > 0s; --length) {
            const ClusterStatePtr state = isBlind ? well.state() : cluster.state();
            incidents.take(*state);
            there.turn(state, incidents, silences, {});
            ASSERT_TRUE(test::waitFor([this] { return !there.isWaitingForDisk(); }));
            const QJsonValue alerts = served(0s).value(outboxes[0]->name());
            recorder = {alerts.isArray() ? Serving : None, alerts.toArray()};
            run(1s);
        }
    }
    QJsonObject served(std::chrono::seconds age) const
    {
        const QFileInfo lock(folder.filePath(u"there/%1.json.lock"_s.arg(there.name())));
        return OtherSender::servedIn(lock.path(), lock.lastModified().addSecs(age.count()));
    }

    test::ClusterFixture well{u"production"_s, 3, clock};
    bool isBlind = false;
    IncidentTracker incidents;
    Outbox there{means, access, folder.filePath(u"there"_s), folder.filePath(u"there.trail"_s)};
};

TEST_F(OneSender, ALongFaultIsToldOnce)
{
    cluster.breakDown(1);
    runBoth(150s);
    restart();
    runBoth(150s);
    EXPECT_FALSE(outboxes[0]->owesMessages());
    mend();
    runBoth(60s);
    recorder = {Lost};
    run(60s);
    EXPECT_EQ(events(), u"opened resolved"_s);
}

TEST_F(OneSender, TheWindowGoesOnWithTheAlertOfALostRecorder)
{
    cluster.breakDown(1);
    runBoth(20s);
    recorder = {Lost};
    run(100s);
    EXPECT_EQ(events(), u"opened"_s);
    cluster.breakDown(2);
    run(20s);
    mend();
    run(60s);
    ASSERT_EQ(events(), u"opened opened resolved resolved"_s);
    EXPECT_EQ(got.at(2)[u"problem"][u"id"], got.at(0)[u"problem"][u"id"]);
}

TEST_F(OneSender, WhatTheRecorderCannotSeeIsSent)
{
    isBlind = true;
    cluster.breakDown(1);
    runBoth(55s);
    EXPECT_EQ(events(), QString());
    runBoth(45s);
    mend();
    runBoth(60s);
    EXPECT_EQ(events(), u"opened resolved"_s);
}

TEST_F(OneSender, AShortFaultWhileTheRecorderDiesIsSent)
{
    runBoth(5s);
    cluster.breakDown(1);
    run(8s);
    mend();
    recorder = {Awaited};
    run(15s);
    recorder = {Lost};
    run(60s);
    EXPECT_EQ(events(), u"opened resolved"_s);
}

TEST_F(OneSender, WhatBothOpenedIsEndedByTheRecorder)
{
    cluster.breakDown(1);
    run(10s);
    runBoth(20s);
    mend();
    runBoth(60s);
    EXPECT_EQ(events(), u"opened opened resolved"_s);
}

TEST_F(OneSender, AHoldAndAWaitingStepAreSentAtOnce)
{
    isBlind = true;
    cluster.add(Code::UpgradeHeld, {0});
    step = QJsonObject{{u"id"_s, u"guide-1"_s}};
    runBoth(10s);
    EXPECT_EQ(events(), u"opened opened"_s);
}

TEST_F(OneSender, ALaptopThatGoesOfflinePagesNobody)
{
    runBoth(5s);
    recorder = {Lost};
    cluster.offline();
    run(120s);
    EXPECT_EQ(events(), QString());
    recorder = {};
    run(10s);
    EXPECT_EQ(events(), u"opened"_s);
}

TEST_F(OneSender, ASuspendedOrRefusedRecorderServesNothing)
{
    runBoth(5s);
    EXPECT_EQ(served(5s).size(), 1);
    EXPECT_EQ(served(15s).size(), 0);
    reply = test::FakeHttp::answer(503, "no");
    cluster.breakDown(1);
    runBoth(20s);
    EXPECT_EQ(recorder.presence, None);
    EXPECT_TRUE(outboxes[0]->owesMessages());
}

} // namespace

} // namespace rollcall
