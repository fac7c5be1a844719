// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Single stories whose right result is known, told through every output of a watch.
#include "UsedSite.h"
#include "commands/CommandWatch.h"
#include "commands/WindowHistory.h"
#include "history/ClusterHistory.h"
#include "history/HistoryHandover.h"
#include "history/StoredHistory.h"
#include "history/transfer/HistoryExcerpt.h"
#include "incidents/IncidentTracker.h"
#include "support/WaitFor.h"

#include <gmock/gmock.h>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using testing::HasSubstr;
using testing::Not;

namespace rollcall::test {
namespace {

std::string eventsOf(const UsedSite &site)
{
    QStringList names;
    for (const QJsonObject &alert : site.alerts)
        names << (alert[u"unverified"].toBool() ? u"unverified"_s : alert[u"event"].toString());
    return names.join(u' ').toStdString();
}

double secondsOf(UsedSite &site, const char *kind)
{
    return site.summary().value(QString(QLatin1StringView(kind) + "Seconds"_L1)).toDouble(-1);
}

std::string titleOf(const QJsonObject &incident)
{
    return incident[u"title"].toString().toStdString();
}

void answerForProxy(UsedSite &site, const FakeHttp::Reply &reply)
{
    site.intercept = [&site, reply](const HttpRequest &request) {
        return site.isToProxy(request) ? reply : UsedSite::Answer();
    };
}

TEST(OneIncident, TwoPartsThatFailHaveEachTheirOwnImpact)
{
    UsedSite site(UsedSite::Busy);
    site.set(u"s3-down"_s, true);
    site.run(70s);
    site.suffer(u"redis-down"_s, 90s);
    site.run(1min);
    site.set(u"s3-down"_s, false);
    site.runUntilCalm();
    const QList<QJsonObject> all = site.incidents();
    ASSERT_EQ(all.size(), 2);
    EXPECT_THAT(titleOf(all[0]), testing::StartsWith("Uploads failed"));
    EXPECT_THAT(titleOf(all[1]), testing::ContainsRegex("could not post.*Redis"));
    EXPECT_NEAR(all[1][u"watchedSeconds"].toInt(), 90, 10);
    EXPECT_NEAR(all[0][u"failedRequests"].toInt() + all[1][u"failedRequests"].toInt(), double(site.users->failures()),
                5);
    EXPECT_THAT(site.transcript(), Not(HasSubstr("post: the S3")));
}

TEST(OneIncident, StaysOpenWhileItCannotBeChecked)
{
    UsedSite site(UsedSite::Quiet);
    site.users->avoided = {u"read"_s, u"post"_s, u"upload"_s};
    site.set(u"plugin-fails:node2"_s, true);
    site.run(3min);
    site.suffer(u"token-rejected:all"_s, 3min);
    site.run(3min);
    const QList<QJsonObject> all = site.incidents();
    ASSERT_EQ(all.size(), 2);
    EXPECT_EQ(all[0][u"code"].toString(), u"plugin.failed"_s);
    EXPECT_TRUE(all[0][u"closedAt"].isNull());
    EXPECT_THAT(eventsOf(site), HasSubstr("unverified"));
}

TEST(OneIncident, ACrashThatHarmsNobodyTakesOnNoOtherImpact)
{
    UsedSite site(UsedSite::Busy);
    site.set(u"node-crash:node3"_s, true);
    site.run(1min);
    site.suffer(u"s3-down"_s, 90s);
    const QList<QJsonObject> all = site.incidents();
    ASSERT_EQ(all.size(), 2);
    EXPECT_TRUE(all[0][u"impact"].isNull());
    EXPECT_THAT(all[1][u"impact"].toString().toStdString(), HasSubstr("ploads"));
}

TEST(OneIncident, AnUnstableNodeIsGroupedAlikeInAlertsAndHistory)
{
    UsedSite site(UsedSite::Quiet);
    for (int i = 0; i < 4; ++i) {
        site.suffer(u"node-crash:node2"_s, 45s);
        site.run(55s);
    }
    EXPECT_THAT(site.transcript(), HasSubstr("comes and goes"));
    EXPECT_EQ(site.incidents().size(), QString::fromStdString(eventsOf(site)).count(u"opened"));
}

TEST(OneIncident, NodesThatKeepStoppingAreAllNamedAndThenOnlyRestarted)
{
    UsedSite site(UsedSite::Quiet, 1, [](QJsonObject &file) {
        file[u"interval"] = u"2s"_s;
        file[u"retryAfter"] = u"500ms"_s;
        file.remove(u"publicUrl");
    });
    for (int i = 0; i < 5; ++i) {
        site.suffer(u"node-crash:all"_s, 8s);
        site.run(12s);
    }
    site.run(3min);
    SCOPED_TRACE(site.transcript());
    ASSERT_EQ(eventsOf(site), "opened changed");
    EXPECT_EQ(site.alerts.last()[u"problem"][u"nodes"], site.alerts.first()[u"problem"][u"nodes"]);
    ASSERT_EQ(site.incidents().size(), 1);
    EXPECT_EQ(site.incidents().first().value(u"code"), u"node.restarting"_s);

    site.suffer(u"node-crash:all"_s, 8s);
    site.run(12s);
    EXPECT_EQ(site.incidents().first().value(u"code"), u"node.unreachable"_s);
    site.runUntilCalm();
    EXPECT_EQ(eventsOf(site), "opened changed resolved") << site.transcript();
}

/// Without the token, nothing but the counters shows that logins fail.
void removeToken(QJsonObject &file)
{
    file.remove(u"token");
}

TEST(OneIncident, OnlyASuccessEndsItAlsoAfterRestarts)
{
    UsedSite site(UsedSite::Busy, 1, removeToken);
    site.set(u"ldap-down"_s, true);
    site.run(2min);
    site.restartWatch();
    site.run(1min);
    EXPECT_THAT(site.page().toStdString(), HasSubstr("Failing: Log in"));
    site.suffer(u"node-crash:all"_s, 1min);
    site.run(3min);
    ASSERT_EQ(site.openAlerts().size(), 1);
    EXPECT_EQ(site.openAlerts().at(0)[u"problem"][u"activities"], QJsonArray{u"login"_s});
    EXPECT_THAT(site.page().toStdString(), Not(HasSubstr("is not available")));
    site.users->avoided = {u"login"_s};
    site.restartWatch(false);
    site.run(7min);
    EXPECT_EQ(site.openAlerts().size(), 1);
    site.users->avoided.clear();
    site.set(u"ldap-down"_s, false);
    site.run(2min);
    EXPECT_EQ(site.openAlerts().size(), 0);
}

/// A window's watch of the site. Without a `folder`, it shares the service's history.
struct SiteWindow final : HttpClient
{
    explicit SiteWindow(UsedSite &watched, const QString &folder = {})
        : site(watched), history(folder.isEmpty() ? historyOf(site.path(), file) : folder, file, site.clock)
    {
        Invocation invocation = readCommandLine({u"watch"_s, site.path(), u"--trust"_s}).value();
        invocation.clock = &site.clock;
        invocation.http = this;
        engine = CommandWatch::make(invocation, {.history = &history}).value();
        QObject::connect(&engine->watch(), &Watch::stateChanged, &handover, [this] { handover.setPaused(false); });
        engine->watch().start();
    }
    std::unique_ptr<HttpCall> start(std::shared_ptr<const HttpRequest> request, Finished finished) override
    {
        return (isStalled ? static_cast<HttpClient &>(stalled) : site.http)
            .start(std::move(request), std::move(finished));
    }
    void closeConnections() override {}

