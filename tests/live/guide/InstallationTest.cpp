// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// The commands that read an installation, on a real process and real files.
#include "audit/HostAnswers.h"
#include "support/CommandBench.h"

#include <gmock/gmock.h>

namespace rollcall {
namespace {

class InstallationTest : public testing::Test, protected CommandBench
{
protected:
    void TearDown() override
    {
        m_server.kill();
        m_server.waitForFinished();
    }

    Installation read(const QByteArray &dataSource, const QStringList &variables = {})
    {
        TearDown();
        write(u"opt/matter most/config/config.json"_s,
              "{\n  \"DataSource\": \"" + dataSource +
                  "\",\n  \"DataSourceReplicas\": [],\n"
                  "  \"FileSettings\": {\n    \"DriverName\": \"local\",\n    \"Directory\": \"/mnt/up loads\"\n  },\n"
                  "  \"PluginSettings\": {\n    \"Directory\": \"./plugins\"\n  }\n}");
        run(u"mkdir -p 'opt/matter most/bin' && cp /bin/sleep 'opt/matter most/bin/mattermost'"_s);
        m_server.setEnvironment(variables + QStringList{u"PATH=/bin"_s});
        m_server.start(path(u"opt/matter most/bin/mattermost"_s), {u"600"_s});
        EXPECT_TRUE(m_server.waitForStarted());
        write(u"variables"_s, variables.join(u'\n').toUtf8() + '\n');
        program(u"systemctl"_s,
                "case $* in *MainPID*) echo " + QByteArray::number(m_isStopped ? 0 : m_server.processId()) +
                    ";; *EnvironmentFiles*) echo '" + path(u"variables"_s).toUtf8() + " (ignore_errors=no)';; esac");
        program(u"pg_lsclusters"_s, "echo '15 main 5432 online postgres /var/lib/postgresql/15/main /var/log/15.log'");
        program(u"runuser"_s, "echo '15.8 (Debian 15.8-1)'; echo 12");
        program(u"docker"_s, "echo 'Site.container=chat|mattermost/mattermost-team-edition:10.11.2|running||'");
        m_mayFail = true;
        QString output;
        for (const HostCommand &command : hostCommands(machineOf(m_file.settings(TargetId{0}), {}))) {
            if (command.name.startsWith(InstallationPrefix))
                output += run(command.shell);
        }
        EXPECT_THAT(output.toStdString(), testing::Not(testing::HasSubstr("ecret")));
        HostAnswers answers;
        answers.add(u"app1"_s, output);
        return answers.host(u"app1"_s)->installation;
    }

    QProcess m_server;
    bool m_isStopped = false;
};

TEST_F(InstallationTest, ATarballAndItsDatabaseAreSeen)
{
    const Installation seen =
        read("postgres://mmuser:secret@localhost:5432/talk?sslmode=disable\\u0026connect_timeout=10");
    EXPECT_EQ(seen.hasProgram, true);
    EXPECT_EQ(seen.folder, QFileInfo(path(u"opt/matter most"_s)).canonicalFilePath());
    EXPECT_EQ(seen.isPackage, false);
    EXPECT_TRUE(seen.glibc.startsWith(u"2.") && !seen.arch.isEmpty() && seen.programMiB > 0 && seen.homeFreeMiB > 0);
    EXPECT_EQ(seen.databaseName, u"talk");
    EXPECT_EQ(seen.postgres, u"15.8");
    EXPECT_EQ(seen.databaseMiB, 12);
    EXPECT_TRUE(seen.containers && seen.containers->size() == 1 && seen.containers->front().runsProduct);

    m_file.install->path = path(u"opt/elsewhere"_s);
    EXPECT_EQ(read({}).hasProgram, false);
}

TEST_F(InstallationTest, TheDatabaseIsTheOneThatTheServerUses)
{
    const QByteArray unused = "postgres://mmuser:secret@localhost/mattermost_test";
    Installation seen = read(unused, {u"MM_SQLSETTINGS_DATASOURCE=postgresql://mm:s@ecret@db.internal/chat"_s});
    EXPECT_EQ(QString(seen.databaseHost + u' ' + seen.databaseName + seen.postgres), u"db.internal chat");
    seen = read(unused, {u"MM_CONFIG=postgres://mm:secret@db:6432/chat?sslmode=disable"_s});
    EXPECT_TRUE(seen.isConfigInDatabase && seen.databasePort == 6432);
    for (const QString &other : {u"MM_SQLSETTINGS_DATASOURCE=host=db password=secret"_s, u"MM_CONFIG=/etc/chat.json"_s,
                                 u"MM_SQLSETTINGS_DATASOURCE=mm:secret@tcp(db:3306)/chat"_s,
                                 u"MM_SQLSETTINGS_DATASOURCE=postgres://mm:1/secret@db/chat"_s})
        EXPECT_EQ(read(unused, {other}).databaseName, QString()) << other.toStdString();
}

TEST_F(InstallationTest, TheDataOfAStoppedServerIsFound)
{
    m_isStopped = true;
    const QByteArray source = "postgres://mmuser:secret@localhost/talk";
    Installation seen = read(source);
    EXPECT_EQ(QString(seen.databaseName + seen.fileStore), u"talklocal");
    EXPECT_TRUE(seen.ownCluster() && !seen.lastBackup);
    seen = read(source, {u"MM_FILESETTINGS_DRIVERNAME=amazons3"_s,
                         u"MM_SQLSETTINGS_DATASOURCE=\"postgres://mm:secret@db/chat\""_s});
    EXPECT_EQ(QString(seen.databaseName + u' ' + seen.fileStore), u"chat amazons3");
    EXPECT_FALSE(seen.ownCluster());
    EXPECT_EQ(read(source, {u"MM_CONFIG=/etc/chat.json"_s}).dataFolder, QString());
    seen = read(source, {u"MM_CONFIG=postgres://mm:secret@localhost:5544/chat"_s});
    EXPECT_TRUE(seen.isConfigInDatabase && seen.databasePort == 5544 && seen.databaseName == u"chat");
}

TEST_F(InstallationTest, TheLastBackupIsKnownWhileItExists)
{
    read({});
    run(u"mkdir 'a backup' && touch 'a backup'/SHA256SUMS 'a backup'/data.tar && ln -s \"$PWD/a backup\" 'opt/matter most/.rollcall-backup'"_s);
    const std::optional<Installation::Backup> last = read({}).lastBackup;
    ASSERT_TRUE(last);
    EXPECT_TRUE(last->folder.endsWith(u"/a backup") && last->hasUploads);
    EXPECT_EQ(last->madeAt.toSecsSinceEpoch(),
              QFileInfo(path(u"a backup/SHA256SUMS"_s)).lastModified().toSecsSinceEpoch());
    run(u"rm -r 'a backup'"_s);
    EXPECT_FALSE(read({}).lastBackup);
}

} // namespace
} // namespace rollcall
