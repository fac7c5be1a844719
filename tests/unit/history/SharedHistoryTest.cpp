// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/Utc.h"
#include "history/ClusterHistory.h"
#include "history/HistoryHandover.h"
#include "history/StoredHistory.h"
#include "history/recording/FlightRecorder.h"
#include "history/samples/SampleFile.h"
#include "history/samples/SampleLines.h"
#include "history/transfer/HistoryExcerpt.h"
#include "history/transfer/IncidentMerge.h"
#include "support/FakeClock.h"
#include "support/PrintTo.h"
#include "support/WaitFor.h"

#include <QTemporaryDir>
#include <gtest/gtest.h>
#include <set>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

using namespace std::chrono_literals;
using test::waitFor;

constexpr qint64 SomeMidnight = 20'000 * DayMs;

/// Minutes of an incident's begin and end; 0: it is open.
using Minutes = std::vector<std::pair<qint64, qint64>>;

std::vector<Incident> incidentsAt(const Minutes &times)
{
    const auto at = [](qint64 minute) { return QDateTime::fromMSecsSinceEpoch(SomeMidnight + minute * MinuteMs, Utc); };
    std::vector<Incident> all;
    for (const auto &[from, to] : times) {
        Incident &made = all.emplace_back();
        made.id = std::ssize(all);
        made.targets = QStringList{u"app1"_s};
        made.openedAt = at(from);
        made.closedAt = to == 0 ? QDateTime() : at(to);
        made.turn(made.openedAt, made.severity);
    }
    return all;
}

/// The gap is from minute 100 to 500.
HistoryExcerpt nightWith(const Minutes &incidents, qint64 now = 500, qint64 until = 0)
{
    return {.from = SomeMidnight + 100 * MinuteMs,
            .to = SomeMidnight + 500 * MinuteMs,
            .now = SomeMidnight + now * MinuteMs + 2000,
            .watchedUntil = SomeMidnight + (until == 0 ? now : until) * MinuteMs,
            .incidents = incidentsAt(incidents)};
}

TEST(IncidentMerge, DropsASilenceThatTheRecorderDidNotSee)
{
    std::vector<Incident> own = incidentsAt({{100, 500}});
    own[0].wasAllSilent = true;
    HistoryExcerpt night = nightWith({});
    EXPECT_TRUE(mergeIncidents(own, 2, night).removed.empty()) << "it did not watch either";
    night.uptime = {{night.from, night.to}};
    EXPECT_EQ(mergeIncidents(own, 2, night).removed, std::vector<qint64>{1});
    night.incidents = incidentsAt({{100, 500}});
    EXPECT_TRUE(mergeIncidents(own, 2, night).removed.empty());
}

TEST(IncidentMerge, LeavesEachIncidentOnceWithItsTrueTimes)
{
    struct Row
    {
        const char *name;
        Minutes own;
        Minutes given;
        Minutes expected;
        qint64 now = 500;
        qint64 until = 0;
    };
    for (const Row &row : std::vector<Row>{
             {"only there", {}, {{200, 210}, {300, 310}}, {{200, 210}, {300, 310}}},
             {"open in the evening", {{90, 0}}, {{90, 150}}, {{90, 150}}},
             {"closed on waking", {{90, 500}}, {{90, 150}}, {{90, 150}}, 600},
             {"open in the morning", {{500, 0}}, {{400, 0}}, {{400, 0}}},
             {"not noticed yet", {}, {{400, 0}}, {{400, 0}}},
             {"never noticed", {}, {{400, 0}}, {{400, 500}}, 600},
             {"all night", {{90, 0}}, {{90, 0}}, {{90, 0}}},
             {"seen as two", {{90, 100}, {500, 0}}, {{90, 0}}, {{90, 0}}},
             {"seen as one", {{90, 0}}, {{90, 150}, {400, 0}}, {{90, 150}, {400, 0}}},
             {"seen as one, fetched late", {{90, 550}}, {{90, 150}, {400, 550}}, {{90, 150}, {400, 550}}, 600},
             {"the evening's was only seen here", {{90, 0}}, {{200, 210}}, {{90, 100}, {200, 210}}},
             {"stored by an older release", {{200, 210}}, {{200, 210}}, {{200, 210}}},
             {"before the gap", {}, {{96, 97}}, {}},
             {"the recorder died", {}, {{200, 0}}, {{200, 300}}, 500, 300},
             {"it outlasted the recorder", {{90, 0}}, {{90, 0}}, {{90, 0}}, 500, 300}}) {
        std::vector<Incident> own = incidentsAt(row.own);
        for (const qint64 nextId : {10, 20}) {
            const MergedIncidents merged = mergeIncidents(own, nextId, nightWith(row.given, row.now, row.until));
            std::erase_if(own, [&](const Incident &each) {
                return std::ranges::count(merged.removed, each.id) +
                           std::ranges::count(merged.changed, each.id, &Incident::id) >
                       0;
            });
            own.insert(own.end(), merged.changed.begin(), merged.changed.end());
            const auto minute = [](const QDateTime &at) {
                return at.isValid() ? (at.toMSecsSinceEpoch() - SomeMidnight) / MinuteMs : 0;
            };
            Minutes found;
            for (const Incident &each : own)
                found.emplace_back(minute(each.openedAt), minute(each.closedAt));
            std::ranges::sort(found);
            EXPECT_EQ(found, row.expected) << row.name << ", next id " << nextId;
            EXPECT_EQ(std::ssize(merged.open), std::ranges::count_if(own, &Incident::isOpen)) << row.name;
        }
    }
}

