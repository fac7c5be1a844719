// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// The start, length, count and rate of an incident, against the users' own log.
#include "UsedSite.h"
#include "alerts/AlertText.h"
#include "cluster/RuleSettings.h"
#include "guide/procedure/GuideText.h"
#include "guide/rollout/Impact.h"
#include "guide/rollout/OngoingWork.h"
#include "guide/rollout/SharedWork.h"
#include "report/Account.h"
#include "report/IncidentCharts.h"
#include "report/IncidentSource.h"
#include "support/WaitFor.h"
#include "watch/replay/Replay.h"

#include <gmock/gmock.h>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using testing::HasSubstr;
using testing::Not;

namespace rollcall::test {
namespace {

void withLogAndCanary(QJsonObject &file)
{
    UsedSite::withAccessLog(file);
    UsedSite::withCanary(file);
}

void announceMaintenance(UsedSite &site, const QStringList &arguments)
{
    VirtualCommand command(site, site.http, QStringList{u"maintenance"_s, site.path(), u"--trust"_s} + arguments);
    ASSERT_EQ(command.status(), 0) << command.errors.toStdString();
}

TEST(CountedOnce, AnOutageDoesNotReachBackAcrossAMaintenance)
{
    for (const Milliseconds offset : {0s, 4s, 8s, 12s}) {
        UsedSite site(UsedSite::Small, 1, withLogAndCanary);
        site.run(offset);
        announceMaintenance(site, {u"--for"_s, u"30m"_s});
        site.run(3s);
        site.suffer(u"node-crash:all"_s, 1min);
        site.run(3s);
        announceMaintenance(site, {u"--end"_s});
        site.run(31s);
        const qint64 began = site.now();
        site.suffer(u"database-unhealthy:all"_s, 130s);
        site.runUntilCalm();
        const QJsonObject last = site.incidents().constLast();
        EXPECT_NEAR(double(timeIn(last[u"openedAt"]) - began), 0, 10'000);
        EXPECT_NEAR(last[u"watchedSeconds"].toInt(), 130, 13);
        const QString rows = site.page().section(u"Recent incidents"_s, 1).section(u"Last 30 days"_s, 0, 0);
        EXPECT_THAT(rows.toStdString(),
                    testing::MatchesRegex(R"(\|Outage(\|[^|]*){4}\|Planned maintenance(\|[^|]*){4}\|)"));
    }
}

TEST(CountedOnce, RequestsOfNoActivityCountToo)
{
    for (const auto &[kind, fault] : {std::pair(UsedSite::Small, u"database-primary-down"_s),
                                      {UsedSite::Small, u"node-crash:all"_s},
                                      {UsedSite::Busy, u"proxy-502"_s},
                                      {UsedSite::Busy, u"requests-fail"_s}}) {
        UsedSite site(kind, 1, UsedSite::withAccessLog);
        site.users->otherPercent = 50;
        site.run(1min);
        site.suffer(fault, 150s);
        site.runUntilCalm();
        const auto truth = double(site.users->failures());
        ASSERT_EQ(site.incidents().size(), 1) << qPrintable(fault);
        EXPECT_NEAR(site.incidents()[0][u"failedRequests"].toInt(), truth, truth / 10) << qPrintable(fault);
    }
}

TEST(CountedOnce, ARouteThatKeepsFailingCountsFromItsFirstError)
{
    UsedSite site(UsedSite::Small, 1, UsedSite::withAccessLog);
    site.users->otherPercent = 30;
    site.run(1min);
    site.users->atProxy[u"other"_s] = 500;
    site.run(150s);
    site.users->atProxy.clear();
    site.runUntilCalm();
    ASSERT_EQ(site.incidents().size(), 1);
    const auto first = std::ranges::find(site.users->log, false, &SimulatedUsers::Attempt::hasWorked);
    EXPECT_NEAR(double(timeIn(site.incidents()[0][u"openedAt"]) - first->at), 0, 2000);
    const auto truth = double(site.users->failures());
    EXPECT_NEAR(site.incidents()[0][u"failedRequests"].toInt(), truth, truth / 10);
}

TEST(CountedOnce, AnOutageAndTheGuidesGapEndWithTheFirstSuccessOfAUser)
{
    for (const Milliseconds length : {63s, 70s}) {
        UsedSite site(UsedSite::Busy, 1, UsedSite::withAccessLog);
        const QString recording = site.path() + u".recording"_s;
        {
            const VirtualCommand watch(
                site, site.http, {u"watch"_s, site.path(), u"--no-keep"_s, u"--trust"_s, u"--record"_s, recording});
            site.run(40s);
            site.suffer(u"proxy-502"_s, length);
            site.run(1min);
        }
        const auto &log = site.users->log;
        const auto first = std::ranges::find(log, false, &SimulatedUsers::Attempt::hasWorked);
        const SimulatedUsers::Stretch truth{
            first->at, std::ranges::find(first, log.end(), true, &SimulatedUsers::Attempt::hasWorked)->at};
        const QJsonObject incident = site.incidents().at(0);
        EXPECT_NEAR(double(timeIn(incident[u"openedAt"]) - truth.from), 0, 2000);
        EXPECT_NEAR(double(timeIn(incident[u"lastSeenAt"]) - truth.to), 0, 2000) << "not at the next probe";
        EXPECT_THAT(incident[u"title"].toString().toStdString(), Not(HasSubstr("Some")));
        const auto replay = Replay::open(recording);
        ImpactMeter meter;
        while (replay.value()->next().value())
            meter.observe(*replay.value()->state());
        EXPECT_NEAR(double(meter.impact().longestGap.count()), double(truth.to - truth.from), 2000);
        const auto failed = double(site.users->failures());
        EXPECT_NEAR(double(meter.impact().failedOfUsers.value_or(-1)), failed, failed / 10);
    }
}

TEST(CountedOnce, AnAbandonedProcedureIsNamedInItsAlert)
{
    UsedSite site(UsedSite::Small, 1, UsedSite::withAccessLog);
    const ClusterFile file = ClusterFile::load(site.path()).value();
    const SharedWork told{
        {.works = {{file.nodes[0].name, site.clock.utc().addMSecs(file.rules->upgradeLimit.count())}}},
        {QJsonObject{{u"title"_s, GuideText{.text = u"Upgrade to 11.7"_s}.toJson()},
                     {u"step"_s, GuideText{.text = u"Stop the proxy"_s}.toJson()},
                     {u"by"_s, u"ops@laptop.example.com"_s}}}};
    const auto tellFor = [&](Milliseconds length) {
        for (Milliseconds passed = 0s; passed < length; passed += 20s) {
            ASSERT_TRUE(told.store(file, OngoingWork::usualFolder(), u"laptop"_s, site.clock.utc()).ok());
            site.run(20s);
        }
    };
    tellFor(20s);
    const qint64 began = site.now();
    site.set(u"proxy-stops"_s, true);
    tellFor(4min);
    EXPECT_TRUE(site.alerts.isEmpty());
    site.run(3min);
    ASSERT_EQ(site.alerts.size(), 1);
    EXPECT_NEAR(double(timeIn(site.alerts.constFirst()[u"abandoned"][u"since"]) - began), 0, UsedSite::Interval);
    const std::string text = bodyOf(textOfAlert(site.alerts.constFirst())).toStdString();
    EXPECT_THAT(
        text,
        HasSubstr("“Upgrade to 11.7”, run by ops@laptop.example.com, was last seen at the step “Stop the proxy”"));
    EXPECT_THAT(text, testing::ContainsRegex("Since: [-0-9]* 20:02 UTC, as planned until 20:07 UTC"));

    site.set(u"proxy-stops"_s, false);
    site.runUntilCalm();
    site.suffer(u"proxy-stops"_s, 1min);
    EXPECT_EQ(site.alerts.constLast()[u"event"], u"opened"_s);
    EXPECT_FALSE(site.alerts.constLast().contains(u"abandoned")) << "a later fault is not its doing";
}

/// The text of one of the figures above an incident's chart; empty if it is left out.
QString figureOf(const IncidentCase &incident, const QString &label)
{
    const Account account = accountOf(incident);
    const auto found = std::ranges::find(account.figures, label, &Account::Figure::label);
    return found == account.figures.end() ? QString() : found->text;
}

TEST(CountedOnce, TheWorstRateIsThatOfTheActivityThatFailed)
{
    UsedSite site(UsedSite::Small, 1, UsedSite::withAccessLog);
    site.suffer(u"posts-refused"_s, 3min);
    site.runUntilCalm();
    EXPECT_EQ(figureOf(casesOf(site.storedIncidents()).at(0), u"Worst failure rate"_s), u"100 % (Post)"_s);
}

/// The built-in cluster with its own load, under a watch with these options.
struct LoadedDemo : VirtualDemo
{
    explicit LoadedDemo(const QString &option)
        : VirtualDemo({}, {.load = 30}), watch(*this, {u"watch"_s, u"--no-keep"_s, option, output()})
    {
        run(40s);
    }
    void run(Milliseconds length)
    {
        watch.runUntil([] { return false; }, length);
    }
    QString output() const { return folder.filePath(u"output.html"_s); }

    QTemporaryDir folder;
    VirtualCommand watch;
};

TEST(CountedOnce, AFewFailuresAffectUsersForAsLongAsTheyLast)
{
    LoadedDemo demo(u"--record"_s);
    ASSERT_TRUE(demo.cluster.inject(u"version-mismatch"_s, u"node2"_s).ok());
    demo.run(2min);
    ASSERT_TRUE(demo.cluster.mend(u"version-mismatch"_s, u"node2"_s).ok());
    demo.run(90s);
    const IncidentSource source = IncidentSource::ofRecording(demo.output()).value();
    ASSERT_EQ(source.cases().size(), 1U);
    const IncidentCase incident = source.completed(source.cases()[0]);
    const LineChart chart = incidentCharts(incident).at(0);
    ASSERT_EQ(chart.lines.at(0).name, u"node2"_s);
    const double peak = std::ranges::max(chart.lines[0].points, {}, &LineChart::Point::value).value;
    EXPECT_NEAR(figureOf(incident, u"Worst failure rate"_s).section(u' ', 0, 0).toDouble(), peak, 0.5);
    EXPECT_THAT(figureOf(incident, u"Worst failure rate"_s).toStdString(), testing::EndsWith("(node2)"));
    EXPECT_NEAR(double(incident.incident.feltSeconds()), 120, 12);
}

TEST(CountedOnce, TheStatusPageCallsNothingWorkingWithoutTheDatabase)
{
    LoadedDemo demo(u"--page"_s);
    const auto rows = [&demo] {
        static const QRegularExpression tags(uR"((\s*<[^>]*>\s*)+)"_s);
        QFile file(demo.output());
        EXPECT_TRUE(file.open(QFile::ReadOnly));
        return QString::fromUtf8(file.readAll()).section(u"</style>"_s, -1).replace(tags, u"|"_s).toStdString();
    };
    EXPECT_THAT(rows(), HasSubstr("|Search|working|"));
    ASSERT_TRUE(demo.cluster.inject(u"database-primary-down"_s, {}).ok());
    demo.run(1min);
    EXPECT_THAT(rows(), HasSubstr("|Search|not known right now|"));
    EXPECT_THAT(rows(), Not(HasSubstr("|working|")));
    ASSERT_TRUE(demo.cluster.mend(u"database-primary-down"_s, {}).ok());
    demo.run(1min);
    EXPECT_THAT(rows(), HasSubstr("|Search|working|"));
}

} // namespace
} // namespace rollcall::test
