// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "logs/LogAnswer.h"
#include "bundle/collect/SizeShares.h"

#include <QList>
#include <gtest/gtest.h>
#include <numeric>

using namespace rollcall;

namespace {

QList<QByteArray> linesOf(const QByteArray &body, qsizetype piece = 1000000)
{
    QList<QByteArray> lines;
    LogAnswer answer([&lines](const QByteArray &line) { lines.append(line); });
    for (qsizetype at = 0; at < body.size(); at += piece)
        answer.take(QByteArrayView(body).sliced(at, std::min(piece, body.size() - at)));
    return lines;
}

} // namespace

TEST(LogAnswerTest, TakesTheEntriesOfAQuery)
{
    const QByteArray body = R"({"default":[{"level":"info","msg":"a \"{\" b","more":{"x":[1,2]}},
        {"msg":"]}"}],"mm-node-2":[],"mm-node-3":[{"msg":"c"}]})";
    const QList<QByteArray> wanted{R"({"level":"info","msg":"a \"{\" b","more":{"x":[1,2]}})", R"({"msg":"]}"})",
                                   R"({"msg":"c"})"};
    for (const qsizetype piece : {1000000, 1, 5})
        EXPECT_EQ(linesOf(body, piece), wanted);
}

TEST(LogAnswerTest, TakesTheTextsOfAList)
{
    const QByteArray body = R"(["{\"level\":\"info\",\"msg\":\"one\"}","\n{\"msg\":\"t\u0077o \\\"x\\\"\"}"])";
    const QList<QByteArray> wanted{R"({"level":"info","msg":"one"})", R"({"msg":"two \"x\""})"};
    for (const qsizetype piece : {1000000, 1, 3})
        EXPECT_EQ(linesOf(body, piece), wanted);
}

TEST(LogAnswerTest, AcceptsAnything)
{
    for (const char *body : {"", "{", "[", "]]]]}}}}", "null", "<html>\"x\"</html>", "[[[[[{{{{", R"(["\)",
                             R"({"a":[{"b":"\)", R"([{"a":1},"x"])"})
        linesOf(body);
    EXPECT_TRUE(linesOf(R"({"id":"api.context.permissions.app_error","status_code":403})").isEmpty());
}

TEST(LogSectionsTest, DividesTheLogsOfAllNodes)
{
    const QByteArray rule(107, '-');
    QList<std::pair<QByteArray, QByteArray>> lines;
    LogSections sections([&lines](const QByteArray &host, const QByteArray &line) { lines.append({host, line}); });
    for (const QByteArray &line : {QByteArray("own"), rule, rule, QByteArray("mm-node-1"), rule, rule, QByteArray("a"),
                                   QByteArray("b"), rule, rule, QByteArray("mm-node-2"), rule, rule, QByteArray("c")})
        sections.take(line);
    const QList<std::pair<QByteArray, QByteArray>> wanted{
        {"", "own"}, {"mm-node-1", "a"}, {"mm-node-1", "b"}, {"mm-node-2", "c"}};
    EXPECT_EQ(lines, wanted);
}

TEST(SizeSharesTest, GivesWhatSmallFilesLeaveToLargeOnes)
{
    EXPECT_EQ(fairShares({10, 500, 20, 400}, 430), (std::vector<qint64>{10, 200, 20, 200}));
    EXPECT_EQ(fairShares({10, 20}, 1000), (std::vector<qint64>{10, 20})) << "everything fits";
    EXPECT_EQ(fairShares({0, 100}, 1000), (std::vector<qint64>{900, 100})) << "one of unknown size";
    EXPECT_TRUE(fairShares({}, 1000).empty());
    const std::vector<qint64> many = fairShares(std::vector<qint64>(1000, 1'000'000), 50'000'000);
    EXPECT_EQ(std::accumulate(many.begin(), many.end(), qint64{0}), 50'000'000);
}
