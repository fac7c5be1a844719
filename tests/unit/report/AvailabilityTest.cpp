// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/ExtraSettings.h"
#include "history/StoredHistory.h"
#include "history/incidents/IncidentStore.h"
#include "history/samples/SampleLines.h"
#include "incidents/IncidentTracker.h"
#include "incidents/UptimeTracker.h"
#include "report/period/PeriodReport.h"
#include "report/period/PeriodSummary.h"
#include "report/period/StatusPage.h"
#include "support/PrintTo.h"
#include "support/StateFixtures.h"

#include <QJsonArray>
#include <QTemporaryDir>
#include <gmock/gmock.h>
#include <random>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

using namespace std::chrono_literals;
using test::ClusterFixture;
using testing::AllOf;
using testing::HasSubstr;
using testing::Not;

/// How users fare once that state has lasted.
std::optional<UptimeSpan> uptimeOf(ClusterState state, const std::vector<MaintenanceWindow> &windows = {},
                                   bool hasRecorder = false)
{
    IncidentTracker tracker;
    tracker.setMaintenance(windows);
    tracker.leaveSilenceToRecorder(hasRecorder);
    for (Finding &each : state.findings)
        each.since = state.utc.addDays(-1);
    tracker.take(state);
    return tracker.present();
}

class Uptime : public testing::Test
{
protected:
    enum Kind { Well, PostsFail, SearchSlow, ProxyDead, Offline, Asleep };

    ClusterFixture fixture(Kind kind) const
    {
        ClusterFixture made(u"chat"_s, 2, clock);
        made.file.interval = 15min;
        if (kind == PostsFail)
            made.add(Code::ActivityFailing, {0, 1},
                     {.subject = {.activity = u"post"_s}, .users = {.doMostFail = true}});
        if (kind == SearchSlow)
            made.add(Code::ActivitySlow, {0, 1}, {.subject = {.activity = u"search"_s}});
        if (kind == ProxyDead)
            made.add(Code::ProxyUnreachable, {2});
        made.isOffline = kind == Offline;
        return made;
    }
    qint64 now() const { return clock.utc().toMSecsSinceEpoch(); }
    UptimeSpan spanOf(Kind kind, qint64 from, qint64 to) const
    {
        UptimeSpan span = uptimeOf(*fixture(kind).state()).value();
        span.seen = {u"post"_s, u"search"_s};
        span.from = from;
        span.to = to;
        return span;
    }
    std::string page(ClusterFixture of, const std::vector<UptimeSpan> &past) const
    {
        return StatusPage{of.state(), uptimeOf(*of.state()), past, now()}.html().toStdString();
    }

    test::FakeClock clock;
};

TEST_F(Uptime, MatchesASeededMonth)
{
    const QTemporaryDir folder;
    const QDateTime began = clock.utc();
    std::map<Kind, qint64> seconds;
    {
        IncidentStore store(storedhistory::incidentsIn(folder.path()));
        IncidentTracker tracker;
        std::map<qint64, UptimeSpan> spans;
        std::mt19937 random(7);
        while (began.daysTo(clock.utc()) < 30) {
            const Kind kind = random() % 2 == 0 ? Well : Kind(random() % 6);
            ClusterState state = *fixture(kind).state();
            state.startedAt = began;
            for (Finding &each : state.findings)
                each.since = state.utc;
            const auto look = [&] {
                state.utc = clock.utc();
                if (kind == Asleep)
                    return;
                for (const IncidentChange &change : tracker.take(state))
                    store.write({change.incident});
                for (const UptimeSpan &span : tracker.uptime().changed())
                    spans[span.from] = span;
            };
            look();
            for (auto steps = 4 + random() % 20; steps > 0; --steps) {
                const std::chrono::seconds step(600 + random() % 1200);
                clock.advance(step);
                seconds[kind] += step.count();
                look();
            }
        }
        store.write(tracker.open());
        for (const auto &[start, span] : spans)
            store.writeUptime(span);
    }
    ASSERT_EQ(seconds.size(), 6U);
    const QJsonObject json = periodJson({.from = began.toMSecsSinceEpoch(),
                                         .to = now(),
                                         .uptime = storedhistory::uptime(folder.path(), 0, now()).value()});
    const qint64 outage = seconds[PostsFail] + seconds[ProxyDead];
    const qint64 watched = outage + seconds[Well] + seconds[SearchSlow];
    EXPECT_EQ(json[u"watchedSeconds"].toInteger(), watched);
    EXPECT_EQ(json[u"unwatchedSeconds"].toInteger(), seconds[Offline] + seconds[Asleep]);
    EXPECT_EQ(json[u"outageSeconds"].toInteger(), outage);
    EXPECT_EQ(json[u"degradedSeconds"].toInteger(), seconds[SearchSlow]);
    EXPECT_DOUBLE_EQ(json[u"availability"].toDouble(), 1 - double(outage) / double(watched));
    std::map<QString, qint64> failed;
    for (const QJsonValue each : json[u"activities"].toArray())
        failed[each[u"id"].toString()] = each[u"outageSeconds"].toInteger();
    EXPECT_EQ(failed[u"post"_s], outage);
    EXPECT_EQ(failed[u"search"_s], seconds[ProxyDead]);
    EXPECT_FALSE(failed.contains(u"mail"_s));
}

