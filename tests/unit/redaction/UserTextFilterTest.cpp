// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "redaction/UserTextFilter.h"

#include "redaction/Redaction.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>
#include <gtest/gtest.h>
#include <random>

namespace rollcall {
namespace {

using namespace Qt::StringLiterals;

/// With `#` for each mark.
QByteArray withoutUserText(const QByteArray &text, UserTextScope scope = UserTextScope::Log, qsizetype chunk = 50)
{
    static const QRegularExpression mark(u"«hidden:\\w{8}»"_s);
    const Redaction redaction(QByteArray(32, 'k'));
    UserTextFilter filter(redaction, Pseudonyms(), scope);
    QByteArray out;
    for (qsizetype at = 0; at < text.size(); at += chunk)
        out += filter.take(text.mid(at, chunk));
    return QString::fromUtf8(out + filter.finish()).replace(mark, u"#"_s).toUtf8();
}

QByteArray inField(const QString &key, const QByteArray &text)
{
    return QJsonDocument(QJsonObject{{key, QString::fromUtf8(text)}, {u"stream"_s, u"stdout"_s}})
        .toJson(QJsonDocument::Compact);
}

/// What stands between bars is to be hidden.
const QByteArrayList MarkedLines{
    R"({"msg":"sending mail","to":"user-1@example.invalid","subject":"|From \"Joe\" Doe|","count":3})",
    R"({"msg":"Not imported","message":"|my salary|","new_field":"|Joe|","post_id":"ID"})",
    R"({"message":"|my salary|","msg":"Not imported"})",
    R"({"severity":"ERROR","message":"Job failed","args":["|Joe|",1,["|Doe|"]],"class":"MailWorker"})",
    R"({"post":{"status":"|ill|","props":{"error":"|Joe|"},"n":null,"url":"|x|"},"error":"EOF"})",
    R"({"body_string":"|{\"name\": \"Joe\"}|","phone":"|2025550147|","born":"|1990-01-01|"})",
    R"({"error":"bad claims {\"name\": \"|Joe Doe|\", \"error\": \"expired\"}: EOF"})",
    R"(ut off","subject":"|Joe|","title":"|cut off|)",
    R"(  "subject": "|Joe|",)",
    R"(Parameters: {"note"=>{"body"=>"|Joe|"}, "action"=>"create"})",
    "2027-01-01T02:10:10Z\terror\tapp/a.go:1\tFailed\t{\"message\": \"|Joe|\", \"error\": \"EOF\"}",
    R"(warn [2027-01-01 02:10:10.000 Z] Failed caller="app/a.go:1" body="|{"a": "Joe"}|" team=|sales| error="EOF")",
    R"(warn [2027-01-01 02:10:10.000 Z] Failed caller="app/a.go:1" message="|my "pay" is|" list=|[Joe Doe]| n=1)",
    R"(time="2027-01-01T02:10:10Z" level=error msg="bad [" title="|a \"Joe\" b|" who='|O'Neil Joe|' took=1.5s)",
    "failed to find Users with term=|Joe Doe and| searchType=|[Nickname Email]|: dial tcp ip-1:5432: i/o timeout",
    "no Posts with terms=|from: joe salary|: EOF",
    R"(caller="a.go:1" error="no Posts with terms="|Joe Doe|": EOF")",
    R"(ip-1 - - "GET /api/v4/users?name=|joe|&page=2&in_team=ID&path=|J%C3%B6+Doe|&u[a]=|joe| HTTP/1.1" 502 1)",
    R"({"url":"/search?per_page=20\u0026search=|joe|\u0026a%5B%5D=|doe|","status":500})",
    "write 20270101/teams/noteam/channels/ID/users/ID/ID/|Dr.Joe's note.pdf|: no space left on device",
    R"({"path":"data/users/nouser/ID/|Joe Doe|"})",
    "GET /uploads/0123456789abcdef0123456789abcdef/|Joe.png| HTTP/1.1",
    "Unable to upload file |Joe Doe.pdf|. File is too large.",
    R"({"path":"/|joe/diary|/-/blob/|main/sick_note.pdf|","controller":"Projects::BlobController"})",
    R"({"path":"/|joe|","controller":"UsersController"})",
    R"({"path":"/users/sign_in","controller":"SessionsController"})",
    R"("GET /|joe/diary|.git/info/refs?service=git-upload-pack HTTP/1.1" 200 1 "https://host-1/groups/|hr|/-/issues/7")",
    "GET /api/v4/projects/|joe%2Fdiary|/repository/files/|note.pdf|/raw /api/v4/projects/7/jobs /-/readiness",
    R"({"error":"pq: invalid input syntax for type json: \"|a \"post's\" text|\"","msg":"pq: failed ","n":1})",
    R"({"error":"pq: invalid input syntax for type json: \"|, Joe Doe|\"","msg":"pq: failed ","n":1})",
    R"({"error":"pq: column \"a\" got \"|} Joe|\"","msg":"pq: failed "})",
    R"(pq: invalid input syntax for type integer: "|:smile: Joe|")",
    R"(caller="a.go:1" error="strconv.Atoi: parsing "|,Joe": invalid syntax|")",
    "Error 1062 (23000): Duplicate entry '|] Joe' for key 'Name|'",
    R"({"error":"JSON data, line 1","n":1})",
    R"(ERROR:  value "|2025550147123|" is out of range for type integer)",
    R"(pq: column "note" of relation "posts" does not exist)",
    "GET /|joe/diary|/uploads/«hidden»/|passport.png| /-/project/5/uploads/«hidden»/|passport.png| /-/project/5",
    "GET /api/v4/projects/7/uploads/«hidden»/|passport.png|",
    "GET /uploads/-/system/user/avatar/5/|joe.png| /admin/projects/|joe/diary| /admin/users/|joe| /admin/users",
    R"(CONTEXT:  JSON data, line 1: |{"text": Joe...|)",
    R"({"error":"DETAIL:  Token \"|Joe|\" is invalid.","msg":"JSON data, line 1: |{\"text\": Joe|","n":1})",
    "Error 1062 (23000): Duplicate entry '|O'Neil' for key 'Name|'",
    "JSON::ParserError: unexpected token at '|Joe|'",
    R"({"error":"parsing time \"|Joe|\": extra text"})",
    "Error 1366: Incorrect string value: '|Joe|' for row 1",
    "no SMS to |+1 (202) 555-0147| at 10:00 +0100 2027, 1e+123456789",
    "DETAIL:  Key (name, teamid)=(|joe, 1|) already exists.",
    "DETAIL:  Failing row contains |(1, my salary).|",
    "Main process exited, code=killed, status=9/KILL pc=0x1a2b --config=/etc/a /api/v4/users/ID/teams/ID/channels",
    R"(Unable to upload file to the store: Post "http://host-1/a": EOF)",
};