TEST(IncidentMerge, KeepsOwnIdsAndAcknowledgementsAndBreaksCircles)
{
    std::vector<Incident> own = incidentsAt({{500, 0}});
    own[0].id = 7;
    own[0].acknowledgement = Acknowledgement{u"me"_s, u"known"_s, own[0].openedAt, {}};
    HistoryExcerpt night = nightWith({{400, 0}, {401, 450}});
    night.incidents[0].evidence = Evidence{.said = {.logged = u"out of memory"_s}};
    night.incidents[0].cause = 2;
    night.incidents[1].cause = 1;
    night.incidents[1].code = Code::ClusterSplit;
    const std::vector<Incident> merged = mergeIncidents(own, 8, night).changed;
    ASSERT_EQ(merged.size(), 2U);
    EXPECT_EQ(merged[0].id, 7);
    EXPECT_TRUE(merged[0].isRoot());
    EXPECT_EQ(merged[0].acknowledgement, own[0].acknowledgement);
    EXPECT_EQ(merged[0].evidence, night.incidents[0].evidence);
    EXPECT_EQ(merged[1].cause, 7);
}

TEST(SampleExcerpt, FillsEveryTierOnceAroundWhatIsThere)
{
    const QTemporaryDir folder;
    const SeriesKey key{u"app1"_s, u"goroutines"_s};
    const qint64 now = SomeMidnight + 4 * DayMs + HourMs;
    const auto make = [&](const QString &name, const Retention &retention, qint64 from, qint64 to) {
        auto file = SampleFile::open(folder.filePath(name), retention, {}).value();
        std::vector<Sample> samples;
        for (qint64 at = from; at < to; at += MinuteMs)
            samples.push_back({key, at, 5});
        EXPECT_TRUE(file->append(
            samples, std::vector{HistoryEvent{
                         now - 5 * HourMs + from % MinuteMs, HistoryEvent::Kind::Restart, key.target, {}}}));
        EXPECT_TRUE(waitFor([&] { return file->tidy(now, 1s) == SampleFile::Tidied::All; }));
        return file;
    };
    const auto there = make(u"there"_s, {.raw = 24h, .minute = 48h}, SomeMidnight, now);
    const auto here = make(u"here"_s, {}, now - 6 * HourMs + 7000, now - 4 * HourMs);
    const SampleExcerpt excerpt = there->excerpt(SomeMidnight, now);
    ASSERT_EQ(excerpt.lines.size(), 3U);
    ASSERT_TRUE(excerpt.isSound());
    for (const int columns : {0, 1000, 50}) {
        ASSERT_TRUE(here->fill(excerpt, now));
        const SeriesAnswer answer = here->read({{key}, SomeMidnight, now, columns}, {}, {});
        qint64 count = 0;
        for (const SeriesPoint &point : answer.lines.at(0).points)
            count += point.count;
        EXPECT_EQ(count, (now - SomeMidnight) / MinuteMs) << columns;
        EXPECT_EQ(std::ranges::count(answer.lines[0].points, true, &SeriesPoint::isAfterGap), 0) << columns;
        EXPECT_EQ(answer.events.size(), 1U);
    }
}

