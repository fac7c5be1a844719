// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "WrittenLogs.h"
#include "bundle/findings/Readme.h"
#include "health/model/EvidenceJson.h"
#include "logs/LogFailure.h"

namespace rollcall::test {

namespace {

using testing::ContainsRegex;
using testing::StartsWith;

constexpr int OneHour = 3600;

/// An entry in each of `count` hours.
std::string hourly(int count, const std::string &level, const std::string &caller, const std::string &message,
                   const std::string &error, const std::string &fields = {})
{
    const std::string line = R"({"timestamp":"@Z","level":")" + level + R"(","msg":")" + message + R"(","caller":")" +
                             caller + R"(:1","error":")" + error + '"' + fields + '}';
    std::string log;
    for (int i = 1; i <= count; ++i)
        log += timed(i * (OneHour + 1), line);
    return log;
}

std::string firstStepOn(const std::string &log)
{
    MemoryContent content;
    content.add(u"app1/mattermost.log"_s, QByteArray::fromStdString(log));
    const std::vector<FileFinding> findings = judgeBundle(content);
    return findings.empty() ? "" : test::stepsOf(findings.front(), 1).toStdString();
}

TEST(LogFeatures, TheStructureNamesTheFeatureAndTheReasonGivesTheStep)
{
    struct Row
    {
        const char *level, *caller, *error, *fields, *statement, *step;
    };
    const Row rows[]{
        {"error", "a.go", "LDAP Result Code 4 Size Limit Exceeded", R"(,"job_type":"ldap_sync")",
         "The job ldap_sync failed 5 times", "page size.*LdapSettings.MaxPageSize"},
        {"error", "a.go", "open /srv/export: permission denied", R"(,"job_type":"anything")",
         "The job anything failed 5 times", "permissions of /srv/export"},
        {"error", "web/context.go", "uid attribute is missing", R"(,"path":"/login/sso/saml","http_code":302)",
         "The SAML login failed 5 times", "attribute.*SamlSettings"},
        {"error", "web/context.go", "invalid_scope", R"(,"path":"/signup/openid/complete","http_code":500)",
         "Single sign-on failed 5 times", "scope.*SiteURL"},
        {"warn", "email/email_batching.go", "530 5.7.0 Must issue a STARTTLS command first", "",
         "app1 could not send e-mail", "STARTTLS.*ConnectionSecurity"},
        {"error", "email/email.go", "failed to set the from address: 553 5.7.1 not yours", "",
         "app1 could not send e-mail", "sender.*FeedbackEmail"},
        {"error", "email/email.go", "failed to set the to address: 554 5.7.1 Relay access denied", "",
         "app1 could not send e-mail", "does not relay"},
        {"error", "app/notification_push.go", "http: server gave HTTP response to HTTPS client", "",
         "Sending push notifications failed 5 times", "speaks TLS.*PushNotificationServer"},
        {"error", "app/notification_push.go", "Error 1064: see your MariaDB server version", "",
         "Sending push notifications failed 5 times", "^Plan a move to PostgreSQL.*lacks.$"},
        {"error", "email/email.go", "failed to set the to address: 554 5.7.1 blocked using a list", "",
         "app1 could not send e-mail", "spam or SPF"},
        {"error", "email/email.go", "dial tcp 10.5.1.20:25: connection refused", "", "app1 could not send e-mail",
         "Start the service"},
        {"error", "a.go", "pq: canceling statement due to statement timeout", R"(,"job_type":"retention")",
         "The job retention failed 5 times", "blocks the others"},
        {"error", "app/webhook.go", "address forbidden", "", "Calling webhooks failed 5 times",
         "AllowedUntrustedInternalConnections"},
        {"error", "web/context.go", "The authorization header is malformed",
         R"(,"err_where":"WriteFile","http_code":500)", "Uploading failed 5 times", "region.*AmazonS3Region"},
        {"warn", "localcachelayer/role_layer.go", "READONLY You can't write against a replica", "", "Redis failed",
         "Redis primary"},
        {"warn", "searchlayer/user_layer.go", "disk usage exceeded flood-stage watermark", "",
         "The search engine failed", "search engine's servers"},
        {"error", "app/plugin_api.go", "failed to get public address: i/o timeout", R"(,"plugin_id":"calls")",
         "A plugin failed", "ICE Host Override"},
        {"error", "a.go", "pq: could not resize shared memory segment: No space left on device", "",
         "PostgreSQL lacks shared memory", "shm_size"},
        {"error", "a.go", "pq: could not extend file: No space left on device", "",
         "the database server's disk is full", "on the database server"},
        {"error", "a.go",
         R"(sql: Scan error on column index 2, name \"pinned\": sql/driver: couldn't convert <nil> (<nil>) into type bool)",
         "", "name \"pinned\"", "column pinned"},
        {"info", "web/handlers.go", "dial tcp 10.0.0.5:5432: connect: connection refused", "",
         "could not use the database", "pg_isready"},
    };
    for (const Row &row : rows) {
        const std::string log =
            started(0) + hourly(5, row.level, row.caller, "Etwas ging schief", row.error, row.fields);
        EXPECT_THAT(statementsOn(log), ContainsRegex(std::string("^[12] .*") + row.statement)) << row.error;
        EXPECT_THAT(firstStepOn(log), ContainsRegex(row.step)) << row.error;
    }
}

TEST(LogFeatures, MistakesOfUsersAndOtherSitesStayQuiet)
{
    for (const std::string &log :
         {hourly(12, "error", "email/email.go", "Failed", "failed to set the to address: 550 5.1.1 User unknown"),
          hourly(12, "error", "app/notification_push.go", "Failed", "device was reported as removed"),
          hourly(12, "error", "web/context.go", "Failed", "LDAP Result Code 49 Invalid Credentials",
                 R"(,"path":"/api/v4/users/login","http_code":401)"),
          hourly(12, "warn", "app/post_metadata.go", "Failed", "x509: certificate signed by unknown authority"),
          hourly(12, "error", "web/context.go", "Failed", "odd",
                 R"(,"path":"/a/ldap result code 4 /no space left on device","http_code":404)"),
          hourly(12, "warn", "app/file.go", "Failed to parse SVG", "EOF"),
          hourly(12, "error", "a.go", "Unable to write the file.", "unexpected EOF", R"(,"http_code":500)"),
          hourly(2, "error", "app/notification_push.go", "Failed", "i/o timeout")})
        EXPECT_THAT(statementsOn(started(0) + log), StartsWith("0 ")) << log;
}

TEST(LogFeatures, ALoneErrorIsNoWarningButGetsItsStep)
{
    const std::string log = logged(0, "error", R"(pq: relation \"x\" does not exist)");
    EXPECT_THAT(statementsOn(log), StartsWith("0 These files show only one isolated error"));
    EXPECT_THAT(firstStepOn(log), StartsWith("Check which program asks for x"));
}

TEST(LogFeatures, AJobCountsUntilItSucceeds)
{
    const std::string job = R"(,"job_type":"export")";
    const std::string log =
        started(0) + logged(600, "error", "Lost a row", 1, job) + logged(601, "error", "Failed job", 1, job);
    EXPECT_THAT(statementsOn(log + logged(900, "info", "Job is complete", 1, R"(,"job_type":"other")")),
                StartsWith("1 The job export failed on app1"));
    EXPECT_THAT(statementsOn(log + logged(900, "info", "Job is complete", 1, job)),
                StartsWith("0 These files have 2 errors"));
}

TEST(LogFeatures, NoJobIsTakenForAnother)
{
    std::string log;
    for (int i = 0; i < 20; ++i)
        log += logged(300 * i, "error", "Failed job", 3, R"(,"job_type":"bad)" + std::to_string(i) + '"');
    const std::string failures = statementsOn(log);
    for (int i = 0; i < 5000; ++i)
        log += logged(6000, "info", "Job is complete", 1, R"(,"job_type":"good)" + std::to_string(i) + '"');
    EXPECT_THAT(failures, ContainsRegex("The job bad19 failed"));
    EXPECT_EQ(statementsOn(log), failures);
}

TEST(LogFeatures, RefusedWebSocketsCountAgainstThoseThatOpen)
{
    const auto requests = [](int status, int count) {
        return uR"(10.0.0.9 - - [03/Nov/2026:09:00:00 +0000] "GET /api/v4/websocket HTTP/1.1" %1 0)"_s.arg(status)
            .append(u'\n')
            .repeated(count)
            .toStdString();
    };
    EXPECT_THAT(statementsOn(requests(400, 12) + requests(101, 3)), StartsWith("1 12 of 15 WebSockets were refused"));
    EXPECT_THAT(firstStepOn(requests(403, 12)), ContainsRegex("Origin.*AllowCorsFrom"));
    EXPECT_THAT(statementsOn(requests(403, 12) + requests(101, 200)), StartsWith("0 "));
}

TEST(LogFeatures, OnlyANodesOwnSuccessesOutweighItsFailures)
{
    const auto verdict = [](const QString &sender) {
        MemoryContent content;
        content.add(
            u"app1/mattermost.log"_s,
            QByteArray::fromStdString(logged(0, "error", "Failed to send push notification: connection refused", 5)));
        content.add(sender + u"/notifications.log"_s,
                    QByteArray::fromStdString(logged(1, "info", "Sent to push proxy", 9) +
                                              logged(2, "info", "Sent to push proxy", 9) +
                                              logged(3, "info", "Sent to push proxy", 9)));
        return judgeContent(content).verdict.toStdString();
    };
    EXPECT_THAT(verdict(u"app1"_s), ContainsRegex("no lasting failure"));
    EXPECT_THAT(verdict(u"app2"_s), StartsWith("Sending push notifications failed 5 times on app1"));
}

TEST(LogFeatures, TheirDataNamesOnlyRowsThatExist)
{
    for (const LogReason &reason : logReasons())
        EXPECT_EQ(logFeature(reason.of).id, reason.of);
    for (const LogFeature &feature : logFeatures()) {
        EXPECT_TRUE(feature.through.isEmpty() || knownCause(feature.through)) << qPrintable(feature.id);
        for (const QString &key : feature.settings.keys())
            EXPECT_EQ(std::ranges::count(logReasons(), key.section(u' ', 1), &LogReason::id), 1) << qPrintable(key);
    }
}

TEST(LogProofs, ASecondStartKilledNothing)
{
    const std::string log = started(0) + logged(600, "info", "Server is initializing...") +
                            logged(601, "error", "listen tcp :8065: bind: address already in use") +
                            logged(601, "info", "Server stopped") + logged(900, "info", "Server stopped") +
                            started(1300);
    EXPECT_EQ(statementsOn(log),
              "0 Resolved: Another process had the port that app1 needed: listen tcp :8065: bind: address "
              "already in use; this is over, because it succeeded later.");
}

TEST(LogProofs, LinesAfterATakenPortShowLifeOnlyIfAServerRanBefore)
{
    const std::string start = logged(600, "info", "Server is initializing...") +
                              logged(601, "error", "listen tcp :8065: bind: address already in use") +
                              logged(610, "info", "Tick", 40);
    EXPECT_THAT(statementsOn(started(0) + start), StartsWith("1 "));
    EXPECT_THAT(statementsOn(start), StartsWith("2 app1 cannot start"));
    EXPECT_THAT(statementsOn(started(0) + logged(500, "info", "Server stopped") + start),
                StartsWith("2 app1 cannot start"));
}

TEST(LogProofs, AFaultOfEveryStartIsOneAndAnOldOneIsOver)
{
    std::string log;
    for (const int at : {0, 24 * OneHour, 48 * OneHour})
        log += logged(at - 60, "info", "Server stopped") + started(at) +
               logged(at + 1, "error", "Failed to start up plugins");
    EXPECT_EQ(statementsOn(log),
              "1 A component failed on app1: Failed to start up plugins; this happened at each of the last 3 starts.");
    log += logged(50 * OneHour, "info", "Server stopped") + started(51 * OneHour);
    EXPECT_THAT(statementsOn(log), ContainsRegex("^0 .*this is over"));
    EXPECT_THAT(statementsOn(logged(0, "error", "Odd", 12) + logged(300 * OneHour, "info", "Fine")),
                StartsWith("0 The problems in these files were last logged over a week"));
}

TEST(LogProofs, TimesAllowForLinesThatAreNoFinding)
{
    const std::string burst = started(0) + logged(600, "error", "Odd", 12);
    EXPECT_THAT(statementsOn(burst + logged(9 * OneHour, "info", "Fine")),
                ContainsRegex("Odd; the log goes on for 9 h"));
    EXPECT_EQ(statementsOn(burst + logged(9 * OneHour, "error", "Odd")), "1 app1 logged the same error 12 times: Odd.");

    MemoryContent killed;
    killed.add(u"a.log"_s, QByteArray::fromStdString(started(0) + logged(60, "info", "Fine") +
                                                     logged(899, "info", "Loading") + started(900)));
    const QJsonValue evidence = evidenceJson(*judgeBundle(killed).at(0).evidence);
    EXPECT_EQ(evidence[u"first"].toString(), u"2026-11-03T09:01:00.000Z"_s);
    EXPECT_EQ(evidence[u"nextStart"].toString(), u"2026-11-03T09:15:00.000Z"_s);
    for (const QByteArray &text : {judgementText(judgeContent(killed)), findingsPage(judgeContent(killed), {})})
        EXPECT_THAT(text.toStdString(), ContainsRegex("between 2026-11-03 09:01:00 and 2026-11-03 09:15:00 UTC"));
}

TEST(LogProofs, AnAccessLogGivesItsZoneToLocalTimes)
{
    MemoryContent content;
    content.add(u"gw/wso2carbon.log"_s, "[2026-11-03 14:30:00,000] ERROR {org.wso2.A} - Odd\n");
    content.add(u"gw/http_access.log"_s, "10.0.0.9 - - [03/Nov/2026:14:31:00 +0530] \"GET / HTTP/1.1\" 200 0\n");
    EXPECT_EQ(logtime::textOf((*judgeContent(content).logs)[0].at), u"2026-11-03T09:00:00.000Z"_s);
}

TEST(LogProofs, SilenceDoesNotMendWhatRunsSeldom)
{
    EXPECT_THAT(statementsOn(started(0) + logged(600, "error", "Error while sending the email: 535 5.7.8 no", 3) +
                             logged(9 * OneHour, "info", "Fine")),
                testing::AllOf(StartsWith("1 "), testing::Not(ContainsRegex("over"))));
}

TEST(LogProofs, LinesThatComeTogetherAreOneFailure)
{
    EXPECT_EQ(statementsOn(logged(0, "error", "Running the handlers of all kinds", 12) +
                           logged(0, "error", "-----", 12) + logged(0, "error", "Odd: no widget", 12)),
              "1 app1 logged the same error 12 times: Odd: no widget.");
}

TEST(LogProofs, ServicesThatEndTogetherAreOneReset)
{
    const auto run = [](int at) {
        return ofGitLab("redis") + timed(at, "@Z 1:M * Redis is starting") +
               timed(at + 1, "@Z 1:M * Ready to accept connections") + ofGitLab("postgresql") +
               timed(at, "@Z LOG:  starting PostgreSQL 14.1") +
               timed(at + 1, "@Z LOG:  database system is ready to accept connections");
    };
    EXPECT_EQ(
        statementsOn(run(0) + run(900)),
        "1 Redis, PostgreSQL on app1 all ended without shutting down, as in a reset of the machine or container.");
    EXPECT_THAT(firstStepOn(run(0) + run(900)), testing::Not(ContainsRegex("memory")));
}

TEST(LogProofs, AWorkingGitLabGivesNoWarning)
{
    const auto severities = [](int status, int servedAt = 0, int failedAt = 5) {
        MemoryContent content;
        const auto add = [&content](const QString &path, const std::string &log) {
            content.add(u"gitlab/"_s + path, QByteArray::fromStdString(log));
        };
        add(u"gitlab-rails/production_json.log"_s,
            timed(servedAt, R"({"time":"@Z","status":200})") +
                timed(failedAt, R"({"time":"@Z","status":)" + std::to_string(status) + '}', 6));
        add(u"node-exporter/current"_s, timed(2, "ts=@Z level=error msg=odd err=\"permission denied\"", 12));
        add(u"gitaly/current"_s,
            timed(3, "time=@Z level=error msg=unheard", 12) +
                timed(200, R"(time=@Z level=fatal msg="shutting down" error="received signal \"terminated\"")"));
        add(u"reconfigure/1.log"_s, timed(-900, "[@+00:00] FATAL: step had an error: odd"));
        add(u"reconfigure/2.log"_s, timed(-800, "[@+00:00] INFO: Cinc Client Run complete in 9 seconds"));
        return std::ranges::count_if(judgeBundle(content),
                                     [](const FileFinding &each) { return each.severity != Severity::Info; });
    };
    EXPECT_EQ(severities(200), 0);
    EXPECT_EQ(severities(500), 2);
    EXPECT_EQ(severities(502), 2);
    EXPECT_EQ(severities(200, -OneHour, -OneHour), 1);
}

TEST(LogProofs, AGatewayLogsAnErrorTwiceAndEndsASuspensionByItself)
{
    MemoryContent content;
    content.add(u"gw/wso2carbon.log"_s, QByteArray::fromStdString(timed(
                                            0, "TID: [-1] [] [@] ERROR {org.wso2.Mapper} - Odd a.BException: no", 12)));
    content.add(u"gw/wso2-apigw-errors.log"_s,
                QByteArray::fromStdString(
                    timed(0, "@ [-] [a thread with a rather long name] ERROR Mapper Odd\na.BException: no", 12)));
    const BundleJudgement judgement = judgeContent(content);
    EXPECT_EQ(judgement.logs->size(), 12U);
    EXPECT_THAT(judgement.verdict.toStdString(), ContainsRegex("12 times"));

    const auto suspended = [](int count) {
        return statementsOn(
            timed(0, "[@]  WARN {org.apache.synapse.A} - Suspending endpoint : Orders with address b:81", count) +
            timed(600, "[@]  INFO {org.apache.synapse.A} - Fine"));
    };
    EXPECT_THAT(suspended(4), StartsWith("0 "));
    EXPECT_THAT(suspended(20), StartsWith("1 The endpoint Orders failed"));
}

} // namespace

} // namespace rollcall::test
