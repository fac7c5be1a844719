// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "MemoryContent.h"
#include "bundle/findings/Judging.h"
#include "logs/LogIndexer.h"
#include "logs/LogPattern.h"
#include "logs/LogTime.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QStringEncoder>
#include <QTemporaryFile>
#include <gmock/gmock.h>
#include <random>

namespace rollcall::test {

using namespace Qt::StringLiterals;

namespace {

/// A node and one of its lines.
const std::pair<const char *, const char *> WrittenLines[]{
    {"app1", R"({"timestamp":"2026-11-03 09:00:00.000 Z","level":"info","msg":"Grün, \"so\"; far","caller":"a.go:1"})"},
    {"app2", R"(info  [2026-11-03 10:00:01.000 +01:00] Server is listening on [::]:8065  caller="a.go:2")"},
    {"app1",
     R"({"level":"error","ts":1793696402,"caller":"a.go:3","msg":"Lost","error":"dial tcp db:5432: i/o timeout"})"},
    {"app2", "panic: runtime error: index out of range"},
    {"app2", "goroutine 7 [running]:"},
    {"app2", "example.com/app.(*Hub).Run(0x0)"},
    {"app2", "\tapp/hub.go:12 +0x1d"},
    {"app3", "TID: [-1] [] [2026-11-03 09:00:07,000] ERROR {org.wso2.A} - Error while deploying shop"},
    {"app3", "\tat a.B.run(B.java:1)"},
    {"app3", "Caused by: java.net.UnknownHostException: shop.example.com"},
    {"app1", R"({"method":"GET","status":200,"time":"2026-11-03T09:00:10.000Z","host":"git.example.com"})"},
};

/// A first line and a template: NODE, TIME, and the line as it is, as a JSON string, as a CSV cell or in two parts.
const std::pair<const char *, const char *> Wrappings[]{
    {"", "NODE  | LINE"},
    {"Attaching to app1, app2\n", "\x1b[36mNODE |\x1b[0m TIMEZ LINE"},
    {"", "[pod/NODE/chat] LINE"},
    {"", "NODE chat LINE"},
    {"", "prod NODE chat LINE"},
    {"", "NODE chat TIMEZ LINE"},
    {"", "NODE: LINE"},
    {"", "[NODE] LINE"},
    {"", "[12345.678] NODE mattermost[41]: LINE"},
    {"", "Nov  3 09:00:00 NODE daemon.err mattermost[41]: LINE"},
    {"[\n", R"({"host":"NODE","line":JSON},)"},
    {"", "NODE/logs/mattermost.log:LINE"},
    {"", "./NODE.log:17:LINE"},
    {"", "==> /srv/NODE/mattermost.log <==\nLINE"},
    {"-- Logs begin at some time. --\n", "TIME+0000 NODE run.sh[41]: LINE"},
    {"", "Tue 2026-11-03 09:00:00.0 UTC [s=1;t=65f5b7cc1c400;x=2]\n    MESSAGE=LINE\n    _HOSTNAME=NODE"},
    {"", "__CURSOR=s=1;t=65f5b7cc1c400;x=2\n_HOSTNAME=NODE\nMESSAGE=LINE\n"},
    {"", "TIME+00:00 NODE mattermost: LINE"},
    {"", "nov. 03 09:00:00 NODE mattermost[41]: LINE"},
    {"", "11月 03 09:00:00 NODE mattermost[41]: LINE"},
    {"", "<30>Nov  3 09:00:00 NODE mattermost: LINE"},
    {"", R"(<30>1 TIMEZ NODE mattermost 41 - [meta a="b c"] LINE)"},
    {"", R"(TIMEZ {job="chat", pod="NODE"} LINE)"},
    {"", "NODE.log:TIMEZ stdout P HEAD\nNODE.log:TIMEZ stdout F TAIL"},
    {"", R"({"labels":{"pod":"NODE"},"line":JSON,"timestamp":"TIMEZ"})"},
    {"", R"({"log":JSON,"stream":"stdout","time":"TIMEZ","kubernetes":{"host":"worker","pod_name":"NODE"}})"},
    {"", R"({"_index":"x","_source":{"@timestamp":"TIMEZ","host":{"name":"NODE"},"message":JSON}})"},
    {"", R"({"result":{"_raw":JSON,"_time":"TIMEZ","host":"NODE"}})"},
    {"", R"({"_HOSTNAME":"NODE","MESSAGE":JSON,"SYSLOG_IDENTIFIER":"mattermost"})"},
    {"", R"([{"textPayload":JSON,"resource":{"labels":{"pod_name":"NODE"}}}])"},
    {"[\n", "  {\n    \"host\": \"NODE\",\n    \"line\": JSON\n  },"},
    {"_time,host,_raw\n", "TIMEZ,NODE,CELL"},
    {"\"Message\";\"Source\";\"Timestamp\"\n", "CELL;\"NODE\";\"TIMEZ\""},
};

QString wrappedLog(const std::pair<const char *, const char *> &wrapping)
{
    QString log = QString::fromUtf8(wrapping.first);
    for (const auto &[node, text] : WrittenLines) {
        const QString line = QString::fromUtf8(text);
        const QByteArray json = QJsonDocument(QJsonArray{line}).toJson(QJsonDocument::Compact).mid(1).chopped(1);
        log += QString::fromUtf8(wrapping.second)
                   .replace(u"NODE"_s, QString::fromUtf8(node))
                   .replace(u"TIME"_s, u"2026-11-03T09:00:03"_s)
                   .replace(u"LINE"_s, line)
                   .replace(u"HEAD"_s, line.left(15))
                   .replace(u"TAIL"_s, line.mid(15))
                   .replace(u"JSON"_s, QString::fromUtf8(json))
                   .replace(u"CELL"_s, u'"' + QString(line).replace(u'"', u"\"\""_s) + u'"') +
               u'\n';
    }
    return log;
}

std::string entriesAndFindings(const BundleContent &content)
{
    const BundleJudgement judgement = judgeContent(content);
    const LogIndex &index = *judgement.logs;
    QStringList all;
    for (std::size_t row = 0; row < index.size(); ++row) {
        const LogLine line = LogTexts(index).line(row);
        all << QStringList{index.nodes[index[row].node], logtime::textOf(line.hasOwnTime ? index[row].at : 0),
                           LogLine::nameOf(index[row].level), logSummary(line)}
                   .join(u' ');
    }
    for (const FileFinding &finding : judgement.findings)
        all << finding.message;
    all.sort();
    return all.join(u'\n').toStdString();
}

TEST(LogWrapping, AnyWrappingMarginAndEncodingGivesTheCleanResult)
{
    std::map<QString, QByteArray> files;
    for (const auto &[node, text] : WrittenLines)
        files[QString::fromUtf8(node) + u".log"_s].append(text).append('\n');
    MemoryContent plain;
    for (const auto &[name, text] : files)
        plain.add(name, text);
    const std::string clean = entriesAndFindings(plain);
    ASSERT_THAT(clean, testing::HasSubstr("app2 crashed: panic [app.(*Hub).Run]"));

    std::mt19937 random(3);
    const auto any = [&random](const auto &choices) { return choices[random() % std::size(choices)]; };
    for (const auto &wrapping : Wrappings) {
        for (int round = 0; round < 8; ++round) {
            const QString margin = any(std::array{u""_s, u"    "_s, u"\t"_s, u"> "_s, u"\u00a0\u00a0"_s});
            const QString end = any(std::array{u"\n"_s, u"\r\n"_s, u"\r"_s, u"\n\n"_s, u"\x1b[K\r\r\n"_s});
            QStringList lines = wrappedLog(wrapping).split(u'\n');
            for (QString &line : lines)
                line.prepend(margin);
            lines[1 + qsizetype(random() % 9)].prepend(QString(any(std::array{0, 300}), QChar(0)));
            const QString text = lines.join(end);
            using enum QStringConverter::Encoding;
            QStringEncoder encoder(any(std::array{Utf8, Utf8, Utf16LE, Utf16BE}), QStringConverter::Flag::WriteBom);
            MemoryContent content;
            content.add(u"export.txt"_s, QByteArray(encoder(text)));
            const std::string found = entriesAndFindings(content);
            EXPECT_EQ(found, clean) << wrapping.second << ", round " << round;
            if (found != clean)
                break;
        }
    }
}

TEST(LogBlocks, TextThatIsLeftOnTheDiskIsNeverMistakenAfterARotation)
{
    const auto lineOf = [](std::size_t i) -> QByteArray {
        return "info [2026-11-03 09:00:00 Z] Line " + QByteArray::number(qulonglong(i));
    };
    QByteArray log;
    for (std::size_t i = 0; i < 12'000; ++i)
        log += lineOf(i) + (i == 5000 ? "\x1b[K\n" : i == 5001 ? "\n\x1b[K" : "\r\n");
    QTemporaryFile file;
    ASSERT_TRUE(file.open() && file.write(log) > 0 && file.flush());
    auto reader = std::make_unique<QFile>(file.fileName());
    ASSERT_TRUE(reader->open(QFile::ReadOnly));
    LogIndexer indexer({});
    indexer.beginFile(u"log"_s, {});
    indexer.referTo(std::make_shared<const SharedLogFile>(std::move(reader)));
    indexer.take(log);
    const LogIndexPtr index = indexer.finish();
    for (const std::size_t row : {0U, 2000U, 5002U, 8000U, 11'999U})
        EXPECT_EQ(LogTexts(*index).text(row), lineOf(row));
    EXPECT_EQ(selectRows(*index, {.text = u"line 2000"_s}).size(), 1U);

    ASSERT_TRUE(file.seek(0) && file.write(log.toUpper()) > 0 && file.flush());
    EXPECT_EQ(LogTexts(*index).text(2000), "(the file has changed since it was read)");
    EXPECT_EQ(selectRows(*index, {.text = u"line 2000"_s}).size(), 0U);
}

TEST(LogWrapping, DockersPartsAreJoined)
{
    LogIndexer indexer({});
    indexer.beginFile(u"log"_s, {});
    indexer.take(R"({"log":"{\"level\":\"error\",\"msg\":\"Lo","stream":"stdout","time":"2026-11-03T09:00:00Z"}
{"log":"st\"}\n","stream":"stdout","time":"2026-11-03T09:00:00Z"})");
    const LogIndexPtr index = indexer.finish();
    ASSERT_EQ(index->size(), 1U);
    EXPECT_EQ(LogTexts(*index).line(0).message, "Lost");
}

TEST(LogWrapping, AMissingZoneComesFromTheWrappingOrTheHost)
{
    const QByteArray line = "TID: [-1] [] [2026-11-03 04:00:00,000] ERROR {a.B} - Lost\n";
    const auto timeOf = [](const QByteArrayList &files, std::optional<int> zone = {}) {
        LogIndexer indexer({});
        for (const QByteArray &text : files) {
            indexer.beginFile(u"log"_s, u"gw1"_s);
            if (zone)
                indexer.setZone(*zone);
            indexer.take(text);
        }
        const LogIndexPtr index = indexer.finish();
        return logtime::textOf(index->end()).mid(11, 5).toStdString() +
               (index->filesWithoutZone().isEmpty() ? "" : " assumed");
    };
    EXPECT_EQ(timeOf({line}), "04:00 assumed");
    EXPECT_EQ(timeOf({line}, -300), "09:00");
    EXPECT_EQ(timeOf({"2026-11-03T09:00:00.1Z " + line}), "09:00");
    EXPECT_EQ(timeOf({line, "2026-11-03T01:00:00-0500 gw1 systemd[1]: Started wso2am.service\n"}), "09:00");
}

} // namespace

} // namespace rollcall::test
