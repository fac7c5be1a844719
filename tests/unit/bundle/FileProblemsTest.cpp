// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "WrittenLogs.h"
#include "bundle/findings/Readme.h"

namespace rollcall::test {

namespace {

using testing::AllOf;
using testing::ContainsRegex;
using testing::HasSubstr;
using testing::Not;
using testing::StartsWith;

BundleJudgement judgementOfFiles(const std::map<QString, std::string> &files)
{
    MemoryContent content;
    for (const auto &[path, text] : files)
        content.add(path, QByteArray::fromStdString(text));
    return judgeContent(content);
}

std::string printed(const BundleJudgement &judgement)
{
    return judgementText(judgement).simplified().toStdString();
}

std::string printed(const std::map<QString, std::string> &files)
{
    return printed(judgementOfFiles(files));
}

/// Twenty seconds apart, each from another client.
std::string proxied(int second, const char *request, int status, int count)
{
    QString log;
    for (int i = 0; i < count; ++i)
        log += u"10.0.0.%1 - - [03/Nov/2026:%2 +0000] \"%3 HTTP/1.1\" %4 9\n"_s.arg(
            QString::number(i + 1), QTime(9, 0).addSecs(second + 20 * i).toString(), QString::fromLatin1(request),
            QString::number(status));
    return log.toStdString();
}

std::string stopped(int second)
{
    return logged(second, "info", "Stopping Server...") + logged(second + 1, "info", "Server stopped");
}

std::string inspected(const std::string &state, const std::string &name = "/chat-app1")
{
    return R"([{"Name": ")" + name +
           R"(", "State": {"OOMKilled": false, "StartedAt": "2026-11-03T09:20:20.123456789Z", )" + state +
           R"(}, "Config": {"Env": ["PASSWORD=zq9secret"]}}])";
}

std::string unhealthy(const std::string &output, const std::string &key = "Health")
{
    return R"("Running": true, ")" + key + R"(": {"Status": "unhealthy", "FailingStreak": 11, "Log": [)" +
           R"({"Start": "2026-11-03T10:39:30+01:00"}, {"Start": "2026-11-03T10:40:00+01:00", "Output": ")" + output +
           R"("}]})";
}

constexpr auto NoShell =
    R"(OCI runtime exec failed: exec: \"/bin/sh\": stat /bin/sh: no such file or directory: unknown)";

TEST(FileProblems, AHealthCheckThatCannotRunExplainsTheProxysErrors)
{
    const BundleJudgement judgement =
        judgementOfFiles({{u"app1/mattermost.log"_s, started(0, "10.9.1") + stopped(1200) + started(1220, "10.12.0")},
                          {u"proxy/access.log"_s,
                           proxied(0, "POST /api/v4/posts", 201, 55) + proxied(1240, "POST /api/v4/posts", 503, 55)},
                          {u"saved.txt"_s, inspected(unhealthy(NoShell))}});
    EXPECT_EQ(toJson(judgement).value(u"problems").toArray().size(), 1);
    EXPECT_THAT(
        printed(judgement),
        AllOf(ContainsRegex("Not working when collected.* 1. .critical. The container chat-app1 runs, but is "
                            "unhealthy: its health check needs /bin/sh.*version changed from 10.9.1 to 10.12.0.*"
                            "Users cannot post.*Next: Give the health check"),
              Not(HasSubstr("Not read")), Not(HasSubstr("zq9secret"))));
}

TEST(FileProblems, AreToldInTheLanguageOfTheWindow)
{
    MemoryContent content;
    content.add(u"app1/mattermost.log"_s, QByteArray::fromStdString(started(0, "10.9.1")));
    content.add(u"proxy/access.log"_s, QByteArray::fromStdString(proxied(1240, "POST /api/v4/posts", 503, 55)));
    content.add(u"saved.txt"_s, QByteArray::fromStdString(inspected(unhealthy(NoShell))));
    const Wording marked({[](const char *source, int) { return QString(u'§' + QString::fromUtf8(source)); }});
    ReadProgress progress;
    const BundleJudgement judgement = judgeContent(content, progress, marked);
    ASSERT_FALSE(judgement.findings.empty());
    for (const FileFinding &finding : judgement.findings)
        EXPECT_THAT(finding.message.toStdString(), HasSubstr("§"));
    EXPECT_THAT(judgement.atEnd.text.toStdString(), HasSubstr("§Still failing when collected"));
}

