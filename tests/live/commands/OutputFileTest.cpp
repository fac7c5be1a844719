// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// A command replaces only a file of the kind that it writes.
#include "Program.h"

#include "commands/OutputFile.h"
#include "platform/NamedFile.h"
#include "platform/SavedFile.h"

#include <gmock/gmock.h>

namespace rollcall::test {
namespace {

using namespace Qt::StringLiterals;

TEST(OutputFile, OnlyItsOwnKindIsReplaced)
{
    DemoProgram demo({u"--nodes"_s, u"1"_s});
    const QString cluster = demo.file();
    const QTemporaryDir folder;
    const QString recording = folder.filePath(u"night.recording"_s);
    ASSERT_TRUE(QFile::copy(dataPath(u"released/0.6.0/stored/night.recording"_s), recording));
    const auto content = [](const QString &path) { return NamedFile::read(path, 1 << 24).value(); };
    const std::tuple<QStringList, QString, int> outputs[] = {
        {{u"report"_s, recording, u"-o"_s}, u"incident.md"_s, 3},
        {{u"report"_s, recording, u"-o"_s}, u"incident.html"_s, 3},
        {{u"report"_s, recording, u"--period"_s, u"1d"_s, u"-o"_s}, u"summary.md"_s, 3},
        {{u"report"_s, recording, u"--period"_s, u"1d"_s, u"-o"_s}, u"summary.html"_s, 3},
        {{u"audit"_s, cluster, u"--host-script"_s}, u"hosts.sh"_s, 3},
        {{u"bundle"_s, cluster, u"--no-logs"_s, u"-o"_s}, u"bundle.zip"_s, 2}};
    for (const auto &[arguments, name, status] : outputs) {
        SCOPED_TRACE(name.toStdString());
        const QString path = folder.filePath(name);
        ASSERT_TRUE(saveFile(path, content(cluster)).ok());
        Program refused(arguments + QStringList{path});
        EXPECT_EQ(refused.status(), status);
        EXPECT_THAT(refused.errors.toStdString(), testing::HasSubstr("exists and is not"));
        EXPECT_EQ(content(path), content(cluster));

        ASSERT_TRUE(saveFile(path, {}).ok()); // as from mktemp
        for (int run = 0; run < 2; ++run) {
            Program program(arguments + QStringList{path});
            EXPECT_THAT(program.status(), testing::AllOf(testing::Ge(0), testing::Lt(status)))
                << program.errors.toStdString();
        }
    }

    const QString report = folder.filePath(u"summary.html"_s);
    const QByteArray before = content(report);
    Program watch({u"watch"_s, cluster, u"--page"_s, report});
    EXPECT_EQ(watch.status(), 3);
    EXPECT_THAT(watch.errors.toStdString(), testing::HasSubstr("is not a status page"));
    EXPECT_EQ(content(report), before);
}

// data/outputs has the beginnings of files as 0.6.0 wrote them.
TEST(OutputFile, WhatTheLastReleaseWroteIsOfOneKind)
{
    using enum OutputKind;
    const std::pair<QString, OutputKind> files[] = {{u"released/0.1.0/stored/bundle.zip"_s, Bundle},
                                                    {u"released/0.6.0/stored/bundle.zip"_s, Bundle},
                                                    {u"released/0.7.0/printed/trial.json"_s, TrialResult},
                                                    {u"outputs/bundle.zip.gpg"_s, EncryptedBundle},
                                                    {u"outputs/hosts.sh.txt"_s, HostScript},
                                                    {u"outputs/incident.html"_s, Report},
                                                    {u"outputs/incident.md.txt"_s, Report},
                                                    {u"outputs/summary.html"_s, Report},
                                                    {u"outputs/summary.md.txt"_s, Report},
                                                    {u"outputs/status.html"_s, StatusPage}};
    for (const auto &[name, own] : files) {
        for (const OutputKind kind : {Bundle, EncryptedBundle, HostScript, Report, StatusPage, TrialResult}) {
            const Result<void> allowed = checkOutputFile(dataPath(name), kind);
            EXPECT_EQ(!allowed && allowed.error().code == u"file.foreign", kind != own) << name.toStdString();
        }
    }
}

} // namespace
} // namespace rollcall::test
