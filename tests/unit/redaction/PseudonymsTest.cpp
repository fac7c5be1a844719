// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "redaction/Pseudonyms.h"

#include "redaction/Redaction.h"
#include "redaction/RedactionStream.h"

#include <gmock/gmock.h>

namespace rollcall {
namespace {

using namespace Qt::StringLiterals;

QByteArray without(Pseudonyms &pseudonyms, const QByteArray &text)
{
    const Redaction redaction;
    RedactionStream stream(redaction, &pseudonyms);
    const QByteArray out = stream.take(text);
    return out + stream.finish();
}

TEST(Pseudonyms, AreTheSameForTheSameTextInEveryFile)
{
    Pseudonyms pseudonyms;
    EXPECT_EQ(without(pseudonyms, "from 10.0.0.7 by john.smith+x@corp.example.com\n"),
              "from ip-1 by user-1@example.invalid\n");
    EXPECT_EQ(without(pseudonyms, R"({"mail":"John.Smith+x@corp.example.com","ips":["10.0.0.8","10.0.0.7:8065"]})"),
              R"({"mail":"user-1@example.invalid","ips":["ip-2","ip-1:8065"]})");
}

TEST(Pseudonyms, ReplaceWhatIdentifiesAPersonOrAComputer)
{
    for (const auto &[text, expected] : std::vector<std::pair<QByteArray, QByteArray>>{
             {"[fe80::1]:80, 2001:db8::1.", "[ip-1]:80, ip-2."},
             {"eth0 aa:bb:cc:dd:ee:ff up", "eth0 mac-1 up"},
             {"localhost/10.0.0.5:8065 ::ffff:10.0.0.5 10.0.0.0/8", "localhost/ip-1:8065 ::ffff:ip-1 ip-2/8"},
             {"https://chat.corp.example.com/x", "https://host-1/x"},
             {"http://app1:8065", "http://host-1:8065"},
             {"dial tcp db1:5432: refused", "dial tcp host-1:5432: refused"},
             {"lookup db1 on 10.0.0.2:53: no such host", "lookup host-1 on ip-1:53: no such host"},
             {R"({"username":"john","hostname":"app1"})", R"({"username":"user-1","hostname":"host-1"})"},
             {R"({"log":"{\"username\":\"john\"}"})", R"({"log":"{\"username\":\"user-1\"}"})"},
             {"user=john host=db1 port=5432", "user=user-1 host=host-1 port=5432"},
             {"john@mattermost.com at db.acme.cloud", "user-1@example.invalid at host-1"},
             {"addr:2001:db8::7 on 00-1A-2B-3C-4D-5E", "addr:ip-1 on mac-1"},
             {R"(failed for user \"john\" in /home/john/x)", R"(failed for user \"user-1\" in /home/user-1/x)"},
             {R"({"SMTPUsername":"john","login_id":"jane"})", R"({"SMTPUsername":"user-1","login_id":"user-2"})"},
             {R"({"OverrideHostname":"zeus","EnableSignInWithUsername":"true"})",
              R"({"OverrideHostname":"host-1","EnableSignInWithUsername":"true"})"},
             {"from 10.244.1.0:8065 via gw/172.16.0.0", "from ip-1:8065 via gw/ip-2"},
             {"on DB8.ACME.COM", "on host-1"},
             {"john%40corp.example.com", "user-1@example.invalid"},
         }) {
        Pseudonyms pseudonyms;
        EXPECT_EQ(without(pseudonyms, text), expected);
    }
}

TEST(Pseudonyms, ReplaceAUserWhereverOneIsNamed)
{
    for (const QByteArray row : {
             R"({"to":"|jörg.o'neil+a@bücher.example|"})",
             R"({"to":"\u003c|ren\u00e9@b\u00fccher.xn--p1ai|\u003e"})",
             "“|иван@пример.рф|”",
             R"({"dn":"CN=|Doe\\, Joe|,OU=Staff,DC=example"})",
             "bind as uid=|joe|, ou=people",
             "(&(objectClass=user)(badge=|Joe Doe|))",
             "(sAMAccountName=|joe|)",
             "Key (username)=(|joe|) already exists",
             "Key (lower(username::text))=(|joe|) already exists",
             "Duplicate entry '|joe|' for key 'Users.Username'",
             "/staff/messages/@|joe.doe|/1",
             "?to=%2Fmessages%2F%40|joe|",
             "could not notify @|joe|.",
             "GET /users/|joe|/calendar.json",
             "/api/v4/users/username/|joe|",
             R"({"auth_data":"|joe|"})",
             R"({"meta.user":"|CORP\\joe|"})",
             R"({"usernames":["root", "|joe|"]})",
             R"({"extern_uid"=>"|joe|"})",
             "user_name=|émile| a=b",
             "Login failed for user : |PRIMARY/joe|",
             R"(User "|Joe Doe|" was created)",
             "Invalid user |joe| from ::1",
             "Accepted publickey for |joe| from ::1",
             "::1 - |joe| [31/Dec/2026:01:00:00 +0000]",
         }) {
        Pseudonyms pseudonyms;
        QByteArrayList parts = row.split('|');
        const QByteArray text = parts.join();
        parts[1] = parts[1].contains('@') ? "user-1@example.invalid" : "user-1";
        EXPECT_EQ(without(pseudonyms, text).toStdString(), parts.join().toStdString());
    }
}

TEST(Pseudonyms, KeepWhatIdentifiesNobody)
{
    Pseudonyms pseudonyms;
    for (const char *text : {
             "http://127.0.0.1:8065 http://localhost 0.0.0.0:80 [::]:8074 [::1]:80 255.255.255.0",
             "Version: 10.11.2.7, version 10.11.2.7, v10.11.2.0, Chrome/120.0.0.0, 5.35.4.5.35.4.abc.true",
             "2026-12-17T10:11:12.123Z 10:11:12 std::vector a::b",
             "github.com/mattermost/mattermost-server/v5/store.(*X).Get mlog/log.go:247 app.log",
             "user@1000.service java.io.IOException x@v1.2.3 logo@2x.png",
             R"({"@timestamp":1,"users":1.5,"user_id":"s3mru3cws3mru3cws3mru3cwab"} node_modules/@scope/x)",
             "/api/v4/users/status/ids /users/sign_in app/users/users.go uid=1000(x) CN=R3",
             "failed to get user: context deadline exceeded; GetUser: Unable to find the user account",
             "user: not found, username=, host: \"\"",
         })
        EXPECT_EQ(without(pseudonyms, text), text);
}

TEST(Pseudonyms, LearnNamesToReplaceAndToKeep)
{
    Pseudonyms pseudonyms;
    pseudonyms.learnHosts({u"app1"_s, u"app2"_s, u"db-main"_s, u"10.11.2.0"_s});
    pseudonyms.learnUsers({u"jsmith"_s});
    pseudonyms.keep({u"app2"_s, u"chat.corp.example.com"_s});
    EXPECT_EQ(without(pseudonyms, "app1 said to APP2: db-main_log is not app10, JSmith at 10.11.2.0"),
              "host-1 said to APP2: host-2_log is not app10, user-1 at ip-1");
    EXPECT_EQ(without(pseudonyms, "http://app2:8065 https://chat.corp.example.com https://git.corp.example.com"),
              "http://app2:8065 https://chat.corp.example.com https://host-3");
}

} // namespace
} // namespace rollcall