TEST(UserTextFilter, KeepsOnlySafeFieldsInEachFormatAndWhereverTheLineIsQuoted)
{
    for (QByteArray row : MarkedLines) {
        QByteArrayList parts = row.replace("ID", "s3mru3cws3mru3cws3mru3cwab").split('|');
        const QByteArray line = parts.join();
        for (qsizetype i = 1; i < parts.size(); i += 2)
            parts[i] = "#";
        const QByteArray expected = parts.join();
        EXPECT_EQ(withoutUserText(line + "\r\n" + line).toStdString(),
                  QByteArray(expected + "\r\n" + expected).toStdString());
        EXPECT_EQ(withoutUserText(inField(u"log"_s, line)).toStdString(), inField(u"log"_s, expected).toStdString());
        EXPECT_EQ(withoutUserText(inField(u"logged"_s, line), UserTextScope::Quotations).toStdString(),
                  inField(u"logged"_s, expected).toStdString());
    }
}

TEST(UserTextFilter, FollowsAPlainValueOverSeveralLines)
{
    EXPECT_EQ(withoutUserText("a caller=b text=\"Dear\nJoe,\nbye\" error=EOF\nnext"),
              "a caller=b text=\"#\n#\n#\" error=EOF\nnext");
    EXPECT_EQ(withoutUserText("a caller=b text=\"cut\na caller=b\nnext"), "a caller=b text=\"#\na caller=b\nnext");
}

TEST(UserTextFilter, KeepsTheCommandsOfAReport)
{
    const QByteArray report = inField(u"command"_s, "kubectl get pods -l app=chat");
    EXPECT_EQ(withoutUserText(report, UserTextScope::Quotations), report);
}

TEST(UserTextFilter, LeavesOutTheRestOfAnEndlessLine)
{
    const QByteArray line = R"({"text":")" + QByteArray(UserTextFilter::LongestLine, 'a') + "Joe\"}\nnext";
    EXPECT_EQ(withoutUserText(line, UserTextScope::Log, 100'000), "{\"text\":\"#«hidden»\nnext");
}

TEST(UserTextFilter, LeavesJsonValidWhateverItsStringsHold)
{
    const QByteArray all = MarkedLines.join("\\\n\x01");
    std::mt19937 random(1);
    for (int i = 0; i < 2000; ++i) {
        QByteArray text;
        for (int part = 0; part < 8; ++part)
            text += all.mid(qsizetype(random() % std::size_t(all.size())), 1 + (i + part * 7) % 30).replace("|", "");
        withoutUserText(text);
        const QByteArray filtered = withoutUserText(inField(u"error"_s, text));
        ASSERT_EQ(QJsonDocument::fromJson(filtered)[u"stream"].toString(), u"stdout"_s) << text.toStdString() << '\n'
                                                                                        << filtered.toStdString();
    }
}

TEST(UserTextFilter, HidesTheLabelsThatAReportCompares)
{
    for (const QByteArray key : {"Setting gitlab_rails.gitlab_email_display_name", "TeamSettings.SiteName"})
        EXPECT_EQ(withoutUserText(inField(u"text"_s, key + ": Joe Doe on a | Chat on b."), UserTextScope::Quotations),
                  inField(u"text"_s, key + ": #"));
    const QByteArray technical = inField(u"text"_s, "Setting redis.master_name: one on a | two on b.");
    EXPECT_EQ(withoutUserText(technical, UserTextScope::Quotations), technical);
}

} // namespace
} // namespace rollcall
