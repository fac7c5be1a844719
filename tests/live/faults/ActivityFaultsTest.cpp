// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Every output names what users cannot do, and stays quiet while only the figures move.
#include "CheckedFault.h"
#include "WatchedDemo.h"
#include "alerts/AlertLedger.h"
#include "alerts/AlertText.h"
#include "commands/ChangeLines.h"
#include "diagnosis/ProblemWording.h"
#include "health/findings/Evaluator.h"
#include "health/model/Activity.h"
#include "health/tracking/activities/ActivityLedger.h"
#include "history/prometheus/OpenMetrics.h"
#include "history/recording/FlightRecorder.h"
#include "incidents/IncidentTracker.h"
#include "report/IncidentReport.h"
#include "support/PrintTo.h"
#include "watch/replay/Replay.h"

#include <QTemporaryDir>
#include <gmock/gmock.h>

using namespace std::chrono_literals;

namespace rollcall::test {
namespace {

using testing::ContainsRegex;
using testing::HasSubstr;

class ActivityOutputs : public testing::TestWithParam<ActivityFault>
{
protected:
    void SetUp() override { runFor(1min); }

    static ChangeLines jsonLines()
    {
        Invocation invocation;
        invocation.isJson = true;
        return ChangeLines(invocation);
    }

    bool runFor(
        std::chrono::seconds longest, const std::function<bool()> &isDone = [] { return false; })
    {
        for (; longest > 0s && !isDone(); longest -= 2s) {
            watched.runUntil(2s, [] { return false; });
            for (const Alert &alert : ledger.take(watched.snapshot(), incidents, silences, {}, watched.clock.now()))
                alerts << toJson(alert);
            if (const auto line = printer.lineFor(*watched.snapshot(), Output(-1)))
                lines << *line;
            writes += incidents.take(*watched.snapshot()).size() + (ledger.takeChange() ? 1 : 0);
        }
        return isDone();
    }

    std::string messages() const
    {
        QString all;
        for (const QJsonObject &alert : alerts)
            all += textOfAlert(alert).title + u'\n' + bodyOf(textOfAlert(alert)) + u'\n';
        return all.toStdString();
    }

    bool awaitMessage(const std::string &pattern)
    {
        return runFor(6min, [&] { return testing::Value(messages(), ContainsRegex(pattern)); });
    }

    bool awaitAlertOn(const char *activity)
    {
        return runFor(6min, [&] {
            return !alerts.isEmpty() &&
                   alerts.constLast()[u"problem"][u"activities"].toArray().contains(QLatin1StringView(activity));
        });
    }

