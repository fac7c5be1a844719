// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/sharing/PlanBinding.h"
#include "alerts/sharing/SharedLines.h"
#include "cluster/ExtraSettings.h"
#include "history/ClusterHistory.h"
#include "incidents/IncidentTracker.h"
#include "support/PrintTo.h"
#include "support/StateFixtures.h"
#include "support/WaitFor.h"

#include <QRandomGenerator>
#include <QTemporaryDir>
#include <gtest/gtest.h>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace rollcall {

namespace {

class Sharing : public testing::Test
{
protected:
    Sharing() { cluster.file.extras->recorder = RecorderSettings{u"monitor"_s, u"production"_s}; }
    PlanDesk deskOf(const QString &name) const { return {folder.filePath(name), folder.filePath(name + u"/work"_s)}; }
    void exchange(PlanDesk &desk, const AlertSilences &news = {})
    {
        desk.visit(cluster.file, news, {}, clock.utc());
        const QJsonObject answer = there.answerTo(desk.message, cluster.file, clock.utc()).value();
        desk.visit(cluster.file, AlertSilences::from(answer[u"silences"].toObject()), answer, clock.utc());
    }
    MaintenanceWindow window(const QString &id) const
    {
        return {id, u"kernel"_s, {}, clock.utc(), clock.utc().addSecs(3600)};
    }
    bool excuses(const PlanDesk &desk) const
    {
        return std::ranges::any_of(SharedWork::told(cluster.file, desk.workFolder, clock.utc()).work.works,
                                   [this](const auto &each) { return clock.utc() < each.until; });
    }
    std::unique_ptr<OngoingWork> beginRestart() const
    {
        auto work = OngoingWork::publish(cluster.file, first.workFolder).value();
        EXPECT_TRUE(work->update({.works = {{u"app1"_s, clock.utc().addSecs(7200)}},
                                  .isRolling = true,
                                  .hold = Evidence{.work = {.on = QStringList{u"app1"_s}}}}));
        return work;
    }

    /// A process with a history of its own.
    struct Process
    {
        SharedPlans plans;
        ClusterHistory history;
        PlanBinding binding{plans, *history.tracker(), &history};
    };
    Process processOf(const QString &name)
    {
        return {{clock, nullptr, first.alertFolder}, {folder.filePath(name), cluster.file, clock}};
    }
    void run(std::initializer_list<Process *> all)
    {
        for (int i = 0; i < 3; ++i) {
            clock.advance(5s);
            for (Process *each : all) {
                bool isSettled = false;
                each->history.published(cluster.state());
                each->plans.look(cluster.state()->file);
                each->plans.settle([&isSettled] { isSettled = true; });
                ASSERT_TRUE(test::waitFor([&] { return isSettled && each->history.isLoaded(); }));
            }
        }
    }