TEST(FileProblems, AnUnhealthyContainerIsNoOutageWhileRequestsSucceed)
{
    EXPECT_THAT(printed({{u"proxy/access.log"_s, proxied(1200, "POST /api/v4/posts", 201, 55)},
                         {u"inspect.json"_s, inspected(unhealthy(NoShell))}}),
                ContainsRegex("Working when collected.* 1. .warning. The container"));
}

TEST(FileProblems, ContainersAreReadInEverySpelling)
{
    const std::string down = R"("Running": false, "FinishedAt": "2026-11-03T09:30:00Z", "ExitCode": )";
    const std::pair<std::string, const char *> cases[]{
        {inspected(unhealthy("/bin/sh: 1: curl: not found")), "needs curl"},
        {inspected(unhealthy("crun: executable file `wget` not found in $PATH", "Healthcheck"), "web"),
         "web runs.*needs wget"},
        {"[me@host ~]$ docker inspect chat\r\n" + inspected(unhealthy(R"(0 0 0\rcurl: (7) Failed to connect\n)")) +
             "\r\n$ ",
         "since 2026-11-03 09:35:00.*fails its health check .curl: .7. Failed to connect"},
        {R"({"Status": "unhealthy", "FailingStreak": 3, "Log": null})", "container in state.log runs, but fails"},
        {inspected(down + "0", "/init") + '\n' + inspected(down + "3"),
         "1. .critical. The container chat-app1 is down with exit status 3"},
        {R"({"Running": false, "OOMKilled": true, "ExitCode": 137})", "killed for lack of memory.*Raise"},
        {inspected(R"("Running": true, "Restarting": true, "ExitCode": 1)"), "keeps restarting"},
        {inspected(down + "0"), "nothing wrong"},
        {inspected(R"("Running": true, "Health": {"Status": "healthy", "FailingStreak": 0})"), "nothing wrong"},
    };
    for (const auto &[text, said] : cases)
        EXPECT_THAT(printed({{u"state.log"_s, text}}), ContainsRegex(said)) << text;
}

TEST(FileProblems, AContainerThatTheLogOutlivesIsANote)
{
    const std::string state = inspected(R"("Running": false, "FinishedAt": "2026-11-03T09:30:00Z", "ExitCode": 1)");
    EXPECT_EQ(judgementOfFiles({{u"app1/mattermost.log"_s, started(3600)}, {u"i.json"_s, state}}).state, State::Ok);
    EXPECT_EQ(judgementOfFiles({{u"app1/mattermost.log"_s, started(0)}, {u"i.json"_s, state}}).state, State::Critical);
}

std::string ofImage(const std::string &image, const std::string &state)
{
    return R"([{"Name": "/mattermost-)" + image + R"(-1", "State": {"OOMKilled": false, )" + state +
           R"(}, "Config": {"Image": "x/)" + image + ":1\"}}]\n";
}

TEST(FileProblems, OnlyAContainerThatRequestsNeedExplainsTheirFailure)
{
    const auto withDown = [](const std::string &image) {
        return printed({{u"proxy/access.log"_s,
                         proxied(0, "POST /api/v4/posts", 201, 55) + proxied(1240, "POST /api/v4/posts", 503, 55)},
                        {u"i.json"_s,
                         ofImage(image, R"("Running": false, "FinishedAt": "2026-11-03T09:19:00Z", "ExitCode": 1)")}});
    };
    EXPECT_THAT(withDown("certbot"), AllOf(ContainsRegex("1. .critical. Users cannot post.*2. .info. The container"),
                                           Not(HasSubstr("55 requests to"))));
    for (const char *image : {"mattermost-team-edition", "postgres", "traefik", "minio"})
        EXPECT_THAT(withDown(image), HasSubstr("1. [critical] The container")) << image;
}