TEST_F(Uptime, AnActivityThatNobodyTriedKeepsItsRowWithoutAFigure)
{
    const UptimeSpan span{.from = 0, .to = 60'000, .seen = {u"post"_s}, .basis = UptimeSpan::Basis::Users};
    const QJsonObject json = periodJson({.to = span.to, .uptime = {span}});
    std::map<QString, QJsonValue> shares;
    for (const QJsonValue each : json[u"activities"].toArray())
        shares[each[u"id"].toString()] = each[u"availability"];
    EXPECT_EQ(shares.at(u"post"_s).toDouble(), 1);
    EXPECT_TRUE(shares.at(u"search"_s).isNull());
    EXPECT_FALSE(shares.contains(u"mail"_s));
}

TEST_F(Uptime, IsNeverRoundedUpToAHundredNorCountedTwice)
{
    const Availability month(
        {spanOf(PostsFail, 0, 1000), spanOf(Well, 1000, 30 * DayMs), spanOf(Well, DayMs, 2 * DayMs)}, 0, 30 * DayMs);
    EXPECT_EQ(month.total().watched, 30 * DayMs);
    const std::vector<BarStrip> strips = month.strips({});
    ASSERT_EQ(strips.size(), 3U);
    EXPECT_EQ(strips[0].figure, u"99.99 %"_s);
    EXPECT_EQ(strips[1].bars.at(0).text, u"1 Jan · failed for 1 s; watched for 24 h"_s);
    EXPECT_EQ(strips[2].figure, u"100 %"_s);
    EXPECT_TRUE(periodJson({.to = DayMs})[u"availability"].isNull());
}

TEST_F(Uptime, GivesNoShareForWhatIsSeenOnlyWhileItFails)
{
    const UptimeSpan mail{0, HourMs, UptimeSpan::Level::Degraded, false, {u"mail"_s}, {u"mail"_s}};
    const BarStrip strip = Availability({mail, spanOf(Well, HourMs, DayMs)}, 0, DayMs).strips({}).back();
    EXPECT_EQ(strip.figure, u"–"_s);
    EXPECT_EQ(strip.bars.at(0).mark, BarStrip::Mark::Outage);
}

TEST_F(Uptime, UnknownTimeIsOnNeitherSideWhicheverVersionStoredIt)
{
    using enum UptimeSpan::Level;
    PeriodInput period{
        u"chat"_s, 0, 4 * HourMs, {{0, HourMs, Outage}, {HourMs, 3 * HourMs, Unclear}, {3 * HourMs, 4 * HourMs}}};
    EXPECT_EQ(periodJson(period)[u"availability"].toDouble(), 0.5);
    EXPECT_THAT(periodReport(period, ReportFormat::Markdown).toStdString(), HasSubstr("may be too high"));
    for (UptimeSpan &span : period.uptime)
        span.basis = UptimeSpan::Basis::Reachability;
    const QJsonObject json = periodJson(period);
    EXPECT_EQ(json[u"availability"].toDouble(), 0.5);
    EXPECT_EQ(json[u"unknownSeconds"].toInt(), 7200);
    EXPECT_EQ(json[u"basis"].toString(), u"reachability"_s);
    EXPECT_THAT(periodReport(period, ReportFormat::Markdown).toStdString(),
                AllOf(HasSubstr("Reachable, of"), Not(HasSubstr("too high"))));
}

TEST_F(Uptime, KeepsAnnouncedDowntimeApart)
{
    ClusterState state = *fixture(ProxyDead).state();
    MaintenanceWindow window{u"a"_s, u"kernel"_s, {u"app1"_s}, clock.utc().addSecs(-60), clock.utc().addSecs(60)};
    EXPECT_FALSE(uptimeOf(state, {window}).value().isPlanned) << "one node's maintenance excuses no outage";
    window.targets.clear();
    EXPECT_TRUE(uptimeOf(state, {window}).value().isPlanned);
    state.plannedWork.drains = {{u"app1"_s, window.to}};
    UptimeSpan span = uptimeOf(state).value();
    state.plannedWork.isRolling = true;
    EXPECT_FALSE(uptimeOf(state).value().isPlanned);

    span.to += HourMs;
    const Availability day(
        {span, spanOf(PostsFail, span.to, span.to + HourMs), spanOf(Well, now() - 3 * HourMs, now())}, now() - DayMs,
        now() + DayMs);
    EXPECT_EQ(day.total().planned, HourMs);
    EXPECT_EQ(day.total().share(), 0.75);
}

TEST_F(Uptime, AWindowThatIsHeardOfLateCountsFromItsStart)
{
    IncidentTracker tracker;
    tracker.take(*fixture(Well).state());
    clock.advance(5s);
    tracker.setMaintenance({{u"a"_s, {}, {}, clock.utc().addSecs(-2), clock.utc().addSecs(60)}});
    tracker.take(*fixture(Well).state(), true);
    std::vector<UptimeSpan> spans = tracker.uptime().changed();
    spans.push_back(spanOf(ProxyDead, now() - 3000, now()));
    EXPECT_EQ(Availability(spans, now() - HourMs, now()).total().planned, 2000);
}

TEST_F(Uptime, DowntimeThatTheGuideSawEndFirstIsNoOutageUnlessItLasts)
{
    for (const int overrun : {1, 5}) {
        ClusterState state = *fixture(ProxyDead).state();
        state.findings.at(0).since = state.utc;
        const qint64 step = state.file->interval.count();
        IncidentTracker incidents;
        std::vector<UptimeSpan> spans;
        for (int i = -3; i <= overrun + 1; ++i, state.utc = state.utc.addMSecs(step)) {
            state.plannedWork.drains.assign(i <= 0 ? 1 : 0, {u"app1"_s, state.utc.addDays(1)});
            state.findings.at(0).isPlanned = i <= 0;
            state.findings.at(0).severity = i <= 0 ? Severity::Info : Severity::Critical;
            state.findings.resize(i > overrun ? 0 : 1);
            state.state = i > 0 && i <= overrun ? State::Critical : State::Ok;
            incidents.take(state);
            std::ranges::copy(incidents.uptime().changed(), std::back_inserter(spans));
        }
        const Availability day(withHarms(spans, incidents.open()), now(), now() + DayMs);
        EXPECT_EQ(day.total().planned, 5 * step);
        EXPECT_EQ(day.total().outage, (overrun - 1) * step);
        ASSERT_EQ(incidents.open().size(), overrun == 1 ? 0U : 1U);
        for (const Incident &each : incidents.open())
            EXPECT_EQ(each.openedAt.toMSecsSinceEpoch(), now() + 3 * step);
    }
}

TEST_F(Uptime, LeavesTotalSilenceToTheRecorder)
{
    ClusterFixture silent = fixture(ProxyDead);
    for (TargetState &target : silent.targets) {
        target.facts.reachability.kind = Reachability::Kind::Down;
        target.facts.reachability.failure = NetFailure::Timeout;
    }
    EXPECT_EQ(uptimeOf(*silent.state()).value().level, UptimeSpan::Level::Outage);
    silent.file.extras->recorder.emplace();
    EXPECT_TRUE(uptimeOf(*silent.state())) << "the recorder itself may have a copy of that file";
    EXPECT_FALSE(uptimeOf(*silent.state(), {}, true));
}

TEST_F(Uptime, ASplitIsDegradedAndLongTimesKeepTheirMinutes)
{
    EXPECT_EQ(uptimeOf(*fixture(Well).add(Code::ClusterSplit, {0, 1}).state()).value().level,
              UptimeSpan::Level::Degraded);
    EXPECT_EQ(PeriodStyle().length(149 * MinuteMs), u"2 h 29 min"_s);
}

TEST_F(Uptime, DoesNotCallSilenceGood)
{
    ClusterFixture silent(u"chat"_s, 1, clock, false);
    silent.breakDown(0).target(0).facts.reachability.failure = NetFailure::Timeout;
    EXPECT_FALSE(uptimeOf(*silent.state()));
    EXPECT_EQ(uptimeOf(*ClusterFixture(u"chat"_s, 2, clock, false).breakDown(0).state()).value().level,
              UptimeSpan::Level::Unclear);
}

TEST_F(Uptime, FollowsTheCalendarWhenClocksChange)
{
    const QTimeZone berlin("Europe/Berlin");
    const qint64 from = QDate(2026, 10, 24).startOfDay(berlin).toMSecsSinceEpoch();
    const Availability week({spanOf(Well, from, from + 3 * DayMs)}, from, from + 7 * DayMs, berlin);
    EXPECT_EQ(week.rows[0].bars.at(1).watched, 25 * HourMs);
}

TEST_F(Uptime, TheReportNamesGapsAndKeepsTextAsText)
{
    const PeriodInput period{u"<b>chat"_s,
                             0,
                             7 * DayMs,
                             {spanOf(Well, 0, HourMs), spanOf(Well, 9 * HourMs, 7 * DayMs)},
                             {{.incident = 1,
                               .title = u"<script>"_s,
                               .begin = clock.utc(),
                               .end = clock.utc().addSecs(360),
                               .failedRequests = 1204,
                               .length = u"6 min"_s}}};
    for (const ReportFormat format : {ReportFormat::Html, ReportFormat::Markdown})
        EXPECT_THAT(periodReport(period, format).toStdString(),
                    AllOf(HasSubstr("Not watched from 1 Jan 01:00 to 09:00 (8 h)."), HasSubstr("6 min"),
                          HasSubstr("1,204"), Not(HasSubstr("<script>")), Not(HasSubstr("<b>"))));
}

TEST_F(Uptime, TheStatusPageLeadsWithNoticesAndCallsOnlyAnOverrunAnOutage)
{
    const auto window = [this](qint64 hours, const QString &notice) {
        return MaintenanceWindow{
            notice, u"kernel"_s, {}, clock.utc().addSecs(hours * 3600), clock.utc().addSecs((hours + 2) * 3600),
            {},     notice};
    };
    StatusPage status{fixture(ProxyDead).state(), {}, {spanOf(Well, now() - HourMs, now())}, now()};
    status.maintenance = {window(3, u"Tonight: https://guest:sesame@backup.example"_s), window(-1, u"Back <soon>"_s),
                          window(30, u"Distant"_s), window(-5, u"Bygone"_s)};
    status.present = uptimeOf(*status.state, status.maintenance);
    status.incidents.emplace_back().harms = {{spanOf(ProxyDead, now() - 10 * MinuteMs, now())}};
    const auto text = [&status] { return status.html().simplified().toStdString(); };
    EXPECT_THAT(
        text(),
        testing::ContainsRegex(
            "in progress.*Back &lt;soon.*Upcoming.*Tonight.*Planned maintenance.*Recent incidents.*Last 30 days"));
    for (const char *absent : {"kernel", "sesame", "Distant", "Bygone", "Outage"})
        EXPECT_THAT(text(), Not(HasSubstr(absent)));
    status.maintenance.clear();
    status.uptime[0].isPlanned = true;
    status.uptime[0].to -= 3 * MinuteMs;
    status.uptime.push_back(spanOf(Well, now() - 3 * MinuteMs, now()));
    EXPECT_THAT(text(), testing::ContainsRegex("Outage.*3 min so far.*Planned maintenance.*7 min"));
}

TEST_F(Uptime, TheStatusPageTellsWhatUsersNoticeAndNothingElse)
{
    const std::vector<UptimeSpan> past{spanOf(ProxyDead, now() - DayMs, now() - DayMs + 6 * MinuteMs),
                                       spanOf(PostsFail, now() - 3 * MinuteMs, now())};
    ClusterFixture sick = fixture(PostsFail).hostile(0);
    sick.file.name = u"10.0.0.7"_s;
    const std::string html = page(sick, past);
    EXPECT_THAT(html, AllOf(HasSubstr("Failing: Post."), HasSubstr("3 min so far"),
                            HasSubstr("The service was not available."), HasSubstr("http-equiv=\"refresh\""),
                            HasSubstr("data-from=\"" + std::to_string(now() + 2 * MinuteMs))));
    for (const char *inside : {"app1", "10.0.0", "10.11", "example.com", "onclick", "://"})
        EXPECT_THAT(html, Not(HasSubstr(inside)));
    EXPECT_THAT(page(fixture(Offline), past), AllOf(HasSubstr("The state is unknown"), Not(HasSubstr("working"))));
}

} // namespace

} // namespace rollcall
