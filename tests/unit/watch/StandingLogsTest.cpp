// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "Cluster.h"
#include "cluster/RuleSettings.h"
#include "diagnosis/Diagnosis.h"
#include "diagnosis/ProblemQuotes.h"
#include "diagnosis/ProblemWording.h"
#include "diagnosis/UserImpact.h"
#include "diagnosis/checks/Checks.h"
#include "health/model/PartKind.h"
#include "health/wording/summary/Coverage.h"
#include "incidents/Recovery.h"
#include "logs/LogJudge.h"
#include "platform/BackgroundTask.h"
#include "support/WaitFor.h"
#include "watch/LogAlarms.h"
#include "watch/LogTails.h"
#include "watch/TailFacts.h"
#include "watch/TailFetch.h"

#include <QCoreApplication>
#include <QJsonDocument>

namespace rollcall::test {
namespace {

/// One node with a token, whose log is written in the words of Mattermost 11.6.
class StandingLog : public WatchTest
{
protected:
    static constexpr auto Locked =
        R"("level":"error","msg":"Unable to save the Post.","http_code":500,"error":"CreatePost: Unable to save the Post., failed to save Post: pq: canceling statement due to user request")";
    static constexpr auto NoMail =
        R"("level":"error","msg":"Error while sending the email","error":"unable to connect to the SMTP server: dial tcp 10.77.0.31:25: connect: connection refused")";
    static constexpr auto Mailed = R"("level":"info","msg":"sending mail","to":"bob@example.com")";
    static constexpr auto Saml =
        R"("level":"error","msg":"We received an invalid time in the response from the Identity Provider.")";

    void begin(Milliseconds logInterval = 2min)
    {
        ClusterFile file = makeFile(1);
        file.token = SecretReference{SecretReference::Kind::Environment, u"TOKEN"_s};
        file.rules->logInterval = logInterval;
        m_environment.secrets[u"TOKEN"_s] = "abcdefghijklmnopqrstuvwxyz";
        m_recorded.remove(Status);
        m_recorded.remove(u"/api/v4/config"_s);
        m_onState = [this] {
            const ClusterState &state = *m_watch->state();
            const QString said = state.confirmedState() == State::Ok ? u"ok"_s : headlineOf(state, Wording());
            if (!state.isFirstSweep && !m_said.endsWith(said))
                m_said.append(said);
        };
        write(R"("level":"info","msg":"Starting workers")");
        make(file, {.readsLogs = true}).start();
        pass(10s);
    }
    void write(const char *entry, int age = 0)
    {
        m_log.append(uR"({"timestamp":"%1 Z",%2})"_s.arg(
            m_clock.utc().addSecs(-age).toString(u"yyyy-MM-dd hh:mm:ss.zzz"), QString::fromUtf8(entry)));
    }
    /// Logs the entry every five seconds.
    void pass(std::chrono::seconds time, const char *entry = nullptr, int copies = 1)
    {
        for (; time > 0s; time -= 5s) {
            for (int i = 0; entry && i < copies; ++i)
                write(entry);
            m_clock.advance(5s);
            ASSERT_TRUE(waitFor([] { return !isWorkRunning(); }));
            QCoreApplication::processEvents();
        }
    }
    void passOn(const HttpRequest &request, FakeHttp::Reply &answer) override
    {
        if (request.url.path() == u"/metrics") // the server also counts the mail that fails
            answer = FakeHttp::answer(200, "go_goroutines 90\nmattermost_post_emails_sent_total " +
                                               QByteArray::number(m_log.size()) + '\n');
        if (request.url.path() != u"/api/v4/logs")
            return;
        m_pages.append(request.url.query().section(u'=', -1).toInt());
        const QStringList page = m_log.mid(std::max<qsizetype>(0, m_log.size() - m_pages.back()));
        answer = FakeHttp::answer(m_status,
                                  m_status == 200 ? QJsonDocument(QJsonArray::fromStringList(page)).toJson() : "{}");
    }
    LogIndexPtr index() const { return indexOfTails({{u"app1"_s, u"log"_s, m_log.join(u'\n').toUtf8()}}, {}); }
    std::vector<Problem> problems() const { return diagnosisOf(*m_watch->state())->problems; }
    std::optional<Gap> gap() const { return coverageOf(*m_watch->state()).back().gap; }

