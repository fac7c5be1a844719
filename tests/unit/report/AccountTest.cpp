// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "report/Account.h"
#include "base/Utc.h"
#include "guide/rollout/Impact.h"
#include "history/CborMap.h"
#include "history/StoredHistory.h"
#include "history/samples/ObservationSamples.h"
#include "incidents/IncidentJson.h"
#include "incidents/IncidentTracker.h"
#include "report/IncidentReport.h"
#include "report/IncidentSource.h"
#include "report/IncidentWording.h"
#include "support/Places.h"
#include "support/RecordingMaker.h"
#include "watch/replay/Replay.h"

#include <QJsonArray>
#include <QTemporaryDir>
#include <gmock/gmock.h>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

using namespace std::chrono_literals;
using testing::AllOf;
using testing::HasSubstr;
using testing::Not;

std::string toldOf(const Account &account)
{
    QStringList lines{account.row.title, account.row.impact};
    for (const ProblemOutline::Line &line : outlineOf(account.story, {}).lines) {
        if (line.kind != ProblemOutline::Kind::Step)
            lines << (line.kind == ProblemOutline::Kind::Quote ? line.sentence() : line.text);
    }
    for (const ChangeLine &line : account.timeline)
        lines << u"%1 %2"_s.arg(account.row.begin.secsTo(line.at)).arg(line.text);
    return lines.join(u'\n').toStdString();
}

const IncidentSource &realLock()
{
    static const IncidentSource source =
        IncidentSource::ofRecording(test::dataPath(u"mattermost/posts-locked.recording"_s)).value();
    return source;
}