class SharedHistory : public testing::Test
{
protected:
    using Role = HistoryHandover::Role;
    struct Copy
    {
        Copy(SharedHistory &test, const QString &name, Role role, Clock *pace = nullptr)
            : history(test.folder.filePath(name), *test.file, test.clock),
              handover(history,
                       pace                   ? *pace
                       : role == Role::Window ? test.windowClock
                                              : test.clock,
                       role),
              startedAt(test.clock.utc())
        {
            EXPECT_TRUE(waitFor([this] { return history.isLoaded(); }));
        }
        ClusterHistory history;
        HistoryHandover handover;
        QDateTime startedAt;
        bool isAsleep = false;
    };

    SharedHistory()
    {
        file->nodes.resize(2);
        file->nodes[0].name = u"app1"_s;
        file->nodes[1].name = u"app2"_s;
    }

    template <class Answer, class Ask>
    Answer answerOf(Ask ask)
    {
        std::optional<Answer> answer;
        const Job job = ask([&answer](Answer &&given) { answer = std::move(given); });
        EXPECT_TRUE(waitFor([&answer] { return answer.has_value(); }));
        return std::move(answer).value_or(Answer());
    }
    qint64 now() const { return clock.utc().toMSecsSinceEpoch(); }
    std::vector<Incident> incidents(Copy &of)
    {
        return answerOf<std::vector<Incident>>(
            [&](auto done) { return of.history.readIncidents(0, now(), 100, done); });
    }
    std::vector<StateChange> changes(Copy &of)
    {
        return answerOf<std::vector<StateChange>>(
            [&](auto done) { return of.history.recorder().readChanges(0, now(), 100, done); });
    }
    std::vector<IncidentStore::Gap> gaps()
    {
        return answerOf<std::vector<IncidentStore::Gap>>(
            [&](auto done) { return window->history.readGaps(u"r"_s, now(), done); });
    }

    void tick(Milliseconds step)
    {
        clock.advance(step);
        if (!isWindowSuspended)
            windowClock.advance(step);
        ClusterState state;
        for (int i = 0; i < 2; ++i) {
            auto target = std::make_shared<TargetState>();
            target->id = TargetId{i};
            target->settings = file->settings(target->id);
            target->facts.reachability.kind = Reachability::Kind::Answers;
            target->facts.specs[u"ping"_s] = std::make_shared<const ProbeInfo>(ProbeInfo{.isPrimary = true});
            target->facts.outcomes[u"ping"_s].at = clock.now();
            state.targets.push_back(target);
        }
        state.file = file;
        state.isFirstSweep = false;
        state.at = clock.now();
        state.utc = clock.utc();
        state.state = downSince.isValid() ? State::Critical : State::Ok;
        if (downSince.isValid())
            state.findings = {{Code::NodeUnreachable, Severity::Critical, {TargetId{0}}, {}, downSince}};
        for (Copy *copy : {service.get(), window.get()}) {
            if (!copy || copy->isAsleep)
                continue;
            state.startedAt = copy->startedAt;
            copy->history.published(std::make_shared<const ClusterState>(state));
            copy->handover.setPaused(false);
            // The stores keep pace with the clock.
            incidents(*copy);
            changes(*copy);
            answerOf<std::vector<SeriesInfo>>([&](auto done) { return copy->history.series().catalogue(done); });
        }
    }
    void pass(bool isDown)
    {
        downSince = isDown ? clock.utc() : QDateTime();
        for (int i = 0; i < 6; ++i)
            tick(15s);
    }
    bool comesTo(const std::function<bool()> &holds)
    {
        return waitFor([&] {
            tick(250ms);
            return holds();
        });
    }

