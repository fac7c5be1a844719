// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Single stories whose right result is known, told through every output of a watch.
#include "UsedSite.h"
#include "commands/CommandWatch.h"
#include "commands/WindowHistory.h"
#include "history/ClusterHistory.h"
#include "history/HistoryHandover.h"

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

TEST(OneIncident, GoesFromTheServiceToAWindowAndBack)
{
    UsedSite site(UsedSite::Busy, 1, removeToken);
    site.set(u"ldap-down"_s, true);
    site.run(100s);
    {
        const ClusterFile file = ClusterFile::load(site.path()).value();
        ClusterHistory history(historyOf(site.path(), file), file, site.clock);
        const HistoryHandover handover(history, site.clock, HistoryHandover::Role::Window);
        Invocation invocation = readCommandLine({u"watch"_s, site.path(), u"--trust"_s}).value();
        invocation.clock = &site.clock;
        invocation.http = &site.http;
        const auto window = CommandWatch::make(invocation, {.history = &history});
        window.value()->watch().start();
        site.run(2min);
        EXPECT_TRUE(history.isWriter());
        EXPECT_EQ(stableOf(window.value()->watch().state())->state, State::Critical);
    }
    site.run(50s);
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

} // namespace
} // namespace rollcall::test
