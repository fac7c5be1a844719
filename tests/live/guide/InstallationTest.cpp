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

    Installation read(const QByteArray &dataSource, const QStringList &variables = {}, const QStringList &options = {})
    {
        TearDown();
        write(u"opt/matter most/config/config.json"_s,
              R"({"SqlSettings": {"DataSource": ")" + dataSource + R"("}, "FileSettings": {"Directory": "./data/"}})");
        program(u"mattermost"_s, "read -r line");
        run(u"mkdir -p state 'opt/matter most/bin' && mv bin/mattermost 'opt/matter most/bin'"_s);
        m_server.setEnvironment(variables + QStringList{u"PATH=/bin"_s});
        m_server.setWorkingDirectory(path(u"state"_s));
        m_server.start(path(u"opt/matter most/bin/mattermost"_s), options);
        EXPECT_TRUE(m_server.waitForStarted());
        program(u"systemctl"_s, "echo " + QByteArray::number(m_server.processId()));
        program(u"pg_lsclusters"_s, "echo '15 main 5432 online postgres /var/lib/postgresql/15/main /var/log/15.log'");
        program(u"runuser"_s, R"(case $* in *configurations*) cat "$ROOT/stored";; *) echo '15.8 (Debian),12';; esac)");
        program(u"docker"_s, "echo 'Site.container=chat|mattermost/mattermost-team-edition:10.11.2|running||'");
        return look();
    }

    Installation look()
    {
        m_mayFail = true;
        const auto before = tree(u"."_s);
        QString output;
        for (const HostCommand &command : hostCommands(machineOf(m_file.settings(TargetId{0}), {}))) {
            if (command.name.startsWith(InstallationPrefix))
                output += run(QString(command.shell).replace("/var/backups"_L1, "\"$ROOT\"/backups"_L1));
        }
        EXPECT_EQ(tree(u"."_s), before);
        EXPECT_THAT(output.toStdString(), testing::Not(testing::HasSubstr("ecret")));
        HostAnswers answers;
        answers.add(u"app1"_s, output);
        return answers.host(u"app1"_s)->installation;
    }

    QString real(const QString &name) const { return QDir(m_root.path()).canonicalPath() + u'/' + name; }

    QProcess m_server;
};

TEST_F(InstallationTest, ATarballAndItsDatabaseAreSeen)
{
    const Installation seen =
        read("postgres://mmuser:secret@localhost:5432/talk?sslmode=disable\\u0026connect_timeout=10");
    EXPECT_EQ(seen.hasProgram, true);
    EXPECT_EQ(seen.folder, QFileInfo(path(u"opt/matter most"_s)).canonicalFilePath());
    EXPECT_EQ(seen.isPackage, false);
    EXPECT_TRUE(seen.glibc.startsWith(u"2.") && !seen.arch.isEmpty() && seen.programMiB > 0 && seen.dumpRoomMiB > 0);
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
    for (const char *source : {"postgres:///chat?host=/run/postgresql", "postgres://mm:secret@/chat?host=%2Frun",
                               "host=localhost password='a secret' dbname=chat"}) {
        seen = read(source);
        EXPECT_TRUE(seen.databaseName == u"chat" && seen.ownCluster() && seen.postgres == u"15.8") << source;
    }
    for (const QString &other : {u"MM_SQLSETTINGS_DATASOURCE=postgres://mm:1/secret?@db/chat"_s,
                                 u"MM_SQLSETTINGS_DATASOURCE=host=db password=secret"_s, u"MM_CONFIG=/etc/chat.json"_s,
                                 u"MM_SQLSETTINGS_DATASOURCE=mm:secret@tcp(db:3306)/chat"_s,
                                 u"MM_SQLSETTINGS_DATASOURCE=postgres://mm:1/secret@db/chat"_s})
        EXPECT_EQ(read(unused, {other}).databaseName, QString()) << other.toStdString();
}

TEST_F(InstallationTest, FoldersBeginWhereTheServerWorksAndLinksAreResolved)
{
    run(u"mkdir state big && ln -s ../big state/data"_s);
    Installation seen = read({});
    EXPECT_EQ(seen.dataFolder, real(u"big"_s));
    EXPECT_EQ(seen.webPluginFolder, real(u"state/client/plugins"_s));
    EXPECT_EQ(seen.configFile, real(u"opt/matter most/config/config.json"_s));
    seen = read({}, {u"MM_FILESETTINGS_DRIVERNAME=amazons3"_s, u"MM_PluginSettings_Directory=/srv/a b"_s,
                     u"MM_FILESETTINGS_DIRECTORY=/a\nSite.dataFolder=/b"_s});
    EXPECT_EQ(QString(seen.fileStore + seen.pluginFolder + seen.dataFolder), u"amazons3/srv/a b");
}