    QTemporaryDir folder;
    test::FakeClock clock;
    test::ClusterFixture cluster{u"production"_s, 3, clock};
    PlanDesk first = deskOf(u"first"_s), second = deskOf(u"second"_s), there = deskOf(u"there"_s);
};

TEST_F(Sharing, EditsInAnyOrderEndTheSameEverywhere)
{
    QRandomGenerator random(7);
    std::set<QString> running;
    for (int i = 0; i < 60; ++i) {
        clock.advance(1s);
        PlanDesk &desk = random.bounded(2) == 0 ? first : second;
        const auto &known = desk.silences.content.maintenance;
        AlertSilences news{{window(QString::number(i))}};
        if (const int deed = random.bounded(4); deed < 2 && !known.empty()) {
            const MaintenanceWindow &chosen = known[random.bounded(quint32(known.size()))];
            news = deed == 0 ? AlertSilences{endedEarly(chosen, clock.utc())} : AlertSilences{.removed = {chosen.id}};
            running.erase(chosen.id);
        } else {
            running.insert(QString::number(i));
        }
        random.bounded(3) == 0 ? exchange(desk, news) : desk.visit(cluster.file, news, {}, clock.utc());
    }
    for (PlanDesk *desk : {&first, &second, &first})
        exchange(*desk);
    EXPECT_EQ(first.silences.content.stored(), second.silences.content.stored());
    for (const MaintenanceWindow &each : there.silences.content.maintenance)
        EXPECT_EQ(each.holds(clock.utc(), {}), running.erase(each.id) == 1);
    EXPECT_TRUE(running.empty());
}

TEST_F(Sharing, ADailyWindowKeepsItsOwnHourAndSurvivesAnEarlyEnd)
{
    const auto at = [](const QString &time) {
        return QDateTime::fromString(u"2027-03-%1:00Z"_s.arg(time), Qt::ISODate);
    };
    AlertSilences all{{{u"w"_s,
                        u"backup"_s,
                        {},
                        at(u"01T22:00"_s),
                        at(u"01T23:00"_s),
                        MaintenanceWindow::Repeat::Daily,
                        {},
                        {},
                        "Europe/Berlin"}}};
    const AlertSilences stale = all;
    all.merge({endedEarly(all.maintenance[0], at(u"27T22:10"_s))}, at(u"27T22:10"_s));
    EXPECT_FALSE(all.merge(stale, at(u"27T22:10"_s)));
    EXPECT_TRUE(isMaintained(all.maintenance, {}, at(u"27T22:05"_s)));
    EXPECT_FALSE(isMaintained(all.maintenance, {}, at(u"27T22:15"_s)));
    EXPECT_TRUE(isMaintained(all.maintenance, {}, at(u"28T21:15"_s))); // summer time
}

TEST_F(Sharing, AGuideThatVanishesExcusesNothingForLong)
{
    const auto work = beginRestart();
    for (int minute = 0; minute < 5; ++minute) {
        exchange(first);
        exchange(second);
        clock.advance(1min);
        EXPECT_TRUE(excuses(there) && excuses(second));
    }
    EXPECT_EQ(first.others, SharedWork());
    EXPECT_EQ(second.others.procedures.size(), 1);
    EXPECT_FALSE(second.others.work.hold);
    clock.advance(1min);
    EXPECT_FALSE(excuses(there) || excuses(second));
}

TEST_F(Sharing, AFinishedStepLastsUntilTheRecorderCanHaveSeenIt)
{
    auto work = beginRestart();
    exchange(first);
    work.reset();
    exchange(first);
    clock.advance(cluster.file.interval);
    exchange(first);
    exchange(second);
    EXPECT_TRUE(excuses(there));
    EXPECT_TRUE(second.others.procedures.isEmpty());
    clock.advance(cluster.file.interval + cluster.file.timeout + 5s);
    EXPECT_FALSE(excuses(there));
}

TEST_F(Sharing, NeitherAnotherClusterNorTheWindowItselfIsARecorder)
{
    first.visit(cluster.file, {{window(u"w"_s)}}, {}, clock.utc());
    EXPECT_FALSE(there.answerTo(first.message, ClusterFile(), clock.utc()));
    EXPECT_FALSE(QFile::exists(there.alertFolder));
    EXPECT_FALSE(deskOf(u"first"_s).answerTo(first.message, cluster.file, clock.utc()).value().contains(u"channels"));
}

TEST_F(Sharing, WhatAnEarlierVersionLeftBehindWithoutChannelsStaysGone)
{
    ASSERT_TRUE(writeAlertFile(silencesIn(first.folderOf(cluster.file)),
                               {{u"maintenance"_s, QJsonArray{toJson(window(u"w"_s))}}}));
    exchange(first);
    EXPECT_TRUE(there.silences.content.maintenance.empty());
}

TEST_F(Sharing, HistoriesShareNotesAndWindows)
{
    Process one = processOf(u"one"_s);
    Process other = processOf(u"other"_s);
    cluster.breakDown(1);
    run({&one, &other});
    const Acknowledgement note{u"ops"_s, u"replacing the disk"_s, clock.utc(), {}};
    one.history.acknowledge(one.history.openIncidents().at(0).id, note);
    one.history.setMaintenance({window(u"a"_s)});
    other.history.setMaintenance({window(u"b"_s)});
    run({&one, &other});
    EXPECT_EQ(other.history.openIncidents().at(0).acknowledgement, note);
    ASSERT_EQ(one.history.maintenance().size(), 2U);

    ASSERT_TRUE(QFile::remove(silencesIn(first.folderOf(cluster.file))));
    other.history.setMaintenance({other.history.maintenance().at(1)});
    cluster.breakDown(2);
    run({&one, &other});
    ASSERT_EQ(one.history.maintenance().size(), 1U);
    EXPECT_EQ(one.history.maintenance()[0].id, u"b"_s);
    EXPECT_FALSE(other.plans.silences().acknowledgementOf(other.history.openIncidents().back()));
}

TEST_F(Sharing, AHistoryKeepsWhatIsTooOldToShare)
{
    Process one = processOf(u"one"_s);
    run({&one});
    one.history.setMaintenance({{u"w"_s, u"kernel"_s, {}, clock.utc().addDays(-200), clock.utc().addDays(-199)}});
    run({&one});
    EXPECT_TRUE(one.plans.silences().maintenance.empty());
    EXPECT_EQ(one.history.maintenance().size(), 1U);
}

TEST(OtherSender, AnEffectStandsForItsCauseButNotForAnotherFault)
{
    Incident down;
    down.targets = QStringList{u"app1"_s};
    down.problem.activities = QStringList{u"post"_s};
    const auto toldAs = [&down](const QString &severity, const QString &cause) {
        const QJsonObject alert{{u"id"_s, u"7"_s},
                                {u"severity"_s, severity},
                                {u"causes"_s, QJsonArray{cause}},
                                {u"effects"_s, QJsonArray{u"post"_s}}};
        return OtherSender{.alerts = QJsonArray{alert}}.alertOn(down, Severity::Critical).value_or(u"untold"_s);
    };
    EXPECT_EQ(toldAs(u"critical"_s, down.causes()[0].kin()), u"7"_s);
    EXPECT_EQ(toldAs(u"warning"_s, down.causes()[0].kin()), u"untold"_s);
    EXPECT_EQ(toldAs(u"critical"_s, u"post"_s), QString());
    EXPECT_EQ(toldAs(u"critical"_s, TargetFault{.target = u"app2"_s}.kin()), u"untold"_s);
}

TEST_F(Sharing, AWindowOutlastsItsEndOnlyForWhatBeganInIt)
{
    const std::vector all{window(u"w"_s)};
    const QDateTime end = all[0].to;
    EXPECT_TRUE(isMaintained(all, {}, end.addSecs(29), end.addSecs(-5), 15s));
    EXPECT_FALSE(isMaintained(all, {}, end.addSecs(31), end.addSecs(-5), 15s));
    EXPECT_FALSE(isMaintained(all, {}, end.addSecs(5), end.addSecs(1), 15s));
}

TEST(SharedLines, OnlyNewsTravelsInPiecesOfAnySize)
{
    SharedLines one;
    SharedLines other;
    QByteArray bytes = "Welcome\n$ " + one.lineFor({{u"kept"_s, u"a\nb"_s}, {u"gone"_s, 1}});
    bytes += one.lineFor({{u"kept"_s, u"a\nb"_s}});
    EXPECT_EQ(bytes.count("kept"), 1);
    int lines = 0;
    for (const char each : std::as_const(bytes))
        lines += other.take(QByteArray(1, each));
    EXPECT_EQ(lines, 2);
    EXPECT_EQ(other.received(), one.sent());
    EXPECT_EQ(other.take("{\"shared\":[\n"), -1);
    EXPECT_EQ(other.take(QByteArray(9'000'000, 'x')), -1);
}

} // namespace
} // namespace rollcall