    UsedSite &site;
    bool isStalled = false;
    FakeHttp stalled{site.clock, [](const HttpRequest &) { return FakeHttp::hang(); }};
    ClusterFile file = ClusterFile::load(site.path()).value();
    ClusterHistory history;
    HistoryHandover handover{history, site.clock, HistoryHandover::Role::Window};
    std::unique_ptr<CommandWatch> engine;
};

/// Leaves only HTTP, which a test can silence.
void withRecorder(QJsonObject &file)
{
    QJsonArray nodes;
    for (const QJsonValue each : file.value(u"nodes").toArray()) {
        QJsonObject node = each.toObject();
        node[u"gossip"] = false;
        nodes += node;
    }
    file[u"nodes"] = nodes;
    file.remove(u"database");
    file[u"recorder"] = QJsonObject{{u"ssh"_s, u"127.0.0.1"_s}, {u"cluster"_s, u"chat"_s}};
}

TEST(CountedOutage, OnARecorderWhoseFileNamesARecorder)
{
    UsedSite site(UsedSite::Quiet, 1, withRecorder);
    site.intercept = [](const HttpRequest &) { return FakeHttp::hang(); };
    site.run(150s);
    site.intercept = {};
    site.run(30s);
    EXPECT_NEAR(secondsOf(site, "outage"), 150, 20);
}

TEST(NoOutage, WhenTheRecorderSawAllWellDuringAStall)
{
    UsedSite site(UsedSite::Quiet, 1, withRecorder);
    const QTemporaryDir folder;
    SiteWindow window(site, folder.path());
    ClusterHistory &history = window.history;
    history.tracker()->leaveSilenceToRecorder(true);
    site.run(20s);
    window.isStalled = true;
    site.run(150s);
    ASSERT_FALSE(history.openIncidents().empty());
    window.isStalled = false;
    for (int i = 0; i < 60 && !(history.tracker()->present() && history.canFill()); ++i)
        site.run(1s);
    Job filling;
    const Job reading = history.readGaps(u"r"_s, site.now(), [&](std::vector<IncidentStore::Gap> &&gaps) {
        filling = history.fill(u"r"_s,
                               HistoryExcerpt::read(historyOf(site.path(), window.file), window.file, gaps.back().first,
                                                    gaps.back().second, site.now())
                                   .value(),
                               [](bool isDone) { EXPECT_TRUE(isDone); });
    });
    ASSERT_TRUE(waitFor([&] { return !reading.isRunning() && !filling.isRunning(); }));
    site.run(1min);
    const auto kept = storedhistory::incidents(folder.path(), 0, site.now(), 10);
    for (const Incident &each : kept.value())
        ADD_FAILURE() << each.id << ' ' << each.message.toStdString();
    EXPECT_EQ(
        Availability(storedhistory::uptime(folder.path(), 0, site.now()).value(), site.now() - 3'600'000, site.now())
            .total()
            .outage,
        0);
}

TEST(OneIncident, TheSummaryNamesNotesAndPlannedWork)
{
    UsedSite site(UsedSite::Quiet);
    site.stopWatch();
    site.run(2s);
    SiteWindow window(site);
    site.set(u"node-crash:node1"_s, true);
    site.run(1min);
    window.history.acknowledge(1, {u"ops"_s, u"disk on order"_s, site.clock.utc(), {}});
    site.suffer(u"node-crash:all"_s, 1min); // worse than what was acknowledged
    site.run(3min);
    window.history.setMaintenance({{u"w"_s, u"new kernel"_s, {}, site.clock.utc(), site.clock.utc().addSecs(3600)}});
    site.suffer(u"node-crash:all"_s, 1min);
    site.run(90s);
    const QList<QJsonObject> all = site.incidents();
    ASSERT_EQ(all.size(), 2);
    EXPECT_EQ(all[1][u"id"].toInt(), 2);
    EXPECT_TRUE(all[1][u"inMaintenance"].toBool());
    VirtualCommand report({u"report"_s, site.path(), u"--period"_s, u"1d"_s});
    ASSERT_EQ(report.status(), 0);
    EXPECT_THAT(report.out.simplified().toStdString(),
                testing::ContainsRegex("Incidents.*critical.*Acknowledged by ops.*disk on order.*Planned work.*running "
                                       "until.*new kernel.*in maintenance"));
}

TEST(OneIncident, GoesFromTheServiceToAWindowAndBack)
{
    UsedSite site(UsedSite::Busy, 1, removeToken);
    site.set(u"ldap-down"_s, true);
    site.run(100s);
    {
        SiteWindow window(site);
        site.run(2min);
        EXPECT_FALSE(window.history.isWriter());
        EXPECT_EQ(window.history.openIncidents().at(0).id, 1);
        site.stopWatch();
        site.run(6s);
        EXPECT_TRUE(window.history.isWriter());
        site.restartWatch();
        site.run(14s);
        EXPECT_EQ(window.engine->watch().state()->confirmedState(), State::Critical);
    }
    site.run(30s);
    site.set(u"ldap-down"_s, false);
    site.runUntilCalm();
    ASSERT_EQ(site.incidents().size(), 1);
    EXPECT_NEAR(site.incidents().at(0)[u"affectedSeconds"].toInt(), 270, 10);
    EXPECT_EQ(eventsOf(site), "opened resolved");
}

TEST(OneIncident, MailThatNobodySendsIsNotResolved)
{
    UsedSite site(UsedSite::Small);
    site.set(u"mail-down"_s, true);
    site.run(3min);
    site.intercept = [](const HttpRequest &request) {
        return request.url.path().contains(u"/logs") ? FakeHttp::answer(200, "[]") : UsedSite::Answer();
    };
    site.runUntilCalm();
    EXPECT_EQ(eventsOf(site), "opened unverified");
}

TEST(OneIncident, AWaveEndsWithItsLastNodeAndItsOutageWithTheFirst)
{
    UsedSite site(UsedSite::Quiet);
    site.set(u"node-crash:all"_s, true);
    for (const QString &node : site.cluster.nodeNames()) {
        site.run(80s);
        site.set(u"node-crash:"_s + node, false);
    }
    site.runUntilCalm();
    ASSERT_EQ(site.incidents().size(), 1);
    EXPECT_EQ(site.alerts.constFirst()[u"impact"][u"level"].toString(), u"outage"_s);
    EXPECT_NEAR(site.alerts.constLast()[u"durationSeconds"].toInt(), 240, 20);
    EXPECT_NEAR(secondsOf(site, "outage"), 83, 15);
}

TEST(CountedOutage, HasOneLengthEverywhere)
{
    UsedSite site(UsedSite::Quiet);
    site.suffer(u"node-crash:all"_s, 90s);
    site.runUntilCalm();
    const int seconds = site.alerts.constLast()[u"durationSeconds"].toInt();
    EXPECT_NEAR(seconds, 93, 15);
    EXPECT_NEAR(secondsOf(site, "outage"), seconds, 1);
    EXPECT_EQ(site.incidents().at(0)[u"watchedSeconds"].toInt(), seconds);
    EXPECT_THAT(site.page().toStdString(), HasSubstr('|' + std::to_string(seconds) + " s|"));
    VirtualCommand month({u"report"_s, site.path(), u"--period"_s, site.clock.utc().toString(u"yyyy-MM"), u"--json"_s});
    ASSERT_EQ(month.status(), 0);
    EXPECT_EQ(month.json().value(u"from").toString().mid(7), u"-01T00:00:00.000Z"_s);
    EXPECT_NEAR(month.json().value(u"outageSeconds").toDouble(), seconds, 1);
}

TEST(Redirect, IsALoopOnlyIfItLeadsToTheSamePath)
{
    for (const bool isLoop : {true, false}) {
        UsedSite site(UsedSite::Quiet);
        answerForProxy(
            site, FakeHttp::answer(302, {}, isLoop ? "Location: /api/v4/system/ping\r\n" : "Location: /sign_in\r\n"));
        site.users->areLockedOut = true;
        site.run(1min);
        ASSERT_FALSE(site.alerts.isEmpty());
        EXPECT_EQ(site.alerts.constFirst()[u"problem"][u"headline"].toString().contains(u"redirects to itself"),
                  isLoop);
    }
}

TEST(CountedOutage, AnotherSiteOrAnExpiredCertificateAtThePublicAddress)
{
    for (const auto &reply : {FakeHttp::answer(200, "<html>Welcome</html>", "Content-Type: text/html\r\n"),
                              FakeHttp::answer(404, "<html>Not Found</html>", "Content-Type: text/html\r\n"),
                              FakeHttp::failure(NetFailure::TlsExpired)}) {
        UsedSite site(UsedSite::Quiet);
        answerForProxy(site, reply);
        site.users->areLockedOut = true;
        site.run(1min);
        site.restartWatch();
        site.run(1min);
        site.intercept = {};
        site.users->areLockedOut = false;
        site.runUntilCalm();
        ASSERT_EQ(eventsOf(site), "opened resolved");
        EXPECT_EQ(site.alerts.constFirst()[u"problem"][u"severity"].toString(), u"critical"_s);
        EXPECT_NEAR(secondsOf(site, "outage"), 120, 20);
        EXPECT_EQ(secondsOf(site, "degraded"), 0);
    }
}

TEST(CountedOutage, ADeadDatabaseWithoutMetrics)
{
    UsedSite site(UsedSite::Small);
    site.suffer(u"database-primary-down"_s, 200s);
    site.runUntilCalm();
    EXPECT_NEAR(secondsOf(site, "outage"), 200, 60) << "the thorough check comes once a minute";
    EXPECT_GE(secondsOf(site, "outage") + secondsOf(site, "unknown"), 200);
    EXPECT_EQ(site.summary().value(u"basis").toString(), u"reachability"_s);
    EXPECT_THAT(site.page().toStdString(), HasSubstr("Recent incidents|Outage"));
}

TEST(CountedOutage, NodesThatHangWithoutAPublicAddress)
{
    UsedSite site(UsedSite::Quiet, 1, [](QJsonObject &file) { file.remove(u"publicUrl"); });
    site.suffer(u"node-hang:all"_s, 150s);
    site.runUntilCalm();
    EXPECT_NEAR(secondsOf(site, "outage"), 150, 20);
}

TEST(CountedOutage, OneServerBehindItsOwnWebServer)
{
    UsedSite site(UsedSite::Small, 1, [](QJsonObject &file) { file.remove(u"publicUrl"); });
    site.intercept = [](const HttpRequest &) {
        return FakeHttp::answer(502, "Bad Gateway", "Content-Type: text/html\r\n");
    };
    site.run(90s);
    site.intercept = {};
    site.runUntilCalm();
    EXPECT_NEAR(secondsOf(site, "outage"), 90, 15);
    EXPECT_THAT(site.transcript(), HasSubstr("[outage]"));
}

TEST(OneIncident, ASecondOutageIsToldAtOnceAndAnEffectsAlertEndsWithIt)
{
    UsedSite site(UsedSite::Quiet);
    site.set(u"proxy-502"_s, true);
    site.run(35s);
    site.set(u"node-crash:all"_s, true);
    site.run(1min);
    site.set(u"proxy-502"_s, false);
    site.set(u"node-crash:node1"_s, false);
    site.run(150s);
    ASSERT_EQ(site.openAlerts().size(), 1);
    EXPECT_NE(site.openAlerts().at(0)[u"problem"][u"impact"][u"level"].toString(), u"outage"_s);
    site.set(u"node-crash:node1"_s, true);
    site.run(40s);
    EXPECT_EQ(site.alerts.constLast()[u"problem"][u"impact"][u"level"].toString(), u"outage"_s);
}

TEST(CountedOutage, SixShortOnes)
{
    UsedSite site(UsedSite::Quiet);
    for (int i = 0; i < 6; ++i) {
        site.suffer(u"node-crash:all"_s, 17s); // a start takes three more
        site.run(50s);
    }
    EXPECT_NEAR(secondsOf(site, "outage"), 120, 30);
    EXPECT_LE(site.incidents().size(), 3);
    EXPECT_LE(site.alerts.size(), 7);
}

TEST(CountedOutage, WhatOnlyTheLogShowsHasItsTimesAndIsNotCalledGood)
{
    UsedSite site(UsedSite::Small);
    const qint64 from = site.now();
    site.suffer(u"redis-down"_s, 5min);
    site.runUntilCalm();
    ASSERT_EQ(site.incidents().size(), 1);
    EXPECT_NEAR(double(timeIn(site.incidents().at(0)[u"openedAt"]) - from), 0, 15'000);
    EXPECT_NEAR(site.incidents().at(0)[u"watchedSeconds"].toInt(), 300, 15);
    EXPECT_GE(secondsOf(site, "unknown"), 285);
}

TEST(NoOutage, WhenOnlyThisComputerLacksAWay)
{
    UsedSite site(UsedSite::Busy);
    answerForProxy(site, FakeHttp::failure(NetFailure::NoRoute));
    site.run(135s);
    site.intercept = {};
    site.runUntilCalm();
    EXPECT_EQ(secondsOf(site, "outage"), 0);
    site.alerts.clear();
    site.intercept = [&site](const HttpRequest &request) {
        return site.isToProxy(request) ? UsedSite::Answer() : FakeHttp::hang();
    };
    site.run(2min);
    EXPECT_THAT(site.metrics().toStdString(), HasSubstr("self.path"));
    site.intercept = {};
    site.runUntilCalm();
    EXPECT_EQ(eventsOf(site), "");
    EXPECT_EQ(secondsOf(site, "outage"), 0);
}

TEST(NoOutage, OnWakingAfterOneHasEnded)
{
    UsedSite site(UsedSite::Quiet);
    site.suffer(u"proxy-502"_s, 1min);
    site.clock.sleep(10min);
    const qint64 woke = site.now();
    site.runUntilCalm();
    EXPECT_EQ(site.tally(woke, site.now()).outage, 0);
    EXPECT_THAT(site.transcript(), HasSubstr("at least"));
}

TEST(NoOutage, OnceNobodyTriesOrNothingCounts)
{
    for (const bool losesMetrics : {false, true}) {
        UsedSite site(UsedSite::Busy);
        site.suffer(u"redis-down"_s, 70s);
        site.users->avoided = {u"post"_s};
        site.intercept = [losesMetrics](const HttpRequest &request) {
            return losesMetrics && request.url.path() == u"/metrics" ? FakeHttp::failure(NetFailure::Refused)
                                                                     : UsedSite::Answer();
        };
        site.run(4min);
        EXPECT_NEAR(secondsOf(site, "outage"), 70, 20);
        EXPECT_NEAR(secondsOf(site, "unknown"), 240, 25);
        EXPECT_THAT(eventsOf(site), Not(HasSubstr("resolved")));
        EXPECT_THAT(site.page().toStdString(), Not(HasSubstr("|Search|"))) << "nobody has tried that";
    }
}

TEST(StatusPageFolder, LosesOnlyTheDraftOfAKilledWatch)
{
    UsedSite site(UsedSite::Quiet);
    const QDir folder = QFileInfo(site.path()).dir();
    for (const QString &name : {u".rollcall-17"_s, u".rollcall-18"_s, u".rollcall-notes"_s}) {
        QFile file(folder.filePath(name));
        ASSERT_TRUE(file.open(QFile::WriteOnly));
        file.setFileTime(QDateTime::currentDateTimeUtc().addSecs(name.endsWith(u'8') ? 3600 : -100),
                         QFile::FileModificationTime);
    }
    site.restartWatch();
    site.run(30s);
    settle();
    EXPECT_EQ(folder.entryList({u".rollcall-*"_s}, QDir::Files | QDir::Hidden),
              QStringList({u".rollcall-18"_s, u".rollcall-notes"_s}));
}

} // namespace
} // namespace rollcall::test