TEST(FileProblems, ASideContainerIsANoteAndEachContainerHasItsOwnFinding)
{
    const auto beside = [](const std::string &containers) {
        return judgementOfFiles(
            {{u"proxy/access.log"_s, proxied(1200, "POST /api/v4/posts", 201, 55)}, {u"i.json"_s, containers}});
    };
    for (const char *image : {"watchtower", "grafana", "redis_exporter"}) {
        const BundleJudgement judgement = beside(ofImage(image, unhealthy("refused")));
        EXPECT_EQ(judgement.state, State::Ok) << image;
        EXPECT_EQ(judgement.atEnd.works, true) << image;
    }
    EXPECT_THAT(printed(beside(ofImage("redis", unhealthy("refused")) + ofImage("db", unhealthy("refused")))),
                ContainsRegex("1. .warning. The container.*2. .warning. The container"));
}

TEST(FileProblems, AHungStopCountsOnlyForTheProductAndItsDependencies)
{
    const auto withStopOf = [](const std::string &unit) {
        const std::string systemd = "@+0000 app1 systemd[1]: ";
        return judgementOfFiles(
            {{u"app1/mattermost.log"_s, started(0)},
             {u"app1/journal.txt"_s,
              timed(0, systemd + "Started mattermost.service - Mattermost.") +
                  timed(600, systemd + "Stopping " + unit + ".service - A service...") +
                  timed(690, systemd + unit + ".service: State 'stop-sigterm' timed out. Killing.") +
                  timed(690, systemd + unit + ".service: Failed with result 'timeout'.")}});
    };
    EXPECT_EQ(withStopOf("user@1000").state, State::Ok);
    EXPECT_EQ(withStopOf("snapd").state, State::Ok);
    EXPECT_THAT(printed(withStopOf("postgresql")),
                AllOf(HasSubstr("The stop of PostgreSQL on app1 hung"), Not(HasSubstr("goroutine")),
                      Not(HasSubstr("not understood"))));
}

TEST(FileProblems, AnEndpointsLineIsNotRepeatedElsewhere)
{
    const auto said = [](int second, const std::string &level, const std::string &text, int count) {
        return QString::fromStdString(timed(second,
                                            "TID: [-1234] [] [@] " + level +
                                                " {org.apache.synapse.endpoints.EndpointContext} - Endpoint : " + text,
                                            count))
            .replace(u"03T"_s, u"03 "_s)
            .toStdString();
    };
    const std::string suspended = " with address http://10.0.0.4 will be marked SUSPENDED as it failed";
    const std::string stock = said(0, "WARN", "Stock" + suspended, 14);
    const std::string active = said(300, "INFO",
                                    "Stock with address http://10.0.0.4 currently in state : SUSPENDED will now be "
                                    "marked active since it processed its last message",
                                    1);
    EXPECT_THAT(printed({{u"ei1/wso2carbon.log"_s, stock + active}}),
                AllOf(HasSubstr("The endpoint Stock failed"), Not(HasSubstr("OTHER ERRORS"))));
    EXPECT_THAT(printed({{u"ei1/wso2carbon.log"_s, stock + said(135, "WARN", "Billing" + suspended, 14) + active}}),
                AllOf(HasSubstr("The endpoint Billing failed"), Not(HasSubstr("The server says"))));
}

std::string goroutines(int count, const std::string &state, const std::vector<std::string> &stack)
{
    std::string text = "goroutine 7 [" + state + "]:\n";
    for (const std::string &function : stack)
        text += function + "(0x1)\n\t/src/a.go:1 +0x1\n";
    return QByteArray::fromStdString(text + '\n').repeated(count).toStdString();
}

