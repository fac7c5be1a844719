// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "logs/LogLine.h"
#include "logs/LogTime.h"
#include "logs/TextMatcher.h"

#include <QDateTime>
#include <gtest/gtest.h>
#include <random>

namespace rollcall {
namespace {

using Level = LogLine::Level;

qint64 at(const char *text)
{
    return QDateTime::fromString(QString::fromLatin1(text), Qt::ISODateWithMs).toMSecsSinceEpoch();
}

TEST(LogLine, ReadsEveryFormOfALogWithItsTimeAndLevel)
{
    struct Row
    {
        const char *line;
        const char *at;
        Level level;
        const char *text; ///< part of it
    };
    const Row rows[] = {
        {R"({"level":"warn","ts":1797494443.8817763,"caller":"api4/system.go:157","msg":"Unable to write."})",
         "2026-12-17T08:00:43.881Z", Level::Warning, "Unable to write."},
        {R"({"timestamp":"2023-08-07 07:39:16.703 +02:00","level":"error","msg":"failed: \"x\"","error":"why"})",
         "2023-08-07T05:39:16.703Z", Level::Error, "failed: \"x\"\nwhy"},
        {R"({"timestamp":"2026-08-20 00:00:00.000 Z","level":"critical","msg":"m"})", "2026-08-20T00:00:00.000Z",
         Level::Fatal, "m"},
        {R"(info  [2022-04-10 22:47:01.234 Z] Server is initializing...   caller="app/server.go:237")",
         "2022-04-10T22:47:01.234Z", Level::Info, "initializing"},
        {R"(mattermost_1  | error [2022-04-10 22:47:01.234 +01:00] Failed   caller="a")", "2022-04-10T21:47:01.234Z",
         Level::Error, "Failed"},
        {R"(app-1 | {"timestamp":"2023-08-07 07:39:16.703 Z","level":"debug","msg":"m"})", "2023-08-07T07:39:16.703Z",
         Level::Debug, "m"},
        {"2026-12-17T07:59:24+0000 app2 systemd[1]: mattermost.service: Main process exited, code=killed",
         "2026-12-17T07:59:24.000Z", Level::Unknown, "code=killed"},
        {"2021-06-01T10:00:00.250+0200\terror\tapp/server.go:245\tFailed", "2021-06-01T08:00:00.250Z", Level::Error,
         "Failed"},
        {"TID: [-1234] [] [2023-01-02 10:00:00,123] ERROR {org.wso2.carbon} - Address already in use",
         "2023-01-02T10:00:00.123Z", Level::Error, "already"},
        {R"({"severity":"ERROR","time":"2020-10-22T20:26:50.244Z","message":"gone","path":"/x"})",
         "2020-10-22T20:26:50.244Z", Level::Error, "gone"},
        {"2020-10-22_20:26:50.24412 LOG:  database system is shut down", "2020-10-22T20:26:50.244Z", Level::Info,
         "shut down"},
        {"panic: runtime error", "", Level::Fatal, "panic"},
        {R"({"level":"info","ts":)", "", Level::Info, "info"},
    };
    for (const Row &row : rows) {
        const LogLine line = LogLine::read(row.line);
        EXPECT_EQ(line.at, *row.at ? at(row.at) : 0) << row.line;
        EXPECT_EQ(line.level, row.level) << row.line;
        EXPECT_TRUE(QByteArray(line.message + '\n' + line.error).contains(row.text))
            << row.line << ": " << line.message.toStdString();
        EXPECT_EQ(LogLine::timeOf(row.line), line.at) << row.line;
    }
}

TEST(LogLine, LeavesOutWhatAnybodyCanWriteIntoARequest)
{
    const LogLine line =
        LogLine::read(R"({"level":"error","ts":1797494443.8,"msg":"Not found","path":"/too many open files"})");
    EXPECT_EQ(line.form, LogLine::Form::Json);
    EXPECT_EQ(line.message, "Not found");
    EXPECT_EQ(line.error, "");
}

// Asking for the fields takes the full JSON parser.
TEST(LogLine, FlatJsonIsReadAsByTheFullParser)
{
    const auto read = [](const QByteArray &text, QJsonObject *fields) {
        const LogLine line = LogLine::read(text, 0, fields);
        return std::tuple(line.form, line.at, line.level, line.status, line.message, line.error, line.mayBeRecord);
    };
    const QByteArray whole = R"({"ts":1793689200,"level":"WARN","msg":"no answer in time","error":"","status":502})";
    for (qsizetype at = 0; at <= whole.size(); ++at) {
        for (const char *other :
             {"", "\"", "\\", "\\n", ",", ":", "}", "0", ".", "-", " ", "\t", "\xe4", "99999999999"}) {
            for (const QByteArray &rest : {whole.mid(at), whole.mid(at + 1), QByteArray()}) {
                const QByteArray text = whole.first(at) + other + rest;
                QJsonObject fields;
                ASSERT_EQ(read(text, nullptr), read(text, &fields)) << text.toStdString();
            }
        }
    }
}

TEST(LogLine, TimesAgreeWithQtsCalendar)
{
    for (qint64 time = 1; time < 250'000'000'000'000; time += time / 50 + 1) {
        ASSERT_EQ(logtime::textOf(time), logtime::utcOf(time).toString(Qt::ISODateWithMs));
        ASSERT_EQ(LogLine::timeOf(logtime::textOf(time).toLatin1()), time);
    }
    EXPECT_EQ(LogLine::timeOf("2026-02-29 10:00:00"), 0);
}

TEST(TextMatcher, FindsWhatASimpleSearchFinds)
{
    const QByteArrayList texts[] = {{"aba"}, {"b"}, {"abab"}, {"CAB"}, {"ac"}, {"bb a"}, {"-"}};
    const TextMatcher matcher{texts};
    std::mt19937 random(7);
    for (int round = 0; round < 5000; ++round) {
        QByteArray text;
        for (unsigned i = 0; i < random() % 12; ++i)
            text += "abcABC -\xff"[random() % 9];
        TextMatcher::Found expected;
        for (std::size_t i = 0; i < std::size(texts); ++i)
            expected.set(i, text.toLower().contains(texts[i].front().toLower()));
        ASSERT_EQ(matcher.find(text), expected) << text.toStdString();
    }
}

} // namespace
} // namespace rollcall