    QTemporaryDir folder;
    test::FakeClock clock;
    std::shared_ptr<ClusterFile> file = std::make_shared<ClusterFile>();
    QDateTime downSince;
    test::FakeClock windowClock; ///< of its handover
    bool isWindowSuspended = false;
    std::unique_ptr<Copy> service;
    std::unique_ptr<Copy> window;
};

TEST_F(SharedHistory, PassesBetweenServiceAndWindowAndLosesNothing)
{
    window = std::make_unique<Copy>(*this, u"h"_s, Role::Window);
    pass(true);
    service = std::make_unique<Copy>(*this, u"h"_s, Role::Service);
    ASSERT_TRUE(comesTo([&] { return service->history.isWriter() && !window->history.isWriter(); }));
    window->history.acknowledge(1, {u"me"_s, u"known"_s, clock.utc(), {}});
    window->history.setMaintenance({{u"w"_s, u"upgrade"_s, {}, clock.utc().addDays(1), clock.utc().addDays(2)}});
    pass(true);
    EXPECT_EQ(service->history.troubles() + window->history.troubles(), QStringList());
    window->handover.setPaused(window->isAsleep = true);
    pass(true);
    window->isAsleep = false;
    EXPECT_TRUE(window->history.openIncidents().at(0).acknowledgement);

    service.reset();
    ASSERT_TRUE(comesTo([&] { return window->history.isWriter(); }));
    pass(false);
    const std::vector<Incident> all = incidents(*window);
    ASSERT_EQ(all.size(), 1U);
    EXPECT_FALSE(all[0].isOpen());
    EXPECT_TRUE(all[0].acknowledgement);
    EXPECT_EQ(storedhistory::maintenance(window->history.folder()).value().size(), 1U);
}

TEST_F(SharedHistory, AFollowingWindowAnnouncesIncidentsAndLeavesNoGapInTheirNumbers)
{
    int announced = 0, grown = 0, changed = 0;
    service = std::make_unique<Copy>(*this, u"h"_s, Role::Service);
    pass(false);
    window = std::make_unique<Copy>(*this, u"h"_s, Role::Window);
    pass(false);
    const QObject listener;
    QObject::connect(&window->history, &ClusterHistory::incidentsChanged, &listener, [&] { ++announced; });
    QObject::connect(&window->history.series(), &SeriesSource::grown, &listener, [&] { ++grown; });
    QObject::connect(&window->history.recorder(), &FlightRecorder::changed, &listener, [&] { ++changed; });
    pass(true);
    ASSERT_TRUE(comesTo([&] { return window->history.openIncidents().at(0).id == 1; }));
    EXPECT_GT(announced, 0);
    EXPECT_GT(grown, 0);
    EXPECT_GT(changed, 0);

    window->isAsleep = true; // and the service closes it meanwhile
    pass(false);
    service.reset();
    ASSERT_TRUE(comesTo([&] { return window->history.isWriter(); }));
    window->isAsleep = false;
    for (const bool isDown : {false, true, false})
        pass(isDown);
    std::set<qint64> closed;
    for (const Incident &each : incidents(*window))
        closed.insert(each.isOpen() ? 0 : each.id);
    EXPECT_EQ(closed, (std::set<qint64>{1, 2}));
    EXPECT_EQ(incidents(*window).size(), 2U);
}

TEST_F(SharedHistory, AWindowThatSeesMoreWritesUnlessItIsSuspended)
{
    service = std::make_unique<Copy>(*this, u"h"_s, Role::Service);
    pass(false);
    window = std::make_unique<Copy>(*this, u"h"_s, Role::Window);
    window->handover.setLeading(true);
    const auto leads = [&] { return window->history.isWriter() && !service->history.isWriter(); };
    pass(false);
    ASSERT_TRUE(comesTo(leads));
    pass(true);

    isWindowSuspended = window->isAsleep = true;
    ASSERT_TRUE(comesTo([&] { return service->history.isWriter(); }));
    for (const bool isDown : {false, true, false})
        pass(isDown);
    const std::vector<Incident> meanwhile = incidents(*service);
    ASSERT_EQ(meanwhile.size(), 2U);

    isWindowSuspended = window->isAsleep = false;
    pass(false);
    ASSERT_TRUE(comesTo(leads));
    pass(false);
    EXPECT_TRUE(incidents(*window) == meanwhile);
    pass(true);
    EXPECT_EQ(incidents(*window).size(), 3U);
    EXPECT_EQ(service->history.troubles() + window->history.troubles(), QStringList());
}