    WatchedDemo watched{2, false, u"mattermost"_s, true};
    AlertLedger ledger{Severity::Warning, {}};
    AlertSilences silences;
    ChangeLines printer = jsonLines();
    IncidentTracker incidents;
    QList<QJsonObject> alerts;
    QStringList lines;
    std::size_t writes = 0;
};

TEST_P(ActivityOutputs, NameItOnce)
{
    const ActivityFault &fault = GetParam();
    SCOPED_TRACE(fault.name);
    expectCheckSays(QString::fromLatin1(fault.name), fault.check);
    const std::string title = fault.title;
    ASSERT_TRUE(watched.demo.inject(QString::fromLatin1(fault.name)).ok());
    ASSERT_TRUE(awaitAlertOn(fault.activity)) << messages();
    const std::string loss =
        (fault.state == std::string_view("slow") ? activityNamed(QLatin1StringView(fault.activity))->slow
                                                 : activityNamed(QLatin1StringView(fault.activity))->failing)
            .mid(1)
            .toStdString();
    EXPECT_THAT(messages(), testing::AnyOf(HasSubstr(loss), ContainsRegex("Affects: [A-Za-z, ]*" + title)));
    if (testing::Value(messages(), HasSubstr(loss)))
        EXPECT_THAT(messages(), testing::Not(HasSubstr("Affects: " + title + "\n")));
    runFor(70s);
    EXPECT_THAT(headlineOf(watched.state()).toStdString(), ContainsRegex(fault.headline));
    EXPECT_EQ(diagnosisOf(watched.state())->problems.size(), 1U);
    EXPECT_TRUE(alerts.constLast()[u"problem"][u"activities"].toArray().contains(QLatin1StringView(fault.activity)));
    EXPECT_THAT(lines.last().toStdString(), ContainsRegex(std::string(R"("activities":\[[a-z",]*)") + fault.activity));
    EXPECT_THAT(
        openMetricsOf(*watched.snapshot(), {}).toStdString(),
        HasSubstr(std::string(fault.activity) + R"(",cluster="demonstration",state=")" + fault.state + "\"} 1"));
    EXPECT_THAT(incidentReport(casesOf(incidents.open()).at(0), ReportFormat::Markdown).toStdString(),
                ContainsRegex(title + R"( \| \**(Slow|Failing))"));

    const auto said = std::tuple(alerts.size(), lines.size(), writes);
    runFor(30s);
    EXPECT_EQ(std::tuple(alerts.size(), lines.size(), writes), said);
    ASSERT_TRUE(watched.demo.mend().ok());
    EXPECT_TRUE(awaitMessage("RESOLVED")) << messages();
    EXPECT_FALSE(alerts.constLast()[u"proof"].toString().isEmpty()) << messages();
    EXPECT_FALSE(textOfAlert(alerts.constFirst()).lines.first().contains(u"impact on users is unknown")) << messages();
    const auto news = [](const QJsonObject &alert) {
        return QJsonArray{alert[u"event"] == u"resolved"_s, alert[u"problem"][u"code"],
                          alert[u"problem"][u"activities"]};
    };
    EXPECT_TRUE(std::ranges::adjacent_find(alerts, {}, news) == alerts.end()) << messages();
}

INSTANTIATE_TEST_SUITE_P(Each, ActivityOutputs, testing::ValuesIn(ActivityFaults));

TEST_F(ActivityOutputs, AKnownProblemIsToldAgainWhenUsersBeginToSuffer)
{
    ASSERT_TRUE(watched.demo.inject(u"database-replica-paused"_s).ok());
    EXPECT_TRUE(awaitMessage("Affects: Read, Download")) << messages();
    EXPECT_LE(alerts.size(), 2) << messages();
    EXPECT_EQ(alerts.constFirst()[u"problem"][u"id"], alerts.constLast()[u"problem"][u"id"]);
}

TEST_F(ActivityOutputs, AnAcknowledgementSilencesOnlyItsOwnActivity)
{
    ASSERT_TRUE(watched.demo.inject(u"search-slow"_s).ok());
    ASSERT_TRUE(runFor(2min, [&] { return !incidents.open().empty(); }));
    silences.acknowledged = incidents.open();
    silences.acknowledged.front().acknowledgement = {u"ops"_s, u"reindexing"_s, watched.clock.utc(), {}};
    ASSERT_TRUE(watched.demo.inject(u"plugin-slow"_s).ok());
    EXPECT_TRUE(awaitMessage("Posting is slow"));
    EXPECT_EQ(alerts.size(), 1) << messages();
    ASSERT_TRUE(watched.demo.mend(u"search-slow"_s).ok());
    EXPECT_TRUE(
        runFor(2min, [&] { return lines.last().section(u"\"resolved\":"_s, 1).contains(uR"("activity":"search")"); }));
}

bool hasAttempts(const ClusterState &state)
{
    return state.activities &&
           std::ranges::any_of(state.activities->ways, [](const WayReading &way) { return way.perMinute > 0; });
}

TEST(OwnRequests, TheCanaryAloneIsNoUserLiveOrReplayed)
{
    const QTemporaryDir folder;
    const QString path = folder.filePath(u"canary.recording"_s);
    {
        FlightRecorder recorder(path, {});
        WatchedDemo watched(2, true, u"mattermost"_s, false, &recorder);
        ASSERT_TRUE(watched.demo.inject(u"proxy-502"_s).ok()); // keeps the users away
        EXPECT_FALSE(watched.runUntil(3min, [&] { return hasAttempts(*watched.snapshot()); }));
    }
    const auto replay = Replay::open(path);
    ASSERT_TRUE(replay.ok());
    std::set<double> counted;
    while (replay.value()->next().value()) {
        const ClusterStatePtr state = replay.value()->state();
        ASSERT_FALSE(hasAttempts(*state));
        if (const MetricsFact *metrics = current(state->targets.front()->facts.metrics); metrics && state->activities)
            counted.insert(std::ranges::find(metrics->users, u"getFile"_s, &UserRequests::endpoint)->count);
    }
    EXPECT_GT(counted.size(), 1U) << "the nodes did count them";
}

TEST(OwnRequests, TheirSuccessesDoNotHideThatUsersFail)
{
    FakeClock clock;
    Evaluator evaluator(
        ClusterFile::parse(
            R"({"schema":1,"name":"c","product":"mattermost","nodes":[{"name":"a","url":"http://127.0.0.1"}]})", u"c"_s)
            .value());
    const auto observe = [&](const QString &probe, std::vector<Fact> facts) {
        ProbeInfo info;
        info.id = probe;
        info.target = TargetId{0};
        Observation seen;
        seen.spec = std::make_shared<const ProbeInfo>(info);
        seen.outcome.status = 200;
        seen.outcome.at = clock.now();
        seen.facts = std::move(facts);
        evaluator.observe(seen);
    };
    MetricsFact metrics;
    for (int round = 0; round < 40; ++round, clock.advance(10s)) {
        countAttempts(metrics.attempts, "getFile", round < 20 ? "200" : "404", RequestFigure::Count, 2);
        countAttempts(metrics.attempts, "getFile", "200", RequestFigure::Count, 3);
        for (int i = 0; i < 3; ++i)
            observe(u"own:getFile"_s, {});
        observe(u"metrics"_s, {metrics});
    }
    const WayReading downloads = evaluator.evaluate(clock.now(), clock.utc()).activities->ways.at(0);
    EXPECT_TRUE(downloads.failing.isProven);
    EXPECT_EQ(downloads.recent.worked, 0);
    EXPECT_FALSE(evaluator.facts(TargetId{0}).outcomes.contains(u"own:getFile"_s));
}

} // namespace
} // namespace rollcall::test
