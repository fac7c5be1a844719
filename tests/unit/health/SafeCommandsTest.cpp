// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Runs the suggested commands on files that contain secrets.
#include "health/wording/SafeCommands.h"
#include "Bench.h"
#include "support/FindingSamples.h"

#include <QDir>
#include <QProcess>
#include <QTemporaryDir>
#include <gmock/gmock.h>

namespace rollcall {
namespace {

using namespace Qt::StringLiterals;
using testing::HasSubstr;
using testing::Not;

class SafeCommands : public testing::Test
{
protected:
    SafeCommands() { file.install = InstallSettings{{}, folder.path(), u"mm"_s}; }

    void write(const QString &path, const QByteArray &content) const
    {
        QDir(folder.path()).mkpath(path.section(u'/', 0, 0));
        QFile out(folder.filePath(path));
        ASSERT_TRUE(out.open(QFile::WriteOnly));
        out.write(content);
    }
    std::string run(const QString &command) const
    {
        QProcess bash;
        bash.setWorkingDirectory(folder.path());
        bash.setProcessChannelMode(QProcess::MergedChannels);
        const QString tools = uR"(sudo() { "$@"; }; journalctl() { cat logs/*; }; docker() { cat logs/* >&2; }; )"_s;
        bash.start(u"/bin/bash"_s, {u"-c"_s, tools + command});
        EXPECT_TRUE(bash.waitForFinished(-1));
        return bash.readAll().toStdString();
    }
    QTemporaryDir folder;
    ClusterFile file = test::sampleFile();
};

TEST_F(SafeCommands, NoneShowsTheDataSourceThatALogQuotes)
{
    write(u"logs/mattermost.log"_s,
          R"({"level":"error","msg":"plugin migration","error":"parse \"postgres://mm:Zq/Zq\": invalid port \":Zq\""}
{"level":"error","msg":"plugin migration","error":"missing \"=\" after \"Zq\" in connection info string\""}
{"level":"error","msg":"plugin migration","dataSource":"postgres://mm:Zq@db/chat","error":"refused"}
)");
    EXPECT_THAT(run(withLogFilter(u"journalctl -u mm"_s)), testing::AllOf(HasSubstr("refused"), Not(HasSubstr("Zq"))));
    int saving = 0;
    for (const auto kind : {InstallSettings{}.kind, std::optional(InstallSettings::Kind::Docker)}) {
        file.install = InstallSettings{kind, folder.path(), u"mm"_s};
        for (const auto &[product, finding] : test::findingSamples()) {
            for (const Step &step : Wording().advice(file, finding)) {
                const bool readsLog = step.command.contains("mattermost.log"_L1) ||
                                      step.command.contains("journalctl -u"_L1) ||
                                      step.command.contains("docker logs"_L1);
                if (product != "mattermost"_L1 || !readsLog)
                    continue;
                EXPECT_EQ(run(step.command), "") << step.command.toStdString();
                saving += run(u"cat *.log; rm *.log"_s).contains("refused") ? 1 : 0;
            }
        }
    }
    EXPECT_GE(saving, 6);
}

} // namespace
} // namespace rollcall
