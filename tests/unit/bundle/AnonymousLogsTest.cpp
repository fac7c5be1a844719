// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "MemoryContent.h"
#include "bundle/Staging.h"
#include "bundle/archive/OpenedFiles.h"
#include "bundle/findings/Judging.h"
#include "health/model/EvidenceJson.h"
#include "logs/LogLine.h"
#include "redaction/Pseudonyms.h"

#include <QDir>
#include <QJsonDocument>
#include <QTemporaryDir>
#include <gmock/gmock.h>

namespace rollcall {
namespace {

using namespace Qt::StringLiterals;

class AnonymousLogs : public testing::Test
{
protected:
    std::unique_ptr<Staging> staged(const BundleContent &content, RedactionMode mode)
    {
        auto staging = Staging::make(folder.path(), std::make_shared<Redaction>(QByteArray(32, 'k')), mode).value();
        if (Pseudonyms *pseudonyms = staging->pseudonyms())
            pseudonyms->keep({u"app1"_s, u"app2"_s, u"app3"_s});
        for (const BundleFile &file : content.files()) {
            if (const Result<QByteArray> bytes = content.read(file.path))
                staging->add(file, bytes.value());
        }
        return staging;
    }
    std::string exported(const QString &path, const QByteArray &bytes, RedactionMode mode)
    {
        test::MemoryContent content;
        content.add(path, bytes);
        return staged(content, mode)->read(path).value().toStdString();
    }

    QTemporaryDir folder;
};

TEST_F(AnonymousLogs, HoldNothingThatUsersWroteAndNorDoTheFilesThatQuoteThem)
{
    const auto namesPeople = testing::ContainsRegex("Userson|foxtrot|555 0147|salary");
    const QByteArray log = test::bundleData(u"people.log"_s);
    const QString path = u"nodes/app1/mattermost.log"_s;
    EXPECT_THAT(exported(path, log, RedactionMode::Identities),
                testing::AllOf(testing::Not(namesPeople), testing::HasSubstr("user-1@example.invalid"),
                               testing::HasSubstr(": no space left on device")));
    EXPECT_EQ(exported(path, log, RedactionMode::Secrets), log.toStdString());

    const QByteArray quoted = QJsonDocument(QJsonObject{{u"logged"_s, QString::fromUtf8(log)}}).toJson();
    for (const QString &other :
         {u"report.json"_s, u"incidents.json"_s, u"nodes/app1/last-known.json"_s, u"guide/blog.jsonl"_s})
        EXPECT_THAT(exported(other, quoted, RedactionMode::Identities),
                    testing::AllOf(testing::Not(namesPeople), testing::HasSubstr("Upload failed")));
}

TEST_F(AnonymousLogs, APostIsNoPartOfWhatTheServerSaid)
{
    for (const char *line : {R"({"level":"error","msg":"Not imported","message":"my salary"})",
                             R"({"level":"error","message":"my salary","msg":"Not imported"})",
                             R"(error [2027-01-01 02:10:10.000 Z] Not imported caller="a.go:1" message="my salary")"}) {
        QJsonObject fields;
        EXPECT_EQ(LogLine::read(line, 0, &fields).message, "Not imported") << line;
        EXPECT_EQ(fields.value(u"message").toString(), u"my salary"_s) << line;
    }
}

TEST_F(AnonymousLogs, GiveTheSameFindings)
{
    const auto findingsOf = [](const BundleContent &content) {
        QStringList lines;
        for (const FileFinding &finding : judgeBundle(content)) {
            QStringList words{finding.name(), QString::number(int(finding.severity)),
                              finding.since.toString(Qt::ISODate)};
            for (const QStringView key : {u"known", u"feature", u"reason", u"count"})
                words << evidenceJson(*finding.evidence)[key].toVariant().toString();
            lines << words.join(u' ');
        }
        lines.sort();
        return lines.join(u'\n').toStdString();
    };
    const QFileInfoList cases = QDir(test::dataPath(u"logs"_s)).entryInfoList(QDir::Dirs | QDir::NoDotAndDotDot);
    ASSERT_GT(cases.size(), 30);
    for (const QFileInfo &each : cases) {
        const std::unique_ptr<BundleContent> content = openFiles({each.filePath()}).value();
        EXPECT_EQ(findingsOf(*staged(*content, RedactionMode::Identities)),
                  findingsOf(*staged(*content, RedactionMode::Secrets)))
            << each.filePath().toStdString();
    }
}

} // namespace
} // namespace rollcall
