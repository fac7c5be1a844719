// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/plan/TrialInputs.h"
#include "base/ShellQuoting.h"

#include <QProcess>
#include <QTemporaryDir>
#include <gmock/gmock.h>

namespace rollcall::test {
namespace {

using namespace Qt::StringLiterals;

constexpr const char *OneHost = R"("nodes": [{"name": "app", "url": "http://10.0.0.1:8065", "ssh": "me@app:2222"}])";
constexpr const char *ComposeInstall = R"("install": {"kind": "docker", "composeFiles": ["/opt/it's chat/c.yml"]}, )";

Preparation toBeTried(const QByteArray &keys, const QMap<QString, QString> &values = {})
{
    Preparation made;
    made.canBeTried = true;
    made.file =
        std::make_shared<ClusterFile>(ClusterFile::parse(R"({"schema": 1, "name": "chat", )" + keys + '}', {}).value());
    made.stage = {.procedure = u"upgrade-with-downtime"_s, .from = u"11.7.1"_s, .to = u"11.7.9"_s, .values = values};
    return made;
}

TEST(TrialInputs, DumpWhatThePlansBackupDumps)
{
    const QByteArray apart = R"("ssh": {"database": "db"}, "database": {"name": "chat"}, )";
    for (const Preparation &prepared :
         {toBeTried(OneHost), toBeTried(apart + OneHost), toBeTried(OneHost, {{u"databaseOn"_s, u"app"_s}}),
          toBeTried(QByteArray(ComposeInstall) + OneHost), toBeTried(ComposeInstall + apart + OneHost),
          toBeTried(QByteArray(ComposeInstall) + OneHost, {{u"dbService"_s, u"db"_s}, {u"dbName"_s, u"a b"_s}})}) {
        const TrialInput dump = trialInputs(prepared).back();
        const ProcedurePlan plan =
            ProcedureBook::builtIn(u"mattermost"_s).value().plan(*prepared.file, prepared.stage).value();
        QStringList hosts;
        for (const ProcedureStep &step : plan.steps) {
            for (const ProcedureCommand &command : step.commands) {
                if (!command.run.contains(u"pg_dump "))
                    continue;
                hosts << command.host;
                for (const QString &name : {u"database"_s, u"db_service"_s}) {
                    const QString value = QRegularExpression(name + u"='(.*)'").match(command.run).captured(1);
                    EXPECT_TRUE(value.isEmpty() || dump.remote.shell.contains(u' ' + shellWord(value)));
                }
                EXPECT_EQ(command.run.contains(u"docker"), dump.remote.shell.contains(u"docker"));
            }
        }
        EXPECT_EQ(hosts, QStringList{dump.host}) << qPrintable(dump.remote.shell);
    }
}

TEST(TrialInputs, PastedCommandsKeepNamesAsText)
{
    const std::vector<PlanOutline::Line> lines = trialCommandLines(
        toBeTried(QByteArray(ComposeInstall) + R"("jumpHost": "gate", )" + OneHost, {{u"dbName"_s, u"$(id) 'x"_s}}));
    ASSERT_EQ(lines.size(), 1U);
    const QTemporaryDir folder;
    QProcess shell;
    shell.setWorkingDirectory(folder.path());
    shell.start(u"sh"_s, {u"-c"_s, uR"sh(
        ssh() { echo "$1 $2 $3 $4 $5 $6"; eval "$7"; }
        sudo() { case $2 in inspect) echo team:11.7.1 ;; *) printf '<%s>' "$@"; echo ;; esac; }
        rollcall() { echo "$*"; stat -c %a "$2" "$3"; cat "$2" "$3"; }
        )sh"_s + lines.front().sql});
    ASSERT_TRUE(shell.waitForFinished());
    EXPECT_EQ(shell.readAll().toStdString(), R"(trial trial.dump trial-image.tar -o trial.json
600
600
-n -J gate -p 2222 me@app
<docker><compose><-f></opt/it's chat/c.yml><exec><-T><postgres><sh><-c><pg_dump -U "$POSTGRES_USER" -Fc "$0"><$(id) 'x>
-n -J gate -p 2222 me@app
<docker><save><team:11.7.9>
)");
}

TEST(TrialInputs, WithoutALoginTheCommandIsForTheHost)
{
    Preparation prepared = toBeTried(OneHost, {{u"edition"_s, u"team-"_s}});
    const std::vector<PlanOutline::Line> lines = trialCommandLines(prepared);
    ASSERT_EQ(lines.size(), 2U);
    EXPECT_THAT(lines[0].text.toStdString(), testing::HasSubstr("on the database's host"));
    EXPECT_EQ(lines[0].sql, u"(umask 077 && (cd / && sudo -u postgres pg_dump -Fc mattermost) > trial.dump)"_s);
    EXPECT_THAT(lines[1].sql.toStdString(),
                testing::MatchesRegex("curl -fLO https://releases.mattermost.com/11.7.9/mattermost-team-11.7.9-linux-"
                                      "a..64.tar.gz &&\nrollcall trial trial.dump mattermost-team-.* -o trial.json"));
    prepared.canBeTried = false;
    EXPECT_TRUE(trialCommandLines(prepared).empty());
}

} // namespace
} // namespace rollcall::test