TEST(FileProblems, AStopThatHangsIsToldWithWhatItWaitedFor)
{
    const std::string log = started(0) + logged(600, "info", "Stopping Server...") + started(700);
    const auto journal = [](int second, const std::string &end) {
        return timed(600, "@+0000 app1 systemd[1]: Stopping mattermost.service - Mattermost...") +
               timed(second, "@+0000 app1 systemd[1]: mattermost.service: " + end);
    };
    const std::string killed = journal(690, "Main process exited, code=killed, status=9/KILL");
    const std::string work = goroutines(3, "chan receive, 7 minutes",
                                        {"a.io/pdf.Convert", "a.io/app.(*App).Extract", "a.io/app.(*App).Save"}) +
                             goroutines(1, "select, 11 minutes",
                                        {"a.io/mux.(*Session).Accept", "a.io/app.(*Broker).Serve", "a.io/app.Start"});
    const std::string stopping = goroutines(1, "chan receive, 1 minutes", {"a.io/app.(*Server).Shutdown", "main.main"});
    const BundleJudgement judgement = judgementOfFiles({{u"app1/mattermost.log"_s, log},
                                                        {u"app1/journal.txt"_s, killed},
                                                        {u"app1/goroutines.txt"_s, stopping + work}});
    EXPECT_EQ(judgement.problems.size(), 1U);
    EXPECT_EQ(judgement.atEnd.works, true);
    EXPECT_THAT(printed(judgement), ContainsRegex("1. .warning. The stop of app1 hung for .*killed. 3 of 5 goroutines.*"
                                                  "pdf.Convert.*7 min.*Next: Find out what keeps"));
    EXPECT_THAT(
        printed({{u"app1/mattermost.log"_s, log}, {u"app1/journal.txt"_s, killed}, {u"app1/goroutines.txt"_s, work}}),
        AllOf(HasSubstr("Next: Take a goroutine or thread dump"), Not(HasSubstr("pdf.Convert"))));
    EXPECT_EQ(judgementOfFiles(
                  {{u"app1/mattermost.log"_s, log}, {u"app1/journal.txt"_s, journal(690, "Deactivated successfully.")}})
                  .state,
              State::Ok);
}

TEST(FileProblems, ALockIsToldWithItsRequestsItsWriterAndItsHolder)
{
    const std::string hook = "a.io/plugin.(*Environment).Hook";
    const std::string dump =
        goroutines(300, "sync.RWMutex.RLock",
                   {"sync.(*RWMutex).RLock", hook, "a.io/api4.createPost", "net/http.(*conn).serve"}) +
        goroutines(1, "sync.RWMutex.Lock", {"sync.(*RWMutex).Lock", "a.io/plugin.(*Environment).Activate"}) +
        goroutines(1, "sync.RWMutex.Lock", {"sync.(*RWMutex).Lock", "a.io/cache.(*Cache).Purge"}) +
        goroutines(1, "chan receive", {"a.io/plugin.(*hooksRPCClient).WillPost", hook});
    EXPECT_THAT(
        printed({{u"app1/goroutines.txt"_s, dump}}),
        AllOf(ContainsRegex("on app1, users cannot post; .*Activate probably waits for the same lock; .*holds the lock "
                            "is waiting for a plugin to answer.*Next: The dump is saved, so restart app1"),
              Not(HasSubstr("Purge")), Not(HasSubstr("Collect a bundle"))));
}

