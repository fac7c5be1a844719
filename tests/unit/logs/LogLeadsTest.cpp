// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "WrittenLogs.h"
#include "bundle/archive/OpenedFiles.h"
#include "health/model/KnownCauses.h"
#include "logs/LogIndexer.h"
#include "logs/LogJudge.h"

#include <QProcess>
#include <QTemporaryDir>

namespace rollcall::test {

namespace {

using testing::ContainsRegex;
using testing::HasSubstr;
using testing::Not;
using testing::StartsWith;

BundleJudgement judgementOfNodes(const std::vector<std::string> &logs)
{
    MemoryContent content;
    for (int node = 0; const std::string &log : logs)
        content.add(u"app%1/mattermost.log"_s.arg(++node), QByteArray::fromStdString(log));
    return judgeContent(content);
}

/// The problems with their sentences, quotes and steps.
std::string problemsIn(const BundleJudgement &judgement)
{
    QStringList all;
    for (const FileFinding &finding : judgement.findings)
        all << severityName(finding.severity) << finding.message;
    for (const QJsonValue problem : toJson(judgement).value(u"problems").toArray()) {
        all << u"STEP"_s << problem[u"advice"][0][u"text"].toString();
        for (const QJsonValue quote : problem[u"quotes"].toArray())
            all << u"QUOTE"_s << quote[u"text"].toString();
    }
    return all.join(u' ').toStdString();
}

std::string timelineOf(const std::string &log)
{
    QStringList all;
    for (const BundleEvent &event : judgementOfNodes({log}).timeline)
        all << event.text;
    return all.join(u' ').toStdString();
}

std::string request(int second, int client, const char *line, int status)
{
    return u"10.0.0.%1 - - [03/Nov/2026:%2 +0000] \"%3 HTTP/1.1\" %4 9\n"_s
        .arg(QString::number(client), QTime(9, 0).addSecs(second).toString(), QString::fromLatin1(line),
             QString::number(status))
        .toStdString();
}

TEST(LogLeads, CasesFromTheFieldNameTheirCause)
{
    const QTemporaryDir folder;
    ASSERT_EQ(QProcess::execute(u"tar"_s, {u"xf"_s, dataPath(u"logs/leads.tar.xz"_s), u"-C"_s, folder.path()}), 0);
    const std::tuple<const char *, int, const char *, const char *> cases[]{
        {"gitlab-backup-blocks-partitions", 1,
         "no connection left.*holding the lock: 4711.*STEP See whether one session blocks", "checkpoint"},
        {"search-lacks-icu", 1, "search engine failed on app1 and app2.*icu_tokenizer.*STEP Install analysis-icu",
         "broken pipe"},
        {"wso2-task-on-both-nodes", 1, "warning mi1.*STEP .*Please increase the heartBeatInterval", "task = "},
        {"endpoint-is-active-again", 0, "info .*Orders.*this is over", "warning"},
        {"healthy-few-refusals", 0, "^$", "."},
        {"gitlab-redis-too-old", 1, "unknown command 'unlink'", "WebHook"},
        {"gitaly-clock-is-off", 1, "14 requests.*/tree/main.*41 s later.*STEP Compare the clocks of web1 and git1",
         "same error"},
        {"proxy-deny", 1, "locked out.*access forbidden by rule.*127.9.1.21, 127.9.1.23 and 127.9.1.25", "127.9.0"},
        {"proxy-deny/proxy.access.log", 1, "locked out.*28 requests were refused with 403", "forbidden"},
        {"proxy-deny/proxy.error.log", 1, "turned away 28 requests: access forbidden by rule.*STEP .*rule or limit",
         "locked out"},
        {"proxy-limit.error.log", 1, "turned away 43 requests: limiting requests.*STEP .*rule or limit", "same error"},
        {"webapp-missing", 1, "16 requests .*: Failed to read.*STEP /opt/mattermost/client/root.html or a folder",
         "[Tt]idy"},
        {"listen-port.log", 0, "info .*listens on port 8066 instead of 8065", "warning"},
    };
    for (const auto &[name, problems, said, unsaid] : cases) {
        SCOPED_TRACE(name);
        const BundleJudgement judgement =
            judgeContent(*openFiles({folder.filePath(QString::fromLatin1(name))}).value());
        EXPECT_EQ(toJson(judgement).value(u"problems").toArray().size(), problems);
        EXPECT_THAT(problemsIn(judgement), testing::AllOf(ContainsRegex(said), Not(ContainsRegex(unsaid))));
    }
}

TEST(LogLeads, WhatIsOnlyNewIsForTheTimeline)
{
    const std::string log =
        started(0) + logged(10, "warn", "Cannot fetch the avatar", 200) + logged(1800, "error", "Odd", 10);
    EXPECT_EQ(statementsOn(log), "1 app1 logged the same error 10 times: Odd.");
    for (const std::string &line :
         {logged(1600, "info", "Ledger switched to standby"), timed(1600, "@Z ledger switched to standby")}) {
        EXPECT_EQ(statementsOn(log + line), statementsOn(log));
        EXPECT_THAT(timelineOf(log + line), ContainsRegex("app1 logs: .*edger switched to standby"));
    }
    // Long before, afterwards, of no note, or over.
    for (const std::string &line :
         {logged(600, "info", "Ledger switched to standby"), logged(1860, "info", "Ledger switched to standby"),
          logged(1600, "info", "Sorted the widgets"), logged(1500, "error", "Cannot weigh", 4)})
        EXPECT_THAT(timelineOf(log + line), Not(HasSubstr("logs:"))) << line;
}

TEST(LogLeads, AnotherServiceThatStopsIsInTheTimeline)
{
    const std::string log = started(0) + logged(10, "info", "Tick", 200) + logged(1800, "error", "Odd", 10);
    EXPECT_THAT(timelineOf(log + logged(1600, "info", "Ledger at half mast", 30)), Not(HasSubstr("half mast")));
    EXPECT_THAT(
        timelineOf(log + ofGitLab("postgresql") + timed(1700, "@ UTC [7] LOG:  received fast shutdown request")),
        ContainsRegex("logs: .*fast shutdown"));
}

TEST(LogLeads, AStatementIsQuotedWithoutItsValues)
{
    std::string log = started(0) + logged(590, "info", "slow statement: INSERT INTO tokens VALUES ('k3y', 'it''s me')");
    for (int i = 0; i < 12; ++i)
        log += logged(600 + 10 * i, "error", "Cannot roll up the figures");
    const std::string said = timelineOf(log);
    EXPECT_THAT(said, HasSubstr("INSERT INTO tokens VALUES ('…', '…')"));
    EXPECT_THAT(said, testing::Not(HasSubstr("k3y")));
}

TEST(LogLeads, APeersErrorIsNoLead)
{
    const std::string calm = started(0) + logged(10, "info", "Tick", 200);
    EXPECT_THAT(problemsIn(judgementOfNodes(
                    {calm + logged(1800, "error", "Odd", 10), calm + logged(1790, "error", "Cannot weigh")})),
                Not(HasSubstr("weigh")));
}

TEST(LogLeads, ClientsThatHangUpAreNoFault)
{
    for (const char *fields :
         {R"(,"http_code":500,"error":"failed to find Widgets: context canceled")",
          R"(,"error":"writing response: write tcp 10.0.0.1:8065->10.0.0.2:4: write: broken pipe")",
          R"(,"error":"org.apache.catalina.connector.ClientAbortException")"})
        EXPECT_EQ(statementsOn(started(0) + logged(10, "error", "Unable to answer", 40, fields)), NothingWrong)
            << fields;
    EXPECT_THAT(
        statementsOn(logged(10, "error", "Failed job", 4, R"(,"job_type":"export","error":"context canceled")")),
        StartsWith("1 The job export failed"));
}

TEST(LogLeads, AnErrorOfEveryNodesLastStartIsAFailure)
{
    const std::string fails =
        started(0) + logged(1, "error", "Ledger has the wrong shape") + logged(900, "info", "Tick");
    EXPECT_THAT(problemsIn(judgementOfNodes({fails, fails})),
                StartsWith("warning A component failed on app1 and app2: Ledger"));
    EXPECT_EQ(problemsIn(judgementOfNodes({fails, started(0)})), "");
    const std::string mended =
        fails + logged(990, "info", "Stopping Server...") + logged(991, "info", "Server stopped") + started(1000);
    EXPECT_EQ(problemsIn(judgementOfNodes({mended, mended})), "");
    const std::string offline = started(0) +
                                logged(1, "error", "Failed to fetch notices: dial tcp 192.0.2.1:443: i/o timeout") +
                                logged(900, "info", "Tick");
    EXPECT_EQ(problemsIn(judgementOfNodes({offline, offline})), "");
}

TEST(LogLeads, RetriesThatSlowDownAreAFailure)
{
    for (const char *level : {"error", "warn"}) {
        std::string slowing = started(0);
        std::string scattered = slowing;
        for (int i = 0; i < 7; ++i) {
            slowing += logged(600 + (30 << i), level, "Cannot reach the ledger");
            scattered += logged(600 + 500 * i - 200 * (i % 2), level, "Cannot reach the ledger");
        }
        EXPECT_THAT(statementsOn(slowing), ContainsRegex("^1 .*7 times: Cannot reach the ledger"));
        EXPECT_THAT(statementsOn(scattered), StartsWith("0 "));
    }
}

TEST(LogLeads, OnlyWhatFailedCanSayThatItIsBack)
{
    const std::string log = started(0) + logged(600, "error", "Cannot send", 10,
                                                R"(,"error":"dial tcp 10.0.0.7:7000: connect: connection refused")");
    EXPECT_THAT(statementsOn(log + logged(700, "info", "Reconnected to 10.0.0.7:7000")),
                ContainsRegex("^0 .*this is over"));
    EXPECT_THAT(judgementOfNodes({log + logged(700, "info", "Reconnected to 10.0.0.7:7000")})
                    .findings.at(0)
                    .advice.at(0)
                    .text.toStdString(),
                StartsWith("Nothing needs fixing"));
    for (const char *other :
         {"Reconnected to 10.0.0.8:7000", "Could not get reconnected to 10.0.0.7:7000", "The user is online"})
        EXPECT_THAT(statementsOn(log + logged(700, "info", other)), StartsWith("1 ")) << other;
}

TEST(LogLeads, OneRefusedClientOrAScanIsNoLockOut)
{
    const auto logWith = [](int refusedClients, const char *first, const char *second) {
        std::string log;
        for (int at = 0; at < 600; at += 20) {
            for (int client = 1; client <= 5; ++client) {
                const bool isRefused = at > 200 && client <= refusedClients;
                const char *usual = at % 40 == 0 ? "GET /home" : "POST /orders";
                log += request(at + client, client,
                               !isRefused     ? usual
                               : at % 40 == 0 ? first
                                              : second,
                               isRefused ? 403 : 200);
            }
        }
        return log;
    };
    EXPECT_THAT(statementsOn(logWith(2, "GET /home", "POST /orders")),
                ContainsRegex("^1 Some clients are locked out.*10.0.0.1 and 10.0.0.2 have"));
    EXPECT_EQ(statementsOn(logWith(1, "GET /home", "POST /orders")), NothingWrong);
    EXPECT_THAT(statementsOn(logWith(2, "GET /admin", "GET /secret")), Not(HasSubstr("locked out")));
    std::string scan;
    for (int i = 0; i < 30; ++i)
        scan += "2026/11/03 09:00:" + std::to_string(10 + i) +
                " [error] 7#7: *3 access forbidden by rule, client: 10.0.0." + std::to_string(i % 3) +
                ", server: a, request: \"GET /.git/config HTTP/1.1\"\n";
    EXPECT_EQ(statementsOn(scan), NothingWrong);
}

TEST(LogLeads, WrongPasswordsAreNoFailureWhereSuccessesAreNotLogged)
{
    const std::string fields =
        R"(,"path":"/api/v4/users/login","http_code":401,"error":"Login failed because of invalid password.")";
    EXPECT_THAT(statementsOn(started(0) + logged(60, "error", "Login failed because of invalid password.", 40, fields)),
                StartsWith("0 "));
}

TEST(LogLeads, AnotherPortExplainsOnlyANodeThatDoesNotAnswer)
{
    LogIndexer indexer({});
    indexer.beginFile(u"log"_s, u"app1"_s);
    ASSERT_TRUE(indexer.take(QByteArray::fromStdString(started(0)).replace("8065", "8066")));
    const LogIndexPtr index = indexer.finish();
    const auto foundIfAskedAt = [&](QHash<QString, int> ports) {
        return judgeLog(*index, {.ports = std::move(ports), .readAt = index->end()}).findings;
    };
    EXPECT_TRUE(foundIfAskedAt({{u"app1"_s, 8065}}).at(0).isEnd);
    EXPECT_TRUE(foundIfAskedAt({{u"app1"_s, 8066}}).empty());
    EXPECT_TRUE(foundIfAskedAt({{u"app1"_s, 18065}}).empty()); // a container's published port
    EXPECT_TRUE(foundIfAskedAt({}).empty());
}

TEST(LogLeads, AKillIsNoFailedStartAndADroppedMessageIsNotNothing)
{
    const std::string spawned = "@ INFO spawned: 'sidekiq' with pid 7";
    const std::string killed = "@ INFO exited: sidekiq (terminated by SIGKILL; not expected)";
    EXPECT_THAT(statementsOn(timed(0, spawned) + timed(58, killed) + timed(60, spawned)),
                HasSubstr("crashed or was killed"));
    EXPECT_THAT(statementsOn(started(0) + logged(60, "warn", "Dropping a message after 300 seconds")),
                ContainsRegex("^0 .*Dropping a message"));
}

TEST(LogLeads, AdviceIsWhatAnAdministratorCanDo)
{
    EXPECT_EQ(adviceIn(u"The queue is full. Consider raising queue.size to 500."_s),
              u"Consider raising queue.size to 500");
    for (const QStringView words : {u"Failed. Please try again in a minute.", u"Odd, please contact your administrator",
                                    u"Failed. Please check the server logs", u"The retry limit was hit"})
        EXPECT_EQ(adviceIn(words.toString()), QString());
}

} // namespace

} // namespace rollcall::test