    QStringList m_log, m_said;
    QList<int> m_pages;
    int m_status = 200;
};

TEST_F(StandingLog, ALockIsCriticalUntilItsErrorsStop)
{
    begin();
    EXPECT_EQ(m_watch->state()->targets[0]->facts.log.status, LogFact::Status::Read);
    pass(4min, Locked);
    EXPECT_EQ(m_watch->state()->state, State::Critical);
    EXPECT_EQ(userImpactOf(*m_watch->state(), Wording()).level, UserImpact::Level::Degraded);
    pass(100s);
    EXPECT_EQ(m_said.join(u'|'), u"ok|Some posts are not sent: queries time out|ok"_s);
}

TEST_F(StandingLog, CancelledQueriesLeadToLocksAlsoAmongOtherTimeouts)
{
    begin();
    for (int i = 0; i < 12; ++i) {
        write(
            R"("level":"warn","msg":"Unable to write to database.","error":"failed to upsert system property: context deadline exceeded")");
        pass(20s, Locked);
    }
    ASSERT_EQ(problems().size(), 1U);
    EXPECT_THAT(m_said.back().toStdString(), testing::HasSubstr("ueries time out"));
    EXPECT_THAT(conclusionOf(*m_watch->state(), problems().front(), Wording()).steps.at(0).text.toStdString(),
                testing::HasSubstr("blocks the others"));
}

TEST_F(StandingLog, ARefusedPrivilegeIsTheHeadlinesCause)
{
    begin();
    pass(
        4min,
        R"("level":"error","msg":"Unable to save the Post.","http_code":500,"error":"failed to save Post: pq: permission denied for table posts")");
    EXPECT_THAT(m_said.back().toStdString(), testing::HasSubstr("permission denied for table posts"));
}

TEST_F(StandingLog, FailedRequestsNameTheirActivityWhateverTheCause)
{
    begin();
    pass(4min, R"("level":"error","msg":"Unable to save the file info.","http_code":500,"error":"pq: something new")");
    EXPECT_EQ(m_watch->state()->state, State::Warning);
    EXPECT_EQ(userImpactOf(*m_watch->state(), Wording()).text, u"Uploads fail."_s);
}

TEST_F(StandingLog, SuddenEndsAreNewsOnlyIfTheyWereNotPlanned)
{
    begin(10s);
    for (const bool isPlanned : {true, false}) {
        for (int i = 0; i < 3; ++i) {
            if (isPlanned)
                m_watch->expect({.works = {{u"app1"_s, m_clock.utc().addSecs(40)}}});
            pass(20s);
            pass(5s, R"("level":"info","msg":"Server is initializing...")");
            pass(5s, R"("level":"info","msg":"Server is listening on [::]:8065")");
            pass(6min, R"("level":"info","msg":"Job is complete")");
        }
        EXPECT_EQ(m_said.join(u'|').contains(u"crashed or was killed"), !isPlanned) << qPrintable(m_said.join(u'|'));
    }
}

TEST_F(StandingLog, MailThatFailedEarlierStaysUntilOneIsSent)
{
    begin();
    pass(15s, NoMail);
    pass(10min, R"("level":"info","msg":"Job is complete")");
    EXPECT_EQ(m_watch->state()->state, State::Warning);
    EXPECT_FALSE(userImpactOf(*m_watch->state()).isFelt());
    pass(130s, Mailed);
    EXPECT_EQ(m_said.join(u'|'), u"ok|Earlier: the mail server at 10.77.0.31:25 refuses connections|ok"_s);
}

TEST_F(StandingLog, AMailThatIsThenRefusedIsNoSuccess)
{
    begin(10s);
    for (int mail = 0; mail < 14; ++mail) { // some readings fall between the two lines
        pass(5s, Mailed, 2);
        pass(
            5s,
            R"("level":"error","msg":"Error while sending the email","error":"failed to set the to address: 554 5.7.1 Relay access denied")",
            2);
        pass(mail % 3 * 5s);
    }
    ASSERT_EQ(m_said.size(), 2) << m_said.join(u'|').toStdString();
    EXPECT_TRUE(m_said.last().startsWith(u"Mail is not sent"));
    pass(5s, Mailed);
    pass(30s);
    EXPECT_EQ(m_said.last(), u"ok"_s);
}

TEST_F(StandingLog, EachPartIsAProblemOfItsOwn)
{
    begin(10s);
    for (
        const char *entry :
        {Saml,
         R"("level":"warn","msg":"Failed to setup connection. Skipping..","db":"replica-0","error":"dial tcp 10.77.0.22:5432: connect: connection refused")"})
        pass(1min, entry);
    for (const QByteArray message :
         {"Failed to send to push proxy", "Encountered error indexing post", "Error while reading from cache"})
        pass(15s, QByteArray(R"("level":"warn","error":"dial tcp 10.0.0.9:99: connect: connection refused","msg":")" +
                             message + '"')
                      .constData());
    pass(10s);
    QStringList parts;
    const DiagnosisPtr diagnosis = diagnosisOf(*m_watch->state());
    for (const Problem &problem : diagnosis->problems)
        parts << problem.part->id;
    parts.sort();
    EXPECT_EQ(parts.join(u' '), u"push redis replica saml search"_s);
    EXPECT_EQ(m_watch->state()->state, State::Warning);
}

class UnlistedError : public StandingLog, public testing::WithParamInterface<std::pair<const char *, const char *>>
{};

TEST_P(UnlistedError, IsTheSameFindingForAWatchACheckAndAFile)
{
    const auto [words, entry] = GetParam();
    begin();
    pass(6min, entry);
    const LogIndexPtr lines = index();
    const LogFinding opened = judgeLog(*lines, {}).findings.at(0);
    const LoggedFinding checked = tailFacts(*lines, *m_watch->state())[u"app1"_s].findings.at(0);
    ASSERT_EQ(problems().size(), 1U);
    const Problem watched = problems().front();
    EXPECT_EQ(watched.cause().code, opened.code);
    EXPECT_EQ(watched.severity, opened.severity);
    EXPECT_EQ(watched.cause().evidence->said.logged, opened.evidence->said.logged);
    EXPECT_EQ(checked.code, opened.code);
    EXPECT_EQ(checked.evidence->said.logged, opened.evidence->said.logged);
    const ServerQuote quote = quotesOf(*m_watch->state(), watched).at(0);
    EXPECT_TRUE(quote.text.contains(QString::fromUtf8(words))) << quote.text.toStdString();
    EXPECT_GT(quote.count, 45);
    EXPECT_EQ(m_said.size(), 2) << m_said.join(u'|').toStdString();
}

TEST_F(StandingLog, AnOlderErrorIsNoPartOfALaterOutage)
{
    begin();
    pass(
        1min,
        R"("level":"error","msg":"Outgoing Webhook POST failed","caller":"app/webhook.go:126","error":"address forbidden")");
    pass(5min, R"("level":"error","msg":"Failed to roll up the figures","error":"the ledger is sealed")");
    ClusterState state = *m_watch->state();
    state.findings = std::exchange(state.confirmed, {})->findings;
    state.findings.push_back({Code::ActivityFailing,
                              Severity::Critical,
                              {TargetId{0}},
                              Evidence{.subject = {.activity = u"post"_s},
                                       .log = LoggedFinding{.evidence = Evidence{.logged = {.feature = u"post"_s}}}},
                              m_clock.utc()});
    EXPECT_EQ(diagnose(m_file, state.findings).problems.size(), 3U);
    LogAlarms alarms;
    LogExcuses excuses;
    for (int reading = 0; reading < 2; ++reading) {
        alarms.take(*index(), {u"app1"_s}, excuses, state, m_clock.utc().toMSecsSinceEpoch());
        excuses.take(state, {});
        EXPECT_FALSE(alarms.drop(excuses));
        EXPECT_EQ(alarms.of(u"app1"_s).faults.size(), 2);
    }
}

constexpr std::pair<const char *, const char *> UnlistedErrors[] = {
    {"AllowedUntrustedInternalConnections",
     R"("level":"error","msg":"Outgoing Webhook POST failed","caller":"app/webhook.go:126","path":"/api/v4/posts","error":"Post \"http://hooks.example:9100/out\": address forbidden, you may need to set AllowedUntrustedInternalConnections to allow an integration access to your internal network")"},
    {"unknown transport error",
     R"("level":"error","msg":"Failed to send to push proxy","caller":"app/notification_push.go:171","reason":"push_proxy_send_error","error":"unknown transport error")"},
    {"ungültige Signatur",
     R"("level":"error","msg":"Die Antwort hat eine ungültige Signatur.","path":"/login/sso/saml","err_where":"SamlInterfaceImpl.DoLogin","http_code":302)"},
    {"the ledger is sealed", R"("level":"error","msg":"Failed to roll up the figures","error":"the ledger is sealed")"},
    {"board is archived",
     R"("level":"error","msg":"Cannot mirror a card","plugin_id":"kanban","error":"board is archived")"}};
INSTANTIATE_TEST_SUITE_P(StandingLog, UnlistedError, testing::ValuesIn(UnlistedErrors));

TEST_F(StandingLog, AProblemQuotesOnlyTheErrorsThatCameWithIt)
{
    begin();
    for (int minute = 0; minute < 12; ++minute) {
        pass(5s, R"("level":"warn","msg":"Unable to tidy the drafts","error":"an old habit")", 20);
        pass(15s, minute < 8 ? nullptr : NoMail);
        pass(10s,
             minute < 8 ? nullptr : R"("level":"warn","msg":"Failed to mark a thread","error":"the queue is full")");
        pass(30s, minute < 8 ? nullptr : Locked);
    }
    ASSERT_EQ(problems().size(), 2U);
    const std::vector<ServerQuote> ofLock = quotesOf(*m_watch->state(), problems().front());
    ASSERT_EQ(ofLock.size(), 2U);
    EXPECT_TRUE(ofLock[0].text.contains(u"canceling statement"));
    EXPECT_TRUE(ofLock[1].text.contains(u"the queue is full"));
    const std::vector<ServerQuote> ofMail = quotesOf(*m_watch->state(), problems().back());
    ASSERT_EQ(ofMail.size(), 1U);
    EXPECT_TRUE(ofMail[0].text.contains(u"connection refused"));
}

TEST_F(StandingLog, ErrorsThatComeInBurstsAreOneAlarm)
{
    begin(30s);
    for (int burst = 0; burst < 3; ++burst) {
        pass(20s, R"("level":"error","msg":"Failed to roll up the figures","error":"the ledger is sealed")", 3);
        pass(2min);
    }
    EXPECT_EQ(m_said.size(), 2) << m_said.join(u'|').toStdString();
}

TEST_F(StandingLog, FailedPostsAreCriticalThoughAnotherLineSaysWhy)
{
    begin();
    for (int post = 0; post < 25; ++post) {
        write(
            R"("level":"error","msg":"Failed to update a thread","error":"pq: duplicate key value violates unique constraint")");
        pass(5s, R"("level":"error","msg":"Unable to save the Post.","http_code":500,"error":"rejected")");
    }
    EXPECT_EQ(m_watch->state()->state, State::Critical);
}

TEST_F(StandingLog, AStrayErrorAfterAFaultIsNoRelapse)
{
    begin();
    pass(3min, Locked);
    pass(4min);
    pass(5s, Locked);
    pass(4min);
    EXPECT_EQ(m_said.size(), 3) << m_said.join(u'|').toStdString();
}

TEST_F(StandingLog, AnErrorThatComesNowAndThenIsEverydayLifeUntilItFloods)
{
    constexpr auto Odd = R"("level":"error","msg":"Failed to roll up the figures","error":"the ledger is sealed")";
    for (int age = 3000; age > 0; age -= 70)
        write(Odd, age);
    begin();
    for (int i = 0; i < 8; ++i) {
        pass(5s, Odd, 4);
        pass(1min);
    }
    EXPECT_EQ(m_said, QStringList{u"ok"_s});
    pass(4min, Odd);
    EXPECT_EQ(m_watch->state()->state, State::Warning);
}

TEST_F(StandingLog, TheLogsPageAndTheRoundsShareEachFetch)
{
    begin(10s);
    m_watch->logs().setFollowing(true);
    m_pages.clear();
    pass(2min, Mailed);
    EXPECT_LE(m_pages.size(), 12);
    ASSERT_TRUE(m_watch->logs().index());
    EXPECT_GE(m_watch->logs().index()->size(), std::size_t(m_log.size() - 3));
}

TEST(KeptTail, GetsEachLineOnce)
{
    const auto lines = [](std::initializer_list<const char *> all) {
        LogTail tail;
        for (const QByteArray each : all)
            tail.text += (each[0] == ' ' ? each : "2026/11/03 14:29:0" + each) + '\n';
        return tail;
    };
    LogTail kept;
    EXPECT_EQ(kept.join(lines({"2 b", "3 c", " at 1"}), 1000), 3);
    EXPECT_EQ(kept.join(lines({"2 b", "3 c", " at 1", " at 2", "3 d", "4 e"}), 1000), 3);
    EXPECT_EQ(kept.join(lines({"1 a", "2 b", "3 c", " at 1", " at 2", "3 d", "4 e"}), 1000), 0) << "a longer read";
    EXPECT_EQ(kept.join(lines({"6 g"}), 1000), std::nullopt) << "a line may be missing";
    EXPECT_EQ(kept.text, lines({"1 a", "2 b", "3 c", " at 1", " at 2", "3 d", "4 e", "6 g"}).text);
    kept.join(lines({"6 g", "7 h"}), 50);
    EXPECT_EQ(kept.text, lines({"6 g", "7 h"}).text);
    EXPECT_EQ(kept.join(lines({"7 h", "9 late", "5 early"}), 1000), 2);
    EXPECT_EQ(kept.text, lines({"6 g", "7 h", "9 late", "5 early"}).text);
    kept.join(lines({"0 the clock was set back"}), 1000);
    EXPECT_EQ(kept.text, lines({"0 the clock was set back"}).text);
}

TEST(ProxyTails, AreThoseOfTheSiteInTheZoneOfTheProxy)
{
    const qint64 now = QDateTime::fromString(u"2026-11-03T09:00:03Z"_s, Qt::ISODate).toMSecsSinceEpoch();
    const LogIndexPtr index = indexOfTails(
        proxyTailsIn(
            u"proxy"_s, "chat",
            "2026/11/03 14:30:00\n==> /a <==\nken=cut\n2026/11/03 14:29:03 [crit] 1#1: "
            "one\n\n==> /b <==\n2026/11/03 14:28:03 [error] 1#1: two, client: ::1, request: \"GET /\", host: \"chat\"\n"
            "2026/11/03 14:28:04 [error] 1#1: no live upstreams, client: ::1, request: \"GET /\", host: \"chatter\"\n"
            "2026/11/03 14:28:05 [error] 1#1: open() failed, client: ::1, request: \"GET /.env\", host: \"chat\"\n"
            "2026/11/03 14:28:06 [crit] 1#1: SSL_do_handshake() failed, client: ::1, server: 0.0.0.0:443\n",
            now),
        {});
    ASSERT_EQ(index->size(), 2U);
    EXPECT_EQ(index->end(), now - 60'000);
    EXPECT_TRUE(proxyTailsIn(u"proxy"_s, "chat", "sudo: no", now).empty());
}

TEST_F(StandingLog, OldAndEverydayErrorsRaiseNoAlarm)
{
    for (int age = 40; age > 0; --age)
        write(age % 2 == 0 ? Locked : NoMail, age);
    begin(1min);
    pass(5s, NoMail, 20);
    pass(1min);
    pass(5s, Mailed);
    pass(1min);
    for (
        const char *entry :
        {R"("level":"error","msg":"Error while sending the email","error":"failed to set the to address: 550 5.1.1 no such user")",
         R"("level":"error","msg":"Mail server connection test failed","error":"dial tcp [::1]:25: connect: connection refused")",
         R"("level":"warn","msg":"Query error searching posts.","error":"pq: canceling statement due to user request")",
         R"("level":"error","msg":"Unable to save the Post.","http_code":500,"error":"pq: invalid byte sequence for encoding")",
         R"("level":"error","msg":"Unable to write the file.","http_code":500,"error":"unexpected EOF")",
         R"("level":"error","msg":"Invalid or expired session, please login again.","http_code":401)"}) {
        pass(20s, entry);
        pass(2min);
        pass(20s, entry);
    }
    pass(10s, Saml);
    pass(10s, Locked);
    pass(1min);
    EXPECT_EQ(m_said, QStringList{u"ok"_s});
}

TEST_F(StandingLog, ReadsMoreOnlyWhileTheLogIsBusyAndAdmitsWhatItMissed)
{
    begin();
    pass(2min, Mailed, 10);
    EXPECT_EQ(gap(), std::nullopt);
    pass(140s, Mailed, 30);
    EXPECT_EQ(gap(), Gap::LinesMissed);
    pass(7min);
    EXPECT_EQ(gap(), std::nullopt);
    EXPECT_EQ(m_pages.mid(0, 4), (QList{100, 100, 500, 500}));
    EXPECT_EQ(m_pages.back(), 100);
}

TEST_F(StandingLog, ARefusalIsAGapAndIsAskedAboutLessAndLess)
{
    m_status = 403;
    begin(10s);
    pass(4min);
    EXPECT_EQ(gap(), Gap::Forbidden);
    EXPECT_EQ(m_pages.size(), 4);
    EXPECT_EQ(m_said, QStringList{u"ok"_s});
}

TEST_F(StandingLog, AnUnreadableLogProvesNoRecovery)
{
    begin();
    pass(2min, Locked);
    m_status = 500;
    pass(5min);
    ASSERT_TRUE(has(Code::LogDatabaseTimeout));
    TargetFault fault = faultsOf(m_file, m_watch->state()->findings.front()).front();
    pass(12min);
    EXPECT_EQ(Recovery(*m_watch->state()).check(fault), Recovery::Proof::Unseen);
}

TEST_F(StandingLog, WhatIsPlannedOrSeenFromOutsideIsNoSecondProblem)
{
    begin(0s);
    pass(1min, Locked);
    EXPECT_TRUE(m_pages.isEmpty());
    const auto faultsAfter = [&](std::vector<Finding> findings, std::vector<PlannedWork::Work> works) {
        ClusterState state = *m_watch->state();
        state.findings = std::move(findings);
        state.confirmed.reset();
        state.plannedWork.works = std::move(works);
        LogExcuses excuses;
        excuses.take(state, {});
        LogAlarms alarms;
        alarms.take(*index(), {}, excuses, *m_watch->state(), m_clock.utc().toMSecsSinceEpoch());
        return alarms.of(u"app1"_s).faults.size();
    };
    EXPECT_EQ(faultsAfter({{Code::DatabaseInvalidIndex, Severity::Warning, {}, {}, {}}}, {}), 1);
    EXPECT_EQ(faultsAfter({{Code::DatabaseBlocked, Severity::Warning, {}, {}, {}}}, {}), 0);
    EXPECT_EQ(faultsAfter({}, {{u"app1"_s, m_clock.utc().addSecs(60)}}), 0);
}

TEST(LogInterval, IsOffOrAtLeastTenSeconds)
{
    const auto parse = [](const QByteArray &value) {
        return ClusterFile::parse(
            R"({"schema":1,"name":"a","nodes":[{"name":"b","url":"http://b"}],"rules":{"logInterval":")" + value +
                R"("}})",
            u"a.json"_s);
    };
    EXPECT_FALSE(parse("9s").ok());
    EXPECT_FALSE(parse("0").ok());
    EXPECT_EQ(parse("10s").value().rules->logInterval, 10s);
    EXPECT_EQ(parse("off").value().rules->logInterval, 0s);
    EXPECT_TRUE(parse("off").value().toJson().contains(R"("logInterval": "off")"));
}

} // namespace
} // namespace rollcall::test