TEST_F(InstallationTest, WhatIsUsedAndWhatIsNotTheProgramsIsNamed)
{
    const QString home = real(u"opt/matter most"_s);
    run(u"mkdir -p state big 'opt/matter most'/{bin/old,logs} && ln -s ../big state/data && cd opt/m* && "
        "touch cert.pem bin/old/file logs/log .rollcall-backup && ln -s ../../big plugins"_s);
    Installation seen = read(
        {}, {u"MM_SERVICESETTINGS_TLSCERTFILE=%1/cert.pem"_s.arg(home), u"MM_SERVICESETTINGS_TLSKEYFILE=secret.pem"_s});
    EXPECT_THAT(seen.used, testing::IsSupersetOf(std::vector<Installation::Place>{
                               {u"dataFolder"_s, real(u"state/data"_s), real(u"big"_s)},
                               {u"file"_s, home + u"/cert.pem"_s, home + u"/cert.pem"_s}}));
    EXPECT_EQ(seen.strangers, QStringList{home + u"/bin/old"_s});

    program(u"dpkg-query"_s,
            R"([ "$1" = -L ] && cd "$ROOT"/opt/m* && ls -d "$PWD"/bin "$PWD"/bin/mattermost "$PWD"/logs)");
    seen = look();
    EXPECT_EQ(seen.strangers.join(u' ').remove(home), u"/cert.pem /plugins /bin/old"_s);

    program(u"systemctl"_s, R"sh(cd "$ROOT"/opt/m* && echo "EnvironmentFiles=$PWD/cert.pem (ignore_errors=yes)
        ExecStart={ path=$PWD/bin/old/file ; argv[]=/bin/sh $PWD/bin/mattermost $PWD/bin ; }")sh");
    EXPECT_EQ(look().used,
              (std::vector<Installation::Place>{{u"file"_s, home + u"/bin/old/file"_s, home + u"/bin/old/file"_s},
                                                {u"file"_s, home + u"/cert.pem"_s, home + u"/cert.pem"_s}}))
        << "what the unit names";
}

TEST_F(InstallationTest, TheConfigurationIsTheOneInUse)
{
    write(u"etc/chat.json"_s, R"({"filesettings": {"directory": "/srv/named"}})");
    const QString file = real(u"etc/chat.json"_s);
    EXPECT_EQ(read({}, {u"MM_CONFIG="_s + file}).dataFolder, u"/srv/named");
    for (const QStringList &options : {QStringList{u"-c"_s, file}, QStringList{u"--config=../etc/chat.json"_s}})
        EXPECT_EQ(read({}, {u"MM_CONFIG=config.json"_s}, options).configFile, file);
    write(u"etc/chat.json"_s, R"({"FileSettings": {"Directory": "/secret"},})");
    EXPECT_EQ(read({}, {u"MM_CONFIG="_s + file}).dataFolder, QString());

    write(u"stored"_s, ",{}\nt,\"{\"\"FileSettings\"\":\n{\"\"Directory\"\": \"\"/srv/stored\"\"}}\"\n");
    const Installation seen = read({}, {}, {u"--config"_s, u"postgres://mm:secret@localhost/chat"_s});
    EXPECT_TRUE(seen.isConfigInDatabase);
    EXPECT_EQ(QString(seen.configFile + seen.dataFolder), u"/srv/stored");
}

TEST_F(InstallationTest, AStoppedContainersPathsAreThoseOfTheHost)
{
    m_file.install = InstallSettings{.service = u"chat"_s, .composeFiles = {u"/c.yml"_s}};
    write(u"volumes/config/config.json"_s, R"({"FileSettings": {"Directory": "data/link"}})");
    run(u"mkdir volumes/data && ln -s /big/up volumes/data/link && ln -s volumes linked"_s);
    write(u"containers"_s,
          uR"([{"State": {"Pid": 0}, "Args": ["mattermost"], "Config": {"Image": "mm:10", "WorkingDir": "/mattermost",
        "Env": ["MM_SQLSETTINGS_DATASOURCE=postgres://mm:secret@db/chat"], "Labels": {"com.docker.compose.service": "chat"}},
        "Mounts": [{"Destination": "/mattermost/config", "Source": "%1/config"},
        {"Destination": "/mattermost/data", "Source": "%1/data"}, {"Destination": "/big", "Source": "%1/big"}]}])"_s
              .arg(path(u"linked"_s))
              .toUtf8());
    program(u"docker"_s, R"(case $* in inspect*) cat "$ROOT/containers";; *'ps -aq') echo 4f2a;;
        *--version) echo 'postgres (PostgreSQL) 13.21';; *config) echo 'name: team'; echo 'password: secret';;
        *json) echo '{"services": {"db": {"volumes": [{"type": "bind", "source": "/db", "target": "/pg"}]}}}';; esac)");
    const Installation seen = look();
    EXPECT_EQ(seen.configFile, real(u"volumes/config/config.json"_s));
    EXPECT_EQ(seen.dataFolder, real(u"volumes/big/up"_s));
    EXPECT_EQ(seen.pluginFolder, QString()) << "it is on no mount";
    EXPECT_EQ(QString(seen.databaseHost + u' ' + seen.postgres + u' ' + seen.composeProject), u"db 13.21 team");
    EXPECT_TRUE((seen.plannedMounts == std::vector<Installation::Mount>{{u"db"_s, u"/pg"_s, u"/db"_s}}));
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
