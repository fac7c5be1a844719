// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "history/ClusterHistory.h"

#include "history/StoredHistory.h"
#include "history/recording/FlightRecorder.h"
#include "history/samples/ObservationSamples.h"
#include "probe/ProbeSpec.h"
#include "support/FakeClock.h"
#include "support/WaitFor.h"

#include <QDir>
#include <QTemporaryDir>
#include <cmath>
#include <gtest/gtest.h>

namespace rollcall {
namespace {

using namespace Qt::StringLiterals;
using test::waitFor;

Observation observation(double goroutines)
{
    MetricsFact metrics;
    metrics.goroutines = goroutines;
    metrics.series = {{u"go_goroutines"_s, goroutines}, {u"db_master_connections_total"_s, 7}, {u"post_total"_s, 3}};
    Observation made;
    made.spec = std::make_shared<const ProbeInfo>(ProbeInfo{.isPrimary = true});
    made.outcome.latency = std::chrono::microseconds(1500);
    made.facts = {metrics, ClockFact{Milliseconds(-500)}};
    return made;
}

double valueOf(const std::vector<Sample> &samples, const QString &metric)
{
    const auto found =
        std::find_if(samples.begin(), samples.end(), [&](const Sample &each) { return each.key.metric == metric; });
    return found == samples.end() ? std::nan("") : found->value;
}

TEST(Figures, SumUpTheRequestsOfUsers)
{
    Observation seen = observation(412);
    std::get<MetricsFact>(seen.facts.front()).users = {{u"createPost"_s, 30, 4}, {u"getUser"_s, 70, 1}};
    const std::vector<Sample> samples = figuresOf(seen, u"app1"_s, {});
    EXPECT_EQ(valueOf(samples, u"user_requests_total"_s), 100);
    EXPECT_EQ(valueOf(samples, u"user_errors_total"_s), 5);
}

TEST(Figures, AreEachNumberOnceUnderItsOwnName)
{
    const std::vector<Sample> samples = figuresOf(observation(412), u"app1"_s, {});
    EXPECT_EQ(samples.size(), 5U);
    EXPECT_EQ(valueOf(samples, u"goroutines"_s), 412);
    EXPECT_EQ(valueOf(samples, u"latency_ms"_s), 1.5);
    EXPECT_EQ(valueOf(samples, u"clock_offset_ms"_s), -500);
    EXPECT_EQ(valueOf(samples, u"post_total"_s), 3);
    EXPECT_EQ(valueOf(samples, u"db_master_connections"_s), 7) << "open just now, not a counter";
    Observation failed = observation(1);
    failed.outcome.kind = Outcome::Kind::Failed;
    failed.facts = {};
    EXPECT_TRUE(figuresOf(failed, u"app1"_s, {}).empty()) << "no answer has no latency";
}

class ClusterHistoryTest : public testing::Test
{
protected:
    ClusterHistoryTest()
    {
        file.name = u"production"_s;
        Node node;
        node.name = u"app1"_s;
        node.url = QUrl(u"http://192.0.2.1:8065"_s);
        file.nodes = {node};
        history = std::make_unique<ClusterHistory>(folder.filePath(u"h"_s), file, clock);
        QObject::connect(history.get(), &ClusterHistory::maintenanceChanged, history.get(),
                         [this] { isLoaded = true; });
        EXPECT_TRUE(waitFor([this] { return isLoaded; }));
    }

    void publish(const QString &version, std::vector<Restart> restarts, std::vector<Finding> findings = {})
    {
        clock.advance(std::chrono::seconds(20));
        auto target = std::make_shared<TargetState>();
        target->facts.reachability.kind = Reachability::Kind::Answers;
        target->facts.specs[u"ping"_s] = std::make_shared<const ProbeInfo>(ProbeInfo{.isPrimary = true});
        target->facts.outcomes[u"ping"_s].at = clock.now();
        target->id = TargetId{0};
        target->settings.name = file.nodes[0].name;
        target->settings.url = file.nodes[0].url;
        target->version = version;
        target->facts.restarts = std::move(restarts);
        auto state = std::make_shared<ClusterState>();
        state->file = std::make_shared<const ClusterFile>(file);
        state->isFirstSweep = false;
        state->targets = {target};
        state->at = clock.now();
        state->utc = clock.utc();
        state->findings = std::move(findings);
        history->published(state);
    }

