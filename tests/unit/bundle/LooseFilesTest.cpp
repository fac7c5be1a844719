// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "bundle/findings/LooseFiles.h"

#include "MemoryContent.h"
#include "bundle/findings/BundleDumps.h"
#include "bundle/findings/BundleFacts.h"
#include "bundle/findings/Readme.h"
#include "logs/LogTime.h"
#include "stacks/Places.h"

#include <QJsonDocument>
#include <QStringEncoder>
#include <gmock/gmock.h>

namespace rollcall::loosefiles {
namespace {

using namespace Qt::StringLiterals;

QStringList sampleDumps()
{
    return {
        u"goroutine 9 [running]:\nruntime/pprof.writeGoroutine({0x1, 0x2})\n\tpprof.go:1 +0x1\n\n"_s +
            u"goroutine 7 [select, 3 minutes]:\nshop.(*Cart).Pay(0x1, 0x2)\n\tcart.go:1 +0x1\ncreated by shop.Serve\n\tweb.go:2 +0x2\n\n"_s
                .repeated(3),
        u"goroutine profile: total 4\n4 @ 0x1 0x2\n#\t0x1\tshop.(*Cart).Pay+0x1\tcart.go:1\n\n"_s,
        u"Full thread dump OpenJDK:\n\n"_s +
            u"\"web\" #7 nid=0x1\n   java.lang.Thread.State: BLOCKED\n\tat shop.Cart.<init>(Cart.java:1)\n\tat java.lang.Thread.run(Thread.java:2)\n\n"_s
                .repeated(4),
        u"812\n2026-03-01T10:00:00Z\n21.0.10\n\n"_s +
            u"#7 \"\" virtual\n      shop.Cart.pay(Cart.java:1)\n      java.base/java.lang.VirtualThread.run(VirtualThread.java:2)\n\n"_s
                .repeated(4)};
}

/// In `form`, LINE is a line as it is, QUOTED the same as JSON, and CELL as CSV.
QByteArray wrapEach(const QString &text, const QByteArray &form, QByteArray head = {})
{
    for (const QString &line : text.split(u'\n')) {
        const QByteArray quoted = QJsonDocument(QJsonArray{line}).toJson(QJsonDocument::Compact).mid(2).chopped(2);
        head += QByteArray(form)
                    .replace("LINE", line.toUtf8())
                    .replace("QUOTED", quoted)
                    .replace("CELL", line.toUtf8().replace('"', "\"\"")) +
                '\n';
    }
    return head;
}

QByteArrayList allWrappings(const QString &text)
{
    QByteArrayList all{wrapEach(text, R"(2026-03-01T10:00:00Z,"CELL")", "@timestamp,message\n"),
                       wrapEach(text, "LINE", "WARNING: the versions differ\n"),
                       u"```\n%1```\n"_s.arg(text).toUtf8(),
                       u"<html><body><pre>%1</pre></body></html>"_s.arg(text.toHtmlEscaped()).toUtf8(),
                       text.toUtf8().replace('\n', '\r'),
                       text.toUtf8().replace(' ', "\xc2\xa0"),
                       QStringEncoder(QStringEncoder::Utf16LE, QStringEncoder::Flag::WriteBom)(text),
                       QStringEncoder(QStringEncoder::Utf16BE, QStringEncoder::Flag::WriteBom)(text)};
    for (const char *form :
         {"\x1b[36mweb-1  | \x1b[0mLINE", "Mar 01 10:00:00 web shop[8]: LINE\r", "[pod/web/shop] LINE", "web shop LINE",
          "2026-03-01T10:00:00.1Z stderr F LINE", "> LINE", "12-LINE", "web/shop.log:12:LINE",
          "__CURSOR=s=1;t=64bf;x=1\n_HOSTNAME=web\nMESSAGE=LINE\n",
          R"({"log":"QUOTED\n","stream":"stderr","time":"2026-03-01T10:00:00Z"})",
          R"({"labels":{"pod":"web"},"line":"QUOTED"})", R"({"values":[["1772359200000000000","QUOTED"]]})",
          "{\n  \"_HOSTNAME\": \"web\",\n  \"MESSAGE\": \"QUOTED\"\n}"})
        all << wrapEach(text, form);
    return all;
}

test::MemoryContent oneFile(const QByteArray &text, const QString &name = u"saved.txt"_s)
{
    test::MemoryContent content;
    content.add(name, text);
    return content;
}

StackDump onlyDump(const QByteArray &text)
{
    return findDumps(oneFile(text)).nodes.at(0).dumps.at(0);
}

TEST(LooseFiles, ADumpReadsTheSameInEveryWrapping)
{
    for (const QString &text : sampleDumps()) {
        const DumpSummary clean = dumpSummary(onlyDump(text.toUtf8()), {});
        EXPECT_EQ(clean.total, 4);
        EXPECT_TRUE(clean.places[0][u"function"].toString().contains(u"Cart"));
        for (const QByteArray &saved : allWrappings(text)) {
            ReadProgress progress;
            const BundleFacts facts = readBundle(oneFile(saved, u"export.jsonl"_s), progress);
            ASSERT_EQ(facts.nodes.at(0).dumps.size(), 1U) << saved.toStdString();
            EXPECT_EQ(dumpSummary(facts.nodes[0].dumps[0], {}), clean) << saved.toStdString();
            EXPECT_TRUE(facts.unread.isEmpty()) << saved.toStdString();
        }
    }
}

TEST(LooseFiles, InterleavedPodsAreSeparateNodes)
{
    for (const char *form : {"[pod/a/shop] LINE\n[pod/b/shop] LINE", "a shop LINE\nb shop LINE", "a: LINE\nb: LINE",
                             "prod a shop LINE\nprod b shop LINE"}) {
        const FoundDumps found = findDumps(oneFile(wrapEach(sampleDumps()[0], form)));
        ASSERT_EQ(found.nodes.size(), 2U) << form;
        EXPECT_EQ(found.nodes[1].name, u"b"_s);
        EXPECT_EQ(found.nodes[1].dumps.at(0).groups.at(0).count, 3);
    }
}

TEST(LooseFiles, JavaListsVirtualThreadsInJsonToo)
{
    const StackDump dump = onlyDump(
        R"j({"threadDump":{"threads":[{"tid":"7","state":"BLOCKED","stack":["shop.Cart.pay(Cart.java:1)","java.base\/java.lang.Thread.run(Thread.java:2)"]}]}})j");
    EXPECT_EQ(labelOf(dump.groups.at(0), true), u"waiting for a lock in Cart.pay"_s);
}

TEST(LooseFiles, ReversedAndBinaryDumpsAreRefusedWithTheRemedy)
{
    for (const QString &text : sampleDumps()) {
        QStringList lines = text.split(u'\n');
        std::ranges::reverse(lines);
        const FoundDumps found = findDumps(oneFile(lines.join(u'\n').toUtf8()));
        EXPECT_TRUE(found.nodes.empty()) << text.toStdString();
        EXPECT_TRUE(found.unread.value(0).endsWith(u"oldest first"));
    }
    EXPECT_TRUE(findDumps(oneFile("\n\4\b\1\20\0022\tgoroutine2\5count")).unread.value(0).contains(u"?debug=1"));
}

TEST(LooseFiles, ADumpThatLostLinesIsIncomplete)
{
    const auto whole = [] { return sampleDumps()[0].toUtf8(); };
    const StackDump paged = onlyDump(whole().replace("0x2)", "0>"));
    EXPECT_FALSE(paged.isPartial);
    EXPECT_EQ(paged.groups.at(0).function, u"shop.(*Cart).Pay"_s);
    for (const QByteArray &text :
         QByteArrayList{whole().replace("ay(0x1, 0x2)", ">"), whole().replace("ay(0x1, 0x2)", ""), whole().chopped(20),
                        whole().right(150), whole().left(whole().lastIndexOf("created")),
                        whole().left(50).prepend("Content : ").append("...\nRawContent : HTTP/1.1\n"),
                        sampleDumps()[2].toUtf8().prepend("Threads class SMR info:\n")})
        EXPECT_TRUE(onlyDump(text).isPartial) << text.toStdString();
}

TEST(LooseFiles, ALogThatBeginsWithADumpIsStillALog)
{
    const QByteArray text = sampleDumps()[0].toUtf8() + "2026-03-01 10:00:00 ERROR the disk is full\n";
    for (const QString &name : {u"web.log"_s, u"stdin"_s})
        EXPECT_EQ(judgeContent(oneFile(text, name)).logs->files, QStringList{name});
}

TEST(LooseFiles, AConfigurationReadsTheSameInEveryWrapping)
{
    const QString text = u"{\n  \"TeamSettings\": {\n    \"SiteName\": \"Café\"\n  }\n}\n"_s;
    for (const QByteArray &saved : allWrappings(text)) {
        ReadProgress progress;
        const BundleFacts facts = readBundle(oneFile(saved, u"config-web.json"_s), progress);
        ASSERT_EQ(facts.nodes.size(), 1U) << saved.toStdString();
        EXPECT_EQ(facts.nodes[0].name, u"web"_s);
        EXPECT_EQ(facts.nodes[0].settings.value(u"TeamSettings.SiteName"_s), u"Café"_s) << saved.toStdString();
    }
    EXPECT_EQ(jsonObjectIn(text.toUtf8().chopped(2)), "");
}

TEST(LooseFiles, WhatWasNotReadTakesOneLineAfterTheFindings)
{
    test::MemoryContent content = oneFile("{", u"web/config.json"_s);
    for (int i = 10; i < 50; ++i)
        content.add(u"%1/lock"_s.arg(i), {});
    const BundleJudgement judged = judgeContent(content);
    EXPECT_EQ(judged.unread.size(), 41);
    EXPECT_THAT(judgementText(judged).toStdString(),
                testing::ContainsRegex("judged.*\nNot read: web/config.json: line 1, column 2[^\n]*; 10/lock, 11/lock, "
                                       "12/lock and 37 more: not recognised as a log\n"));
}

TEST(LooseFiles, ATableIsReadWithTheTimesOfASpreadsheetOrNamesThem)
{
    const auto judged = [](const QByteArray &time) {
        return judgeContent(
            oneFile("time;level;message\n" + time + ";error;Unable to save the Post\n", u"export.csv"_s));
    };
    for (const char *time : {"01.12.2026 15:04:00", "1.12.2026 15:04", "2026-12-01 15:04"}) {
        const BundleJudgement read = judged(time);
        ASSERT_TRUE(read.logs && read.logs->size() == 1) << time;
        EXPECT_EQ(logtime::textOf((*read.logs)[0].at), u"2026-12-01T15:04:00.000Z"_s) << time;
    }
    // Day and month may be in either order, also with AM and PM.
    for (const char *time : {"12/1/2026 15:04", "10/01/2027 10:00:00 am", "01.12.26 15:04"})
        EXPECT_THAT(judged(time).unread.join(u' ').toStdString(), testing::HasSubstr("as YYYY-MM-DD")) << time;
}

TEST(LooseFiles, AnEncodingThatIsNotReadIsNamed)
{
    const QByteArray wide = QStringEncoder(QStringEncoder::Utf16LE)(u"2026-12-01 15:04:00 ERROR no room\n"_s);
    for (const QString &name : {u"app.log"_s, u"saved.txt"_s})
        EXPECT_THAT(judgeContent(oneFile(wide, name)).unread.join(u' ').toStdString(), testing::HasSubstr("not UTF-8"));
    EXPECT_THAT(jsonFaultIn("{\"SiteName\": \"Caf\xe9\"}").toStdString(), testing::HasSubstr("not UTF-8"));
}

} // namespace
} // namespace rollcall::loosefiles