TEST_F(SharedHistory, ASuspendedServiceLosesItToASecondOneOrToAWindow)
{
    for (const Role role : {Role::Service, Role::Window}) {
        const QString name = QString::number(int(role));
        // The fixture suspends what it calls the window.
        std::unique_ptr<Copy> &first = window, &other = service;
        first = std::make_unique<Copy>(*this, name, Role::Service, &windowClock);
        pass(false);
        other = std::make_unique<Copy>(*this, name, role, &clock);
        for (int i = 0; i < 100; ++i)
            tick(250ms);
        ASSERT_TRUE(first->history.isWriter() && !other->history.isWriter());

        isWindowSuspended = first->isAsleep = true;
        ASSERT_TRUE(comesTo([&] { return other->history.isWriter(); }));
        for (const bool isDown : {false, true, false})
            pass(isDown);
        EXPECT_EQ(storedhistory::incidents(other->history.folder(), 0, now(), 9).value().size(), 1U);

        isWindowSuspended = first->isAsleep = false;
        pass(false);
        ASSERT_TRUE(comesTo([&] {
            return first->history.isWriter() == (role == Role::Window) &&
                   other->history.isWriter() == (role == Role::Service);
        }));
        for (const bool isDown : {true, false})
            pass(isDown);
        EXPECT_EQ(storedhistory::incidents(other->history.folder(), 0, now(), 9).value().size(), 2U);
        first.reset();
        other.reset();
    }
}

TEST_F(SharedHistory, AWindowCanAcknowledgeWhatOnlyTheServiceSees)
{
    service = std::make_unique<Copy>(*this, u"h"_s, Role::Service);
    window = std::make_unique<Copy>(*this, u"h"_s, Role::Window);
    pass(false);
    window->isAsleep = true;
    pass(true);
    bool isTold = false;
    const QObject listener;
    QObject::connect(&window->history, &ClusterHistory::acknowledged, &listener, [&] { isTold = true; });
    EXPECT_TRUE(comesTo([&] {
        window->history.acknowledge(1, {u"me"_s, u"known"_s, clock.utc(), {}});
        return isTold;
    }));
}

TEST_F(SharedHistory, FillsASleepOnce)
{
    service = std::make_unique<Copy>(*this, u"there"_s, Role::Service);
    window = std::make_unique<Copy>(*this, u"here"_s, Role::Window);
    pass(false);
    window->isAsleep = true;
    pass(true);
    pass(false);
    window->isAsleep = false;
    pass(false);
    pass(true);
    pass(false);

    const auto lacking = gaps();
    ASSERT_EQ(lacking.size(), 2U) << "before the first start, and the sleep";
    for (const auto &[from, to] : {lacking[1], lacking[1], lacking[0]}) {
        const auto sent = HistoryExcerpt::read(service->history.folder(), *file, from, to, now());
        ASSERT_TRUE(sent) << sent.error().message.toStdString();
        const auto got = HistoryExcerpt::parse(sent.value().toLine(), from, to);
        ASSERT_TRUE(got);
        EXPECT_TRUE(answerOf<bool>([&](auto done) { return window->history.fill(u"r"_s, got.value(), done); }));
    }
    EXPECT_TRUE(gaps().empty());
    const std::vector<Incident> here = incidents(*window);
    ASSERT_EQ(here.size(), 2U);
    Incident missed = incidents(*service).at(1);
    missed.id = 2;
    EXPECT_EQ(here[1], missed);
    EXPECT_EQ(toCsv(changes(*window)).count('\n'), toCsv(changes(*service)).count('\n'));
    EXPECT_TRUE(std::ranges::is_sorted(changes(*window), std::greater(), &StateChange::utc));
    const auto spans = storedhistory::uptime(window->history.folder(), 0, now()).value();
    EXPECT_TRUE(unwatchedWithin(spans, lacking[1].first, lacking[1].second).empty());
}

} // namespace

} // namespace rollcall