    void reopen()
    {
        history.reset();
        clock.advance(std::chrono::minutes(10));
        history = std::make_unique<ClusterHistory>(folder.filePath(u"h"_s), file, clock);
    }

    SeriesAnswer read(const QString &node = u"app1"_s)
    {
        std::optional<SeriesAnswer> answer;
        const qint64 now = clock.utc().toMSecsSinceEpoch();
        history->series()
            .read({.keys = {{node, u"goroutines"_s}}, .from = now - 3600000, .to = now, .columns = 0},
                  [&](SeriesAnswer &&given) { answer = std::move(given); })
            .keepIn(history.get());
        EXPECT_TRUE(waitFor([&] { return answer.has_value(); }));
        return answer.value_or(SeriesAnswer{});
    }

    QTemporaryDir folder;
    test::FakeClock clock;
    ClusterFile file;
    bool isLoaded = false;
    std::unique_ptr<ClusterHistory> history;
};

TEST_F(ClusterHistoryTest, FindsWhatChangedWhileItWasClosedOnlyOnce)
{
    publish(u"11.7.8"_s, {});
    const qint64 lastRead = clock.utc().toMSecsSinceEpoch();
    for (int watch = 0; watch < 2; ++watch) {
        reopen();
        publish(u"11.7.9"_s, {});
    }
    std::vector<HistoryEvent> events = read().events;
    std::erase_if(events, [](const HistoryEvent &each) { return each.kind != HistoryEvent::Kind::VersionChange; });
    ASSERT_EQ(events.size(), 1U);
    EXPECT_EQ(events[0].facts, (QJsonObject{{u"from"_s, u"11.7.8"_s}, {u"to"_s, u"11.7.9"_s}}));
    EXPECT_EQ(events[0].notBefore, lastRead);
}

TEST_F(ClusterHistoryTest, ARenamedNodeKeepsItsPast)
{
    const auto watchAs = [this](const QString &name, const QString &version) {
        file.nodes[0].name = name;
        publish(version, {});
        history->observed(observation(400), clock.utc(), name);
    };
    watchAs(u"app1"_s, u"11.7.8"_s);
    watchAs(u"app1"_s, u"11.7.9"_s);
    watchAs(u"while-open"_s, u"11.7.9"_s);
    file.nodes[0].name = u"while-closed"_s;
    reopen();
    watchAs(u"while-closed"_s, u"11.7.9"_s);
    publish(u"11.7.9"_s, {}); // which writes the last figures
    const SeriesAnswer answer = read(u"while-closed"_s);
    EXPECT_EQ(answer.lines.at(0).points.size(), 4U);
    for (const HistoryEvent &event : answer.events)
        EXPECT_EQ(event.target, event.kind == HistoryEvent::Kind::VersionChange ? u"while-closed"_s : QString());
    EXPECT_EQ(read(u"app1"_s).lines.at(0).points.size(), 4U) << "for the charts of closed incidents";
    const Result<std::vector<HistoryEvent>> stored = storedhistory::events(history->folder());
    ASSERT_TRUE(stored.ok()) << stored.error().message.toStdString();
    EXPECT_EQ(stored.value(), answer.events);

    file.nodes[0].url.setPort(8066);
    watchAs(u"another"_s, u"11.7.9"_s);
    EXPECT_EQ(read(u"another"_s).lines.at(0).points.size(), 1U);
}

TEST_F(ClusterHistoryTest, KeepsFiguresAndWhatHappened)
{
    history->observed(observation(412), clock.utc(), u"app1"_s);
    publish(u"10.11.2"_s, {});
    publish(u"10.11.2"_s, {});
    const std::vector<Restart> restarted{
        {clock.now(), clock.now() + std::chrono::seconds(20), clock.utc().addSecs(20)}};
    publish(u"10.12.0"_s, restarted);
    Finding dead{Code::NodeUnreachable, Severity::Critical, {TargetId{0}}, {}, clock.utc()};
    publish(u"10.12.0"_s, restarted, {dead});
    const SeriesAnswer answer = read();
    ASSERT_EQ(answer.lines.at(0).points.size(), 1U);
    EXPECT_EQ(answer.lines[0].points[0].mean, 412);
    std::vector<HistoryEvent::Kind> kinds;
    for (const HistoryEvent &event : answer.events)
        kinds.push_back(event.kind);
    using Kind = HistoryEvent::Kind;
    EXPECT_EQ(kinds, (std::vector{Kind::WatchStarted, Kind::Restart, Kind::VersionChange, Kind::IncidentOpened}));
    EXPECT_EQ(answer.events.at(2).facts.value(u"to"_s).toString(), u"10.12.0"_s);
    EXPECT_EQ(history->openIncidents().size(), 1U);
}

TEST_F(ClusterHistoryTest, GoesOnAtOnceWhenTheClockWasSetBackAndLosesNothing)
{
    const auto pass = [this](int from) {
        for (int i = 0; i < 6; ++i) {
            history->observed(observation(from + i), clock.utc(), u"app1"_s);
            publish(u"10.11.2"_s, {});
        }
    };
    for (const auto back : {std::chrono::minutes(2), std::chrono::minutes(60), std::chrono::minutes(1440)}) {
        SCOPED_TRACE(back.count());
        pass(100);
        clock.setBack(back);
        Finding dead{Code::NodeUnreachable, Severity::Critical, {TargetId{0}}, {}, clock.utc()};
        publish(u"10.11.2"_s, {}, {dead});
        EXPECT_EQ(history->openIncidents().size(), 1U) << "it waits for the clock";
        pass(200);
        EXPECT_TRUE(history->openIncidents().empty()) << "it waits for the clock";
        std::optional<SeriesAnswer> answer;
        const qint64 now = clock.utc().toMSecsSinceEpoch();
        history->series()
            .read({.keys = {{u"app1"_s, u"goroutines"_s}},
                   .from = now - 600'000,
                   .to = now + back / std::chrono::milliseconds(1),
                   .columns = 0},
                  [&](SeriesAnswer &&given) { answer = std::move(given); })
            .keepIn(history.get());
        ASSERT_TRUE(waitFor([&] { return answer.has_value(); }));
        std::set<double> values;
        for (const SeriesPoint &point : answer->lines.at(0).points)
            values.insert(point.mean);
        for (int i = 0; i < 6; ++i) {
            EXPECT_TRUE(values.contains(100 + i)) << "of before, " << i;
            EXPECT_TRUE(values.contains(200 + i)) << "of after, " << i;
        }
        const auto isSetBack = [&](const HistoryEvent &event) {
            return event.kind == HistoryEvent::Kind::ClockSetBack && event.at < now && event.at > now - 200'000 &&
                   std::abs(event.facts.value(u"seconds"_s).toDouble() - back / std::chrono::seconds(1)) < 60;
        };
        EXPECT_EQ(std::ranges::count_if(answer->events, isSetBack), 1);
        clock.advance(std::chrono::hours(50)); // away from all of that
    }
}

TEST_F(ClusterHistoryTest, SaysWhatWasSetAsideBecauseItWasDamaged)
{
    history.reset();
    EXPECT_TRUE(QDir(folder.filePath(u"h"_s)).exists());
    for (const QString &name : {u"samples.sqlite"_s, u"incidents.sqlite"_s}) {
        QFile spoilt(folder.filePath(u"h/"_s + name));
        ASSERT_TRUE(spoilt.open(QIODevice::WriteOnly));
        spoilt.write(QByteArray(8192, 'x'));
    }
    history = std::make_unique<ClusterHistory>(folder.filePath(u"h"_s), file, clock);
    ASSERT_TRUE(waitFor([this] { return history->troubles().size() == 2; }));
    const QString all = history->troubles().join(u'\n');
    EXPECT_TRUE(all.contains(u"set aside as samples.sqlite.damaged-1"_s)) << all.toStdString();
    EXPECT_TRUE(all.contains(u"set aside as incidents.sqlite.damaged-1"_s)) << all.toStdString();
    // It is said, and the new file is written.
    history->observed(observation(412), clock.utc(), u"app1"_s);
    publish(u"10.11.2"_s, {});
    EXPECT_EQ(read().lines.at(0).points.size(), 1U);
    EXPECT_EQ(history->troubles().size(), 2);
}

TEST_F(ClusterHistoryTest, GoesOnWithTheIncidentsOfACopyThatEnded)
{
    const Finding dead{Code::NodeUnreachable, Severity::Critical, {TargetId{0}}, {}, clock.utc()};
    publish(u"10.11.2"_s, {}, {dead});
    bool isWritten = false;
    history
        ->readIncidents(0, clock.utc().toMSecsSinceEpoch(), 1,
                        [&](std::vector<Incident> &&incidents) { isWritten = incidents.size() == 1; })
        .keepIn(history.get());
    ASSERT_TRUE(waitFor([&] { return isWritten; }));
    auto first = std::move(history);
    history = std::make_unique<ClusterHistory>(folder.filePath(u"h"_s), file, clock);
    ASSERT_TRUE(waitFor([this] { return history->openIncidents().size() == 1 && !history->troubles().isEmpty(); }));
    first->acknowledge(1, {u"me"_s, u"known"_s, clock.utc(), clock.utc().addSecs(600)});
    publish(u"10.11.2"_s, {}, {dead});
    EXPECT_FALSE(history->openIncidents().at(0).acknowledgement);
    MaintenanceWindow window;
    window.id = u"w"_s;
    window.from = clock.utc();
    window.to = clock.utc().addSecs(60);
    history->setMaintenance({window});
    first.reset();
    ASSERT_TRUE(waitFor([&] {
        publish(u"10.11.2"_s, {}, {dead});
        QStringList troubles = history->troubles();
        // Snapshots come here far faster than seconds: the recorder's queue may run over, and say so.
        if (history->recorder().lost() > 0)
            troubles.removeAll(history->recorder().note());
        return troubles.isEmpty();
    })) << history->troubles().join(u'\n').toStdString();
    EXPECT_TRUE(waitFor([&] { return history->openIncidents().at(0).acknowledgement.has_value(); }));
    history->acknowledge(1, {u"you"_s, u"known better"_s, clock.utc(), clock.utc().addSecs(600)});
    history.reset();
    history = std::make_unique<ClusterHistory>(folder.filePath(u"h"_s), file, clock);
    ASSERT_TRUE(waitFor([this] { return !history->maintenance().empty(); }));
    ASSERT_EQ(history->openIncidents().size(), 1U);
    EXPECT_EQ(history->openIncidents()[0].acknowledgement->reason, u"known better"_s);
}

TEST_F(ClusterHistoryTest, IsForItsOwnerAlone)
{
    history->observed(observation(412), clock.utc(), u"app1"_s);
    publish(u"10.11.2"_s, {});
    read();
    const QDir place(folder.filePath(u"h"_s));
    constexpr auto owners = QFile::ReadOwner | QFile::WriteOwner | QFile::ReadUser | QFile::WriteUser;
    const auto notOwnersAlone = [&place, owners] {
        QStringList names;
        for (const QFileInfo &each : place.entryInfoList(QDir::Files | QDir::Hidden)) {
            if (each.permissions() & ~owners)
                names.append(each.fileName());
        }
        return names;
    };
    // Each store opens its files on a thread of its own: three databases and their locks.
    EXPECT_TRUE(test::waitFor([&] {
        return place.entryInfoList(QDir::Files | QDir::Hidden).size() >= 6 && notOwnersAlone().isEmpty();
    })) << notOwnersAlone().join(u' ').toStdString();
    EXPECT_EQ(QFileInfo(place.path()).permissions() & (QFile::ReadGroup | QFile::ReadOther), QFile::Permissions());
}

} // namespace
} // namespace rollcall
