// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Recordings of real servers, against what their clients logged. See tests/data/outages/README.md.
#include "support/Places.h"
#include "support/VirtualCommand.h"

#include <QJsonArray>
#include <QProcess>
#include <QTemporaryDir>
#include <gmock/gmock.h>

using namespace Qt::StringLiterals;

namespace rollcall::test {
namespace {

void unpackOutage(const QString &name, const QTemporaryDir &folder)
{
    QProcess xz;
    xz.setStandardOutputFile(folder.filePath(name));
    xz.start(u"xz"_s, {u"-dc"_s, dataPath(u"outages/%1.recording.xz"_s.arg(name))});
    ASSERT_TRUE(xz.waitForFinished());
}

TEST(RealServers, AChangeOrAStarvedNodeIsTheOnlyProblemThroughout)
{
    for (const auto &[name, headline, step] :
         {std::tuple(u"plugin-rejects"_s, u"Users cannot post, probably because plugin com.example.scan"_s,
                     u"Disable the plugin"_s),
          {u"cpu-throttle"_s, u"app3 answers everything slowly"_s, u"Take app3 out"_s}}) {
        const QTemporaryDir folder;
        unpackOutage(name, folder);
        VirtualCommand replay({u"replay"_s, folder.filePath(name), u"--json"_s});
        ASSERT_EQ(replay.status(), 0);
        QSet<QString> ids;
        for (const QByteArray &line : replay.lines()) {
            for (const QJsonValue problem : QJsonDocument::fromJson(line)[u"problems"].toArray()) {
                ids << problem[u"id"].toString();
                EXPECT_EQ(problem[u"headline"].toString().left(headline.size()), headline);
                EXPECT_EQ(problem[u"advice"][0][u"text"].toString().left(step.size()), step);
            }
        }
        EXPECT_EQ(ids.size(), 1) << name.toStdString();
    }
}

TEST(RealServers, EachFaultIsOneIncidentOfItsTrueLength)
{
    for (const auto &[name, kind, seconds, cause] :
         {std::tuple(u"database-dns"_s, u"outageSeconds"_s, 120, "database"),
          {u"proxy-cert"_s, u"outageSeconds"_s, 110, "certificate of the proxy had expired"},
          {u"attachments-off"_s, u"degradedSeconds"_s, 150, "because .*EnableFileAttachments"},
          {u"s3-cert"_s, u"degradedSeconds"_s, 130, "certificate of the S3"}}) {
        SCOPED_TRACE(name.toStdString());
        const QTemporaryDir folder;
        unpackOutage(name, folder);
        VirtualCommand report({u"report"_s, folder.filePath(name), u"--period"_s, u"12h"_s, u"--json"_s});
        ASSERT_EQ(report.status(), 0);
        const QJsonObject json = report.json();
        EXPECT_NEAR(json[kind].toDouble(), seconds, 15);
        ASSERT_EQ(json[u"incidents"].toArray().size(), 1);
        EXPECT_NEAR(json[u"incidents"][0][u"watchedSeconds"].toInt(), json[kind].toDouble(), 1);
        EXPECT_THAT(json[u"incidents"][0][u"title"].toString().toStdString(), testing::ContainsRegex(cause));
    }
}

} // namespace
} // namespace rollcall::test