TEST(FileProblems, TroubleBeganWithItsFirstBurstAndIsSaidOnce)
{
    const std::string reason = "remaining connection slots are reserved for non-replication superuser connections";
    const auto burst = [&](int second, int count) {
        return logged(second, "error", "Cannot read", count, R"(,"error":"pq: )" + reason + '"');
    };
    const BundleJudgement judgement =
        judgementOfFiles({{u"app1/mattermost.log"_s, started(0) + burst(600, 30) + burst(1700, 5)},
                          {u"db1/postgresql.log"_s, timed(600, "@ UTC [27] FATAL:  " + reason, 115)}});
    EXPECT_EQ(judgement.problems.size(), 1U);
    EXPECT_THAT(judgement.atEnd.text.toStdString(), HasSubstr("since 2026-11-03 09:10:00"));
    for (const QByteArray &text : {judgementText(judgement), findingsPage(judgement, {})})
        EXPECT_EQ(text.count("had no connection left"), 1) << text.toStdString();

    const auto sinceOf = [](const std::string &log) {
        return judgementOfFiles({{u"app1/mattermost.log"_s, log}}).atEnd.since.time();
    };
    EXPECT_EQ(sinceOf(burst(600, 30) + burst(1700, 5)), QTime(9, 10));
    EXPECT_EQ(sinceOf(burst(600, 30) + burst(7200, 5)), QTime(11, 0)) << "after a long pause";
    EXPECT_EQ(sinceOf(burst(600, 30) + stopped(1000) + started(1010) + burst(1740, 5)), QTime(9, 29))
        << "after a restart";
}

TEST(FileProblems, ARiskThatHasComeTrueLeads)
{
    const auto settings = [](const std::string &isOn) {
        return R"({"ClusterSettings": {"Enable": true}, "JobSettings": {"RunScheduler": )" + isOn + "}}";
    };
    const auto leads = [](int second, const std::string &isLeader) {
        return logged(second, "info", "Cluster leader changed.", 1, R"(,"isLeader":)" + isLeader);
    };
    const auto withLog = [&](const std::string &log) {
        return printed(
            {{u"app1/config.json"_s, settings("true")},
             {u"app1/mattermost.log"_s, leads(0, "true") + leads(660, "false") + logged(9000, "info", "Idle")},
             {u"jobs1/config.json"_s, settings("false")},
             {u"jobs1/mattermost.log"_s, log}});
    };
    EXPECT_THAT(withLog(leads(0, "false") + leads(600, "true")),
                ContainsRegex(
                    "Still failing when collected, since 2026-11-03 09:10:00 UTC. 1. .critical. jobs1 is the leader"));
    EXPECT_THAT(withLog(leads(600, "true") + leads(700, "false")),
                AllOf(HasSubstr("Cannot tell"), Not(HasSubstr("jobs1 is the leader"))));
}

TEST(FileProblems, TheFirstLineSaysNoMoreThanTheLastEvidence)
{
    const auto firstLine = [](const std::string &log) {
        return judgementOfFiles({{u"app1/mattermost.log"_s, log}}).atEnd.text.toStdString();
    };
    const std::string well = proxied(0, "GET /home", 200, 30) + proxied(0, "POST /orders", 201, 30);
    EXPECT_THAT(firstLine(well + proxied(700, "POST /orders", 403, 30)), StartsWith("Still failing when collected"));
    EXPECT_THAT(firstLine(well + proxied(700, "POST /orders", 403, 30) + proxied(700, "GET /home", 403, 30)),
                StartsWith("Not working when collected"));
    EXPECT_THAT(firstLine(proxied(0, "POST /api/v4/posts", 201, 30) + proxied(600, "POST /api/v4/posts", 500, 30) +
                          proxied(600, "GET /api/v4/users/me", 200, 31)),
                StartsWith("Still failing when collected"));
    const std::string mended = proxied(0, "POST /orders", 500, 9) + proxied(200, "POST /orders", 201, 1);
    EXPECT_THAT(firstLine(mended), ContainsRegex("^Cannot tell.*succeeded at 2026-11-03 09:03:20 UTC, just before"));
    EXPECT_THAT(firstLine(mended + logged(600, "info", "Idle")), StartsWith("Working when collected"));
    EXPECT_THAT(firstLine(mended + logged(9000, "info", "Idle")), StartsWith("Cannot tell"));
    EXPECT_THAT(firstLine(started(0) + logged(10, "error", "Failed to polish the widget", 50) + stopped(505)),
                StartsWith("Still failing when the server was shut down at 2026-11-03 09:08:25"));
}

} // namespace

} // namespace rollcall::test
