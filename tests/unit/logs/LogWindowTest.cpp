// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "logs/LogWindow.h"

#include <gtest/gtest.h>

using namespace rollcall;
using namespace Qt::StringLiterals;

namespace {

QDateTime utc(const char *text)
{
    return QDateTime::fromString(QString::fromLatin1(text), Qt::ISODate);
}

struct Passed
{
    QByteArray text;
    bool reachesBack = false;
};

/// In pieces of that size.
Passed through(const QByteArray &log, const QDateTime &from, const QDateTime &to = {}, qsizetype piece = 1000000,
               LogWindow::Start start = LogWindow::Start::Whole)
{
    Passed passed;
    LogWindow window(
        from, to,
        [&passed](QByteArrayView bytes) {
            passed.text.append(bytes);
            return true;
        },
        start);
    for (qsizetype at = 0; at < log.size(); at += piece)
        window.take(QByteArrayView(log).sliced(at, std::min(piece, log.size() - at)));
    window.finish();
    passed.reachesBack = window.reachesBack();
    return passed;
}

} // namespace

TEST(LogWindowTest, KeepsTheLinesOfTheRangeWithWhatBelongsToThem)
{
    const QByteArray log = "a banner\n"
                           "2026-12-17 07:00:00Z old\n"
                           "  trace of the old one\n"
                           "2026-12-17 08:00:00Z new\n"
                           "  trace of the new one\n"
                           "2026-12-17 09:00:00Z newer\n"
                           "2026-12-17 10:00:00Z too new\n"
                           "  and its trace";
    const QByteArray wanted = "2026-12-17 08:00:00Z new\n  trace of the new one\n2026-12-17 09:00:00Z newer\n";
    for (const qsizetype piece : {1000000, 1, 7, 24}) {
        const Passed passed = through(log, utc("2026-12-17T07:30:00Z"), utc("2026-12-17T09:30:00Z"), piece);
        EXPECT_EQ(passed.text, wanted) << piece;
        EXPECT_TRUE(passed.reachesBack);
    }
    const Passed all = through(log, utc("2026-12-17T06:30:00Z"));
    EXPECT_TRUE(all.text.startsWith("a banner\n2026-12-17 07:00:00Z old\n"));
    EXPECT_TRUE(all.text.endsWith("  and its trace"));
    EXPECT_FALSE(all.reachesBack) << "the beginning of the range may be missing";
}

TEST(LogWindowTest, KeepsALogWithoutTimes)
{
    EXPECT_EQ(through("one\ntwo\nthree", utc("2026-12-17T07:30:00Z")).text, "one\ntwo\nthree");
    const QByteArray large = QByteArray("no time here\n").repeated(20000);
    EXPECT_EQ(through(large, utc("2026-12-17T07:30:00Z"), {}, 4096).text, large);
    const QByteArray oneLine(3'000'000, 'x');
    EXPECT_EQ(through(oneLine, utc("2026-12-17T07:30:00Z"), {}, 65536).text, oneLine);
}

TEST(LogWindowTest, DropsWhatIsLeftOfALineThatWasCut)
{
    const QDateTime from = utc("2026-12-17T07:30:00Z");
    EXPECT_EQ(through("ord=abc\ntwo\n", from, {}, 3, LogWindow::Start::Cut).text, "two\n");
    EXPECT_EQ(through("ord=abc\n2026-12-17 08:00:00Z x\n", from, {}, 3, LogWindow::Start::Unknown).text,
              "2026-12-17 08:00:00Z x\n");
}

TEST(LogWindowTest, KeepsLocalTimesThatMayBeInTheRange)
{
    const QByteArray wanted = "[2026-12-17 00:00:00,123] in California\n[2026-12-17 17:00:00,123] in Japan\n";
    EXPECT_EQ(
        through("[2026-12-16 08:00:00,123] old\n" + wanted, utc("2026-12-17T07:30:00Z"), utc("2026-12-17T08:30:00Z"))
            .text,
        wanted);
}
