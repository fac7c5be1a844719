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
              "{\n  \"DataSource\": \"" + dataSource + "\",\n  \"DataSourceReplicas\": []\n}");
        run(u"mkdir -p 'opt/matter most/bin' && cp /bin/sleep 'opt/matter most/bin/mattermost'"_s);
        m_server.setEnvironment(variables + QStringList{u"PATH=/bin"_s});
        m_server.start(path(u"opt/matter most/bin/mattermost"_s), {u"600"_s});
        EXPECT_TRUE(m_server.waitForStarted());
        program(u"systemctl"_s, "echo " + QByteArray::number(m_server.processId()));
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

} // namespace
} // namespace rollcall
