// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "WrittenLogs.h"
#include "logs/LogPattern.h"

#include <QJsonArray>

namespace rollcall::test {

namespace {

using testing::AllOf;
using testing::ContainsRegex;
using testing::Not;

/// The first problem as `part: sentence steps`; empty if there is none.
std::string partAndSteps(const std::string &log)
{
    MemoryContent content;
    content.add(u"app1/mattermost.log"_s, QByteArray::fromStdString(log).replace("(at)", "@"));
    const BundleJudgement judgement = judgeContent(content);
    if (worstState(judgement.problems) == State::Ok)
        return {};
    const FileFinding first = judgement.findings.at(0);
    return u"%1: %2 %3"_s
        .arg(judgement.problems.at(0).json[u"parts"][0].toString(), first.message, test::stepsOf(first))
        .toStdString();
}

std::string errorField(const std::string &error)
{
    return R"(,"error":")" + error + '"';
}

/// Twelve mails that get this reply, each followed by `after`.
std::string refusedMails(const std::string &reply, int recipients, const std::string &after = "Idle")
{
    std::string log;
    for (int i = 0; i < 12; ++i)
        log += logged(10 * i, "info", "sending mail", 1,
                      R"(,"to":"u)" + std::to_string(i % recipients) + "(at)example.com\"") +
               logged(10 * i + 1, "error", "Error while sending the email", 1,
                      errorField("failed to set the to address: " + reply)) +
               logged(10 * i + 5, "info", after);
    return log;
}

TEST(LogWords, TheCodesOfAMailReplyTellPolicyFromOneMailbox)
{
    for (const char *reply : {"550 5.7.68 Direct Send not allowed", R"(550 \"5.7.606 Mailbox closed to you\")",
                              "554 5.7.1 Recipient address rejected: Access denied", "550 SMTP AUTH is required",
                              "550 Nein", "451 4.3.0 Later"})
        EXPECT_THAT(partAndSteps(refusedMails(reply, 1)), ContainsRegex("^mail: ")) << reply;
    for (const char *reply : {R"(452 \"4.2.2 Voll\")", "550-5.1.1 Unbekannt", "550 No such user"}) {
        EXPECT_EQ(partAndSteps(refusedMails(reply, 1)), "") << reply;
        EXPECT_EQ(partAndSteps(refusedMails(reply, 12, "sending mail")), "") << reply;
        EXPECT_THAT(partAndSteps(refusedMails(reply, 12)), ContainsRegex("^mail: ")) << reply;
    }
}