TEST(Account, ATitleKeepsTheCause)
{
    const auto titleOf = [](Code code, const QStringList &targets, const Evidence &evidence) {
        IncidentCase over;
        over.incident.code = code;
        over.incident.targets = targets;
        over.incident.evidence = evidence;
        over.incident.openedAt = over.incident.closedAt = QDateTime::fromSecsSinceEpoch(1'800'000'000);
        return incidentTitle(over, Wording()).toStdString();
    };
    EXPECT_EQ(titleOf(Code::NodeUnreachable, {u"app1"_s, u"app2"_s},
                      {.firstCause = Evidence{.host = {.cause = u"memory"_s}, .details = {{"target", u"app2"_s}}}}),
              "app2 ran out of memory");
    EXPECT_EQ(titleOf(Code::ProxyUnreachable, {u"proxy"_s},
                      {.firstCause = Evidence{.proxy = {.link = u"connection"_s, .daemon = u"nginx"_s}}}),
              "Connections did not get to nginx");
    const Evidence denied{.said = {.innermost = u"pq: permission denied for table reactions"_s},
                          .logged = {.known = u"privilege"_s}};
    EXPECT_THAT(titleOf(Code::ActivityFailing, {u"app1"_s},
                        {.subject = {.activity = u"other-requests"_s}, .log = LoggedFinding{.evidence = denied}}),
                testing::EndsWith(": permission denied for table reactions"));
}

TEST(Account, ARealLockIsToldInThePastWithTheTotalOfTheNodesCounters)
{
    IncidentCase lock = realLock().completed(realLock().cases().at(0));
    EXPECT_TRUE(accountRowOf(lock).title.startsWith(u"Users cannot post"));
    lock.incident.closedAt = lock.knownUntil;
    EXPECT_EQ(realLock().cases().size(), 1U) << "it showed on the replica first";
    std::erase_if(lock.series.lines, [](const SeriesLine &line) { return line.key.metric != figures::UsersErrors; });
    // The last reading begins a round that the recording does not finish.
    std::ranges::max_element(lock.series.lines, {}, [](const SeriesLine &line) {
        return line.points.back().at;
    })->points.pop_back();
    double counted = 0;
    for (const SeriesLine &line : lock.series.lines)
        counted += line.points.back().maximum - line.points.front().maximum;
    const Account account = accountOf(lock);
    EXPECT_EQ(account.row.title.toStdString(), "Users could not post: a lock on db1") << toldOf(account);
    EXPECT_EQ(account.row.failedRequests, qint64(counted));
    EXPECT_EQ(account.timeline.at(0).text, u"The incident began");
    EXPECT_EQ(incidentFrom(toJson(lock.incident)), lock.incident);
}

TEST(Account, ALossStaysWithTheProblemThatCausedIt)
{
    IncidentCase lock = realLock().cases().at(0);
    lock.incident.closedAt = lock.knownUntil;
    lock.incident.key.clear(); // as 0.4.0 stored it
    lock.incident.harms.clear();
    lock.effects = std::exchange(lock.incident.effects, {});
    IncidentCase other = lock;
    other.incident.code = Code::ClusterSplit;
    other.incident.problem = {.activities = QStringList()};
    lock.effects.clear();
    EXPECT_EQ(accountRowOf(other).title.toStdString(), "The cluster was split");
    EXPECT_THAT(accountRowOf(lock).title.toStdString(), HasSubstr("post"));
}

TEST(Account, AProcedureHasOneLineForALockAndTheSameTotal)
{
    const auto replay = Replay::open(test::dataPath(u"mattermost/posts-locked.recording"_s));
    ImpactMeter meter;
    IncidentTracker tracker;
    while (replay.value()->next().value()) {
        const ClusterState &state = *replay.value()->state();
        tracker.take(state);
        tracker.attachTo(state);
        meter.observe(state);
    }
    ASSERT_EQ(meter.impact().incidents.size(), 1);
    EXPECT_TRUE(meter.impact().incidents.front().startsWith(u"Session 31082"));
    EXPECT_EQ(meter.impact().failedOfUsers, accountRowOf(realLock().cases().at(0)).failedRequests);
}

TEST(Account, StoredEnglishIsNotMixedIntoAnotherLanguage)
{
    const Wording other({[](const char *, int) { return u"…"_s; }});
    EXPECT_THAT(toldOf(accountOf(realLock().cases().at(0), other)), Not(testing::ContainsRegex("[a-z]")));
}

TEST(Account, ALineHasTheFiguresOfItsTime)
{
    const auto file = std::make_shared<ClusterFile>();
    file->nodes.emplace_back().name = u"app1"_s;
    const QDateTime start = QDateTime::fromSecsSinceEpoch(1'800'000'000, Utc);
    ClusterState state;
    state.file = file;
    state.isFirstSweep = false;
    state.utc = start;
    IncidentTracker tracker;
    for (const int goroutines : {688, 900, 1406}) {
        state.findings = {{Code::NodeGoroutinesOverThreshold,
                           Severity::Warning,
                           {TargetId{0}},
                           Evidence{.figures = {.goroutines = goroutines}, .details = {{"threshold", 500}}},
                           start}};
        tracker.take(state);
        state.utc = state.utc.addSecs(60);
    }
    IncidentCase leak = casesOf(tracker.open()).at(0);
    EXPECT_THAT(toldOf(accountOf(leak)), testing::ContainsRegex("\n0 “[^\n]*688"));
    leak.incident.first.reset();
    leak.effects = {leak.incident};
    leak.incident.code = Code::NodeUnhealthy;
    EXPECT_THAT(toldOf(accountOf(leak)), testing::ContainsRegex("later reported as “[^\n]*1406"));
}

TEST(Account, TimeThatWasNotWatchedDoesNotCount)
{
    for (const bool endsUnwatched : {true, false}) {
        const QTemporaryDir folder;
        test::RecordingMaker maker(folder.path(), 2, test::RecordingMaker::Keeps::History);
        maker.run(1min);
        maker.breakDown(1);
        maker.run(190s);
        if (endsUnwatched)
            maker.mend(1);
        maker.pause(8h);
        maker.run(1min);
        EXPECT_EQ(IncidentSource::ofHistory(folder.path(), {}).value().cases().at(0).unwatched.size(), 1U);
        maker.mend(1);
        maker.run(3min);
        maker.finish();
        for (const auto &source : {IncidentSource::ofHistory(folder.path(), {}),
                                   IncidentSource::ofRecording(storedhistory::recordingIn(folder.path()))}) {
            const Account account = accountOf(source.value().cases().at(0));
            EXPECT_EQ(account.row.length.toStdString(), endsUnwatched ? "at least 3 min" : "at least 4 min");
            EXPECT_THAT(toldOf(account),
                        AllOf(HasSubstr("Not watched for 8 h"),
                              HasSubstr(endsUnwatched ? "gone when the watch resumed" : "The incident ended")));
        }
    }
}

TEST(Account, NodesThatRestartedInTurnHaveALineEach)
{
    constexpr auto Restart = HistoryEvent::Kind::Restart;
    const auto lines =
        changeLines({{0, Restart, u"a"_s, {}}, {37'000, Restart, u"b"_s, {}}, {37'500, Restart, u"c"_s, {}}}, {});
    ASSERT_EQ(lines.size(), 2U);
    EXPECT_EQ(lines[1].text, u"b and c restarted");
}

TEST(Account, TheChangeBehindAMismatchOrAHoldIsNoCoincidence)
{
    IncidentCase of = realLock().cases().at(0);
    of.incident.problem.changes = {{QDateTime(QDate(2020, 1, 1), QTime(0, 0), Utc), u"x"_s}};
    for (const Code code : {Code::ConfigMismatch, Code::UpgradeHeld, Code::NodeUnreachable}) {
        of.incident.code = code;
        EXPECT_EQ(incidentReport(of, ReportFormat::Markdown).contains("coincidence"), code == Code::NodeUnreachable);
    }
}

TEST(Account, UpgradesAndRollbacksComeFromTheirJournals)
{
    const QString folder = test::dataPath(u"released/0.3.0/stored"_s);
    std::string told;
    for (const ProcedureCase &each : proceduresIn(folder, u"production"_s, 0, LatestUtc))
        told += toldOf(accountOf(each)) + '\n';
    EXPECT_THAT(told,
                AllOf(testing::ContainsRegex("Upgrade from [0-9.]+ to [0-9.]+ .aborted"), HasSubstr("Rollback from"),
                      HasSubstr("(not finished)"), HasSubstr("The procedure was aborted")));
    EXPECT_TRUE(proceduresIn(folder, u"another"_s, 0, LatestUtc).empty());
    EXPECT_TRUE(proceduresIn(folder, u"production"_s, 0, 1).empty());
}

TEST(Account, ATitleIsAWholeSentenceInThePast)
{
    const auto titleOf = [](Code code, const Evidence &evidence, const QString &lost = {}, const QString &part = {}) {
        IncidentCase over;
        over.incident.key = u"key"_s;
        over.incident.code = code;
        over.incident.targets = {u"app1"_s};
        over.incident.evidence = evidence;
        over.incident.openedAt = over.incident.closedAt = QDateTime::fromSecsSinceEpoch(1000, Utc);
        if (!part.isEmpty())
            over.incident.problem = {.part = part};
        if (!lost.isEmpty())
            over.incident.harms = {{{0, 1000, UptimeSpan::Level::Outage}, lost}};
        return accountRowOf(over).title.toStdString();
    };
    const Evidence denied{.said = {.innermost = u"permission denied for table posts"_s}};
    EXPECT_EQ(titleOf(Code::LogRepeatedError, denied, u"post"_s),
              "Users could not post: permission denied for table posts");
    EXPECT_EQ(titleOf(Code::LogRepeatedError, denied), "app1 kept logging the same error");
    EXPECT_EQ(titleOf(Code::LogEndedSuddenly, {}), "app1 crashed or was killed");
    EXPECT_EQ(titleOf(Code::AuthRejected, {}), "app1 rejected the credentials");
    EXPECT_EQ(titleOf(Code::NodeUnreachable, {}, u"service"_s), "Outage: app1 was down");
    EXPECT_EQ(titleOf(Code::ComponentFailed, {.subject = {.component = u"database"_s}}, {}, u"database"_s),
              "The database failed");
    const Evidence held{.version = u"11.7.13"_s};
    EXPECT_EQ(titleOf(Code::UpgradeHeld, held, u"upload"_s), "Uploads failed on 11.7.13");
    EXPECT_EQ(titleOf(Code::UpgradeHeld, held), "The upgrade to 11.7.13 was put on hold");
    EXPECT_EQ(titleOf(Code::UpgradeHeld, {.work = {.isOfOld = true}, .version = u"11.7.13"_s}, u"upload"_s),
              "Uploads failed: the upgrade to 11.7.13 was put on hold");
}

} // namespace

} // namespace rollcall
