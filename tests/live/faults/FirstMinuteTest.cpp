// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// The built-in cluster as the window starts it.
#include "Faults.h"
#include "WatchedDemo.h"
#include "diagnosis/ProblemWording.h"
#include "guide/plan/UpgradeData.h"
#include "health/wording/summary/ActivityStates.h"
#include "history/ClusterHistory.h"
#include "history/samples/ObservationSamples.h"
#include "history/samples/SampleLines.h"
#include "history/samples/SimulatedPast.h"
#include "report/IncidentSource.h"
#include "report/period/Availability.h"
#include "report/period/PeakLoad.h"
#include "support/PrintTo.h"
#include "support/WaitFor.h"

#include <QTemporaryDir>
#include <gmock/gmock.h>

namespace rollcall::test {
namespace {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

TEST(FirstMinute, TheVersionHasSupportAndAnUpgrade)
{
    const UpgradeData data = loadUpgradeData(u"mattermost"_s, {}).value().data;
    const Version version = Version::parse(DemoCluster::releases().first()).value_or(Version());
    const auto *release = data.release(version);
    ASSERT_TRUE(release);
    EXPECT_GT(release->supportEnds, data.asOf.addDays(90));
    EXPECT_TRUE(version < release->latest);
    EXPECT_TRUE(DemoCluster::isRelease(release->latest.toString()));
}

TEST(FirstMinute, TheTrafficFitsTheConnections)
{
    WatchedDemo watched(DemoCluster::Options(), true);
    watched.runUntil(70s, [] { return false; });
    EXPECT_EQ(headlineOf(watched.state()), u"All 3 nodes are healthy on 11.7.8."_s);
    double connections = 0;
    for (const TargetStatePtr &target : watched.state().targets) {
        if (const MetricsFact *metrics = current(target->facts.metrics))
            connections += metrics->websockets.value_or(0);
    }
    std::map<QString, double> rates;
    for (const ActivityState &each : activitiesOf(*watched.snapshot()))
        rates[each.type->id] = each.perMinute.value_or(0);
    EXPECT_GT(rates[u"post"_s], 100);
    EXPECT_LT(rates[u"post"_s], connections / 3);
    EXPECT_GT(rates[u"read"_s], 10 * rates[u"post"_s]);
    EXPECT_LT(rates[u"upload"_s], rates[u"post"_s] / 4);
}

TEST(FirstMinute, ARestartedNodeRaisesNoAlarmWhileItsUsersReturn)
{
    WatchedDemo watched(DemoCluster::Options(), true);
    const auto isWell = [&watched] { return watched.state().confirmedState() == State::Ok; };
    ASSERT_TRUE(watched.runUntil(1min, isWell));
    for (const QString &node : {u"node1"_s, u"node2"_s}) {
        ASSERT_TRUE(watched.demo.perform(DemoCluster::NodeTask::Stop, node).ok());
        ASSERT_TRUE(watched.demo.perform(DemoCluster::NodeTask::Start, node).ok());
    }
    EXPECT_FALSE(watched.runUntil(3min, [&watched] {
        return std::ranges::any_of(watched.state().confirmedFindings(),
                                   [](const Finding &each) { return familyOf(each.code) == Family::Load; });
    })) << qPrintable(headlineOf(watched.state()));
    EXPECT_TRUE(isWell());
}

TEST(FirstMinute, FaultsOfRareActivitiesStillShow)
{
    for (const ServiceFault &fault : ServiceFaults) {
        WatchedDemo watched(DemoCluster::Options(), true);
        ASSERT_TRUE(watched.demo.inject(fault.name).ok());
        EXPECT_TRUE(watched.runUntil(3min, [&] { return headlineOf(watched.state()) == fault.headline; }))
            << qPrintable(headlineOf(watched.state()));
    }
}

TEST(FirstMinute, ALeakAtTheStartIsNotInThePast)
{
    WatchedDemo watched(DemoCluster::Options(), false);
    ASSERT_TRUE(watched.demo.inject(u"goroutine-leak"_s, u"node2"_s).ok());
    watched.runUntil(20s, [] { return false; });
    const ClusterStatePtr state = watched.snapshot();
    const QTemporaryDir folder;
    ClusterHistory history(folder.path(), *state->file, watched.clock);
    bool isStored = false;
    const Job filling = history.fill(u"test"_s, simulatedPast(*state), [&isStored](bool isDone) { isStored = isDone; });
    ASSERT_TRUE(waitFor([&isStored] { return isStored; }));
    const qint64 to = state->utc.toMSecsSinceEpoch();
    double past = 0;
    const Job reading =
        history.series().read({{{u"node2"_s, figures::Goroutines}}, to - HourMs, to, 100},
                              [&past](SeriesAnswer &&read) { past = read.lines.at(0).points.at(0).mean; });
    ASSERT_TRUE(waitFor([&past] { return past > 0; }));
    EXPECT_LT(2 * past, state->target({1}).goroutines.value_or(0));
}

TEST(FirstMinute, TheMonthIsStoredAndSaysThatItIsMadeUp)
{
    WatchedDemo watched(DemoCluster::Options(), false);
    watched.runUntil(50s, [] { return false; });
    const ClusterStatePtr state = watched.snapshot();
    const QTemporaryDir folder;
    ClusterHistory history(folder.path(), *state->file, watched.clock);
    for (const HistoryExcerpt &part : {simulatedPast(*state), simulatedRates(*state)}) {
        EXPECT_TRUE(part.samples.isSound());
        bool isStored = false;
        const Job job = history.fill(u"test"_s, part, [&isStored](bool isDone) { isStored = isDone; });
        ASSERT_TRUE(waitFor([&isStored] { return isStored; }));
    }
    const qint64 to = state->utc.toMSecsSinceEpoch();
    const PeriodInput month = IncidentSource::ofHistory(folder.path(), u"demonstration"_s, state->utc)
                                  .value()
                                  .period(to - 30 * DayMs, to, {});
    QStringList titles;
    for (const AccountRow &row : month.rows)
        titles << row.title;
    EXPECT_THAT(titles,
                testing::UnorderedElementsAre(u"node1 was down (made up)"_s, u"Outage: errors at the proxy (made up)"_s,
                                              u"Uploads failed: the file store failed on node1 (made up)"_s,
                                              u"Users could not post: a lock on db1 (made up)"_s));
    const PeriodStyle style;
    const Availability availability(month.uptime, month.from, month.to, style.zone);
    EXPECT_EQ(availability.unwatched(), 0);
    EXPECT_THAT(availability.total().share().value_or(0), testing::AllOf(testing::Gt(0.999), testing::Lt(1)));
    EXPECT_EQ(spareCapacity(month.load, 3, style).state, State::Ok);

    for (const qint64 span : {HourMs, DayMs, 7 * DayMs, 30 * DayMs}) {
        std::optional<SeriesAnswer> answer;
        const Job job = history.series().read(
            {{{u"node2"_s, figures::Goroutines}, {u"activity:post"_s, figures::Succeeded}}, to - span, to, 500},
            [&answer](SeriesAnswer &&read) { answer = std::move(read); });
        ASSERT_TRUE(waitFor([&answer] { return answer.has_value(); }));
        const SeriesAnswer series = answer.value_or(SeriesAnswer());
        for (const SeriesLine &line : series.lines) {
            SCOPED_TRACE(qPrintable(line.key.metric + QString::number(span / HourMs)));
            ASSERT_GT(line.points.size(), 50U);
            EXPECT_LT(line.points.front().at, to - span * 95 / 100);
            EXPECT_GT(line.points.back().at, to - span * 5 / 100);
            EXPECT_TRUE(
                std::none_of(line.points.begin() + 1, line.points.end(), std::mem_fn(&SeriesPoint::isAfterGap)));
        }
    }
}

} // namespace
} // namespace rollcall::test