TEST(LogWords, ALoginFailsInAnyLanguageUnlessTheUserErred)
{
    const auto saml = [](const std::string &message, const std::string &where = "SamlInterfaceImpl.DoLogin") {
        return partAndSteps(logged(0, "error", message, 14,
                                   R"(,"path":"/login/sso/saml","http_code":302,"err_where":")" + where + '"'));
    };
    EXPECT_THAT(saml("Wir haben eine ungültige Signatur erhalten."), ContainsRegex("^sso: .*certificate.*SAML 2.0"));
    EXPECT_THAT(saml("Jokin meni pieleen."), ContainsRegex("^sso: .*Jokin.*SAML 2.0"));
    EXPECT_EQ(saml("This account does not use SAML authentication."), "");
    EXPECT_EQ(saml("Dieses Konto verwendet keine SAML-Authentifizierung."), "");
    EXPECT_EQ(saml("Jokin meni pieleen.", "checkUserLoginAttempts"), "");
}

TEST(LogWords, BlameThePartInWhichTheyArose)
{
    const std::string upload = R"(,"err_where":"WriteFile","http_code":500)";
    const std::tuple<const char *, const char *, std::string, const char *> rows[]{
        {"error", "Lost", R"(,"reason":"push_proxy_send_error","error":"unknown transport error")",
         "^push: .*unknown transport"},
        {"error", "Lost", R"(,"reason":"push_proxy_remove_device","error":"gone")", "^$"},
        {"error", "Fehler", upload + errorField("User: a is not authorized to perform: s3:PutObject on resource: b"),
         "^filestore: .*AmazonS3AccessKeyId"},
        {"error", "Fehler",
         upload + errorField("User: a is not authorized to perform: kms:GenerateDataKey on resource: b"),
         "^filestore: .*encryption key.*S3 service"},
        {"error", "Fehler",
         upload + errorField("WriteFile: Fehler, PUT https://a.blob.core.windows.net/b RESPONSE 403"),
         "^filestore: .*Azure Blob.*File Storage.$"},
        {"error", "Fehler", upload + errorField("dial tcp: lookup a.blob.core.windows.net: no such host"),
         "^filestore: .*AzureEndpoint"},
        {"warn", "Failed to read from cache", errorField("unknown command 'HELLO'"), "^cache: .*ACL"},
        {"error", "Error while sending the email", errorField("failed to close connection: 554 5.2.2 full"), "^mail: "},
        {"warn", "Failed to read from cache", errorField("odd"), "^cache: .*odd"},
        {"warn", "finished unary call with code PermissionDenied", errorField("tags are frozen"), "^$"},
        {"warn", "finished unary call with code PermissionDenied", errorField("wrong hmac signature"), "hmac"},
    };
    for (const auto &[level, message, fields, expected] : rows)
        EXPECT_THAT(partAndSteps(logged(0, level, message, 14, fields)), ContainsRegex(expected)) << fields;
}

TEST(LogWords, LoseIdsAndWrappersButKeepReasonAndHint)
{
    const std::pair<const char *, const char *> rows[]{
        {"Error: no start: cannot make store: Store.Get: the row abcdefghij0123456789klmnop is in the way",
         "no start: the row … is in the way"},
        {"Error: no start: failed to load: the key is too short: generate a longer one with the key tool",
         "no start: the key is too short: generate a longer one with the key tool"},
        {"Error: no start: cannot use key. Hint: generate a longer one with the key tool",
         "no start: cannot use key. Hint: generate a longer one with the key tool"},
        {"Error: no start: driver: postgres, message: failed to lock, command: lock, originalError: somebody else has "
         "been holding it all day",
         "no start: failed to lock: somebody else has been holding it all day"},
        {"Error: no key\nRun the key tool first.\nUsage:\n  show all the flags", "no key. Run the key tool first"},
        {"ERROR:  odd\nDETAIL:  Very odd.\nHINT:  Vacuum.\nSTATEMENT:  select a from b", "odd: Very odd. HINT: Vacuum"},
        {R"({"level":"error","msg":"Lost","error":"no column\nLINE 1: SELECT a\nHINT:  Use b."})",
         "Lost: no column. HINT: Use b"},
    };
    for (const auto &[entry, summary] : rows)
        EXPECT_EQ(logSummary(LogLine::read(entry)).toStdString(), summary);
}

TEST(LogWords, AGuessSaysSoAndLeavesTheStepOfTheFeature)
{
    const std::string scan = "Error: failed to apply database migrations: sql: Scan error on column index 0, name ";
    EXPECT_THAT(partAndSteps(scan + "\"current_schema\": converting NULL to string is unsupported\n"),
                AllOf(ContainsRegex("search_path.*probably.*Start no other node"), Not(ContainsRegex("rows"))));
    EXPECT_THAT(partAndSteps(scan + "\"a\": converting NULL to string is unsupported\n"),
                ContainsRegex("Find out why.*Often"));
    EXPECT_THAT(
        partAndSteps(logged(0, "error", "Failed to send to push proxy: dial tcp 10.0.0.7:8066: connection refused", 5)),
        ContainsRegex("Start the service.*run the push proxy yourself"));
    EXPECT_THAT(partAndSteps(logged(0, "error", "Odd thing in /dev/shm/a.db", 12)), ContainsRegex("often.*shm_size"));
    EXPECT_THAT(partAndSteps(logged(0, "error", "write /dev/shm/a: no space left on device")),
                ContainsRegex("shm_size"));
    EXPECT_THAT(partAndSteps(logged(0, "error", "Writing to /srv/a.db went oddly", 12)), ContainsRegex("free space"));
}

TEST(LogWords, OfAContainerGetNoCommandForAHost)
{
    const std::pair<const char *, const char *> rows[]{
        {"open config/config.json: permission denied", "volume.*uid 2000"},
        {"mkdir ./data/a: permission denied", "owner on the host"},
        {"pq: password authentication failed", " /mattermost/config/config.json"},
        {"odd", "Fix what"}};
    for (const std::string prefix : {"chat-1  | ", "[pod/chat-1/mattermost] "}) {
        for (const auto &[error, step] : rows)
            EXPECT_THAT(partAndSteps(prefix + "Error: failed to load configuration: " + error + '\n'),
                        AllOf(ContainsRegex(step), Not(ContainsRegex("systemctl|journal|/opt/"))));
    }
}

} // namespace

} // namespace rollcall::test
