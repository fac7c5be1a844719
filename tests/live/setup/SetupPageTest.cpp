// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "live/setup/SetupPageFixture.h"
#include "setup/AccessHelp.h"
#include "support/FakeClock.h"
#include "support/HostileServer.h"
#include "support/Places.h"
#include "trust/HostAgreement.h"
#include "ui/models/guide/GuideDraft.h"
#include "ui/setup/page/SetupProgress.h"
#include "ui/shell/Shell.h"
#include "ui/widgets/CodeBlock.h"
#include "watch/LogTails.h"

#include <QCheckBox>
#include <QClipboard>
#include <QTest>
#include <pwd.h>
#include <unistd.h>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

/// A real PostgreSQL on its usual port, with the tables that Rollcall reads.
class PostgresServer
{
public:
    PostgresServer()
    {
        EXPECT_EQ(::chown(qPrintable(m_folder.path()), ::getpwnam("postgres")->pw_uid, -1), 0);
        run(u"initdb --no-sync --auth-local=trust --auth-host=scram-sha-256 && pg_ctl -w -l log -o \"-k $PWD -h 127.0.0.1\" start && createdb mattermost"_s);
        sql(u"CREATE TABLE db_lock (id text, expireat bigint); CREATE TABLE db_migrations (version bigint, name text);"
            "CREATE TABLE clusterdiscovery (id text, type text, clustername text, hostname text, gossipport int, port int, createat bigint, lastpingat bigint);"_s);
    }
    ~PostgresServer() { run(u"pg_ctl -m immediate stop"_s); }
    Q_DISABLE_COPY_MOVE(PostgresServer)

    void sql(const QString &statements) { run(u"psql -v ON_ERROR_STOP=1 mattermost"_s, statements); }
    QString socketFolder() const { return m_folder.path(); }
    /// Without a terminal, the password is read from the input.
    void paste(const QString &command, const QString &password)
    {
        run(uR"(sudo() { shift 2; setsid -w "$@"; }; )"_s + command, password + password);
    }

private:
    void run(const QString &command, const QString &input = {})
    {
        QProcess shell;
        shell.setWorkingDirectory(m_folder.path());
        shell.start(
            u"setpriv"_s,
            {u"--reuid=postgres"_s, u"--reset-env"_s, u"sh"_s, u"-c"_s,
             u"export PGDATA=data PGHOST=$PWD PATH=$(ls -d /usr/lib/postgresql/*/bin | tail -1):$PATH; "_s + command});
        shell.write(input.toUtf8());
        shell.closeWriteChannel();
        EXPECT_TRUE(shell.waitForFinished(120'000) && shell.exitCode() == 0)
            << shell.readAllStandardError().toStdString();
    }

    QTemporaryDir m_folder{u"/tmp/postgres-XXXXXX"_s}; ///< where that user can get to
};

TEST_F(SetupPageTest, FromAnAddressToATestedAlertInAtMost25Actions)
{
    PostgresServer postgres;
    test::HostileServer chat;
    chat.serveAll(test::HostileServer::answer(200, "ok"));

    window.files().discoverCluster(u"127.0.0.2"_s);
    actions += 2; // the address, and Enter
    dialog = setup = window.findChild<SetupDialog *>();
    settle();
    for (int step = 0; step < 3; ++step)
        click(*setup, u"next"_s);
    ASSERT_EQ(window.currentPage()->id(), u"setup"_s);
    path = clusters.path(window.currentCluster());
    window.activateWindow();
    ASSERT_TRUE(isDone(u"metrics"_s));

    enter();
    takePicture(u"token"_s);
    EXPECT_TRUE(says(row(u"token"_s), u"127.0.0.4"_s));
    write(contentOf(served.token->name));
    enter();
    ASSERT_TRUE(isDone(u"token"_s));

    ASSERT_TRUE(says(row(u"proxy"_s), u"Found "_s + served.publicUrl.toString()));
    takePicture(u"page"_s);
    enter();
    ASSERT_TRUE(isDone(u"proxy"_s));

    enter();
    write("127.0.0.1");
    click(row(u"database"_s), u"copyCommand"_s);
    postgres.paste(QGuiApplication::clipboard()->text(), u"own-choice\n"_s);
    postgres.paste(QGuiApplication::clipboard()->text(), u"ignored-the-second-time\n"_s);
    write(row(u"database"_s), u"password"_s, "own-choice");
    takePicture(u"database"_s);
    enter();
    ASSERT_TRUE(isDone(u"database"_s));

    enter();
    write("root");
    enter();
    ASSERT_TRUE(says(row(u"hosts"_s), u"127.0.0.2, 127.0.0.3, 127.0.0.4: the host key is not known yet"_s));
    EXPECT_FALSE(saved().nodes.front().ssh);
    takePicture(u"hosts"_s);
    click(row(u"hosts"_s), u"remedy"_s);
    ASSERT_TRUE(isDone(u"hosts"_s));

    enter();
    write(chat.url("/hooks/own-hook").toEncoded());
    enter();
    ASSERT_TRUE(says(row(u"alerts"_s), u"Chat to 127.0.0.1, warnings too"_s));
    EXPECT_FALSE(chat.requests().empty());
    takePicture(u"alerts"_s);
    RecordProperty("actions", actions);
    EXPECT_LE(actions, 25);

    for (const QString &id : {u"recorder"_s, u"canary"_s})
        click(row(id), u"other"_s);
    EXPECT_TRUE(test::waitFor([this] { return count() == u"Setup: 9 of 9"; })) << qPrintable(count());
    EXPECT_EQ(prompts.questions, QStringList());
    EXPECT_EQ(saved().nodes.back().ssh, u"root@127.0.0.4"_s);
    EXPECT_TRUE(awaitedHostAgreements(saved(), agreements).empty());
    for (const QByteArray &secret : {"own-choice"_ba, "own-hook"_ba, contentOf(served.token->name)})
        EXPECT_FALSE(contentOf(path).contains(secret));
}

TEST_F(SetupPageTest, ALinkOpensItsRow)
{
    openFile();
    window.shell().go({.page = u"setup"_s, .cluster = window.currentCluster(), .search = u"metrics"_s});
    EXPECT_TRUE(test::waitFor([this] { return row(u"metrics"_s).form() != nullptr; }));
}

TEST_F(SetupPageTest, AFreeServerGetsItsCanaryAndAccessLogFromItsPublicAddress)
{
    DemoCluster small({.product = u"mattermost-free"_s});
    ASSERT_TRUE(small.start().ok());
    const ClusterFile site = ClusterFile::parse(small.clusterFile(), {}).value();
    window.files().discoverCluster(site.publicUrl.toString());
    dialog = setup = window.findChild<SetupDialog *>();
    settle();
    for (int step = 0; step < 3; ++step)
        click(*setup, u"next"_s);
    path = clusters.path(window.currentCluster());
    window.activateWindow();
    ASSERT_TRUE(test::waitFor([this] { return row(u"metrics"_s).isHidden(); }));
    EXPECT_EQ(saved().nodes.at(0).url, saved().publicUrl);

    const auto *gaps = window.findChild<QLabel *>(u"gaps"_s);
    ASSERT_TRUE(test::waitFor([gaps] { return gaps->text().contains(u"no token"); }));
    click(row(u"token"_s), u"other"_s);
    const auto *header = window.findChild<QPushButton *>(u"headerMore"_s);
    EXPECT_FALSE(header->accessibleDescription().contains(u"no token"));
    EXPECT_FALSE(header->accessibleDescription().contains(u"metrics"));

    enter();
    EXPECT_TRUE(says(row(u"canary"_s), u"use a System Admin's token"_s));
    write(contentOf(site.token->name));
    write(row(u"canary"_s), u"team"_s, "sales");
    enter();
    EXPECT_TRUE(says(row(u"canary"_s), u"in no team of that name"_s));
    EXPECT_FALSE(saved().canary);
    takePicture(u"canary"_s);
    write(row(u"canary"_s), u"team"_s, "https://chat.example.com/lab/channels/probe");
    enter();
    ASSERT_TRUE(isDone(u"canary"_s));

    click(row(u"hosts"_s));
    takePicture(u"access-log"_s);
    row(u"hosts"_s).findChild<QCheckBox *>()->click();
    write(row(u"hosts"_s), u"accessLog"_s, folder.path().toUtf8());
    enter();
    EXPECT_TRUE(says(row(u"hosts"_s), u"a log that you may read"_s));
    write(site.extras->accessLog.file.toUtf8());
    enter();
    EXPECT_TRUE(says(row(u"hosts"_s), u"The access log is being read"_s));
    EXPECT_FALSE(saved().nodes.front().ssh) << "a log on this computer needs no login";
    takePicture(u"access-log-read"_s);

    click(row(u"hosts"_s));
    write("root");
    row(u"hosts"_s).findChild<QCheckBox *>()->click();
    write(row(u"hosts"_s), u"proxyLogin"_s, "root@127.0.0.2");
    enter();
    ASSERT_TRUE(says(row(u"hosts"_s), u"the host key is not known yet"_s));
    click(row(u"hosts"_s), u"remedy"_s);
    ASSERT_TRUE(test::waitFor([this] { return !row(u"hosts"_s).form(); }));
    EXPECT_EQ(saved().extras->accessLog.path, site.extras->accessLog.file);
    EXPECT_TRUE(awaitedHostAgreements(saved(), agreements).empty());

    GuideDraft draft;
    draft.setState(window.currentCluster(), clusters.state(window.currentCluster()));
    EXPECT_EQ(draft.request().procedure, u"upgrade-with-downtime"_s);
}

TEST_F(SetupPageTest, AContainerGetsContainerCommands)
{
    openFile();
    click(window, u"headerMore"_s);
    click(row(u"hosts"_s));
    write("root");
    write(row(u"hosts"_s), u"container"_s, "chat");
    write(row(u"hosts"_s), u"composeFiles"_s, "/srv/my chat/compose.yml");
    enter();
    ASSERT_TRUE(says(row(u"hosts"_s), u"the host key is not known yet"_s));
    click(row(u"hosts"_s), u"remedy"_s);
    ASSERT_TRUE(isDone(u"hosts"_s));
    const QString commands = AccessHelp::of(u"mattermost"_s, true, saved().settings(TargetId{0}).install).commands;
    EXPECT_TRUE(commands.contains(u"'/srv/my chat/compose.yml' exec -T chat mmctl --local roles system-admin rollcall"))
        << qPrintable(commands);
}

TEST_F(SetupPageTest, OnTheVendorsComposeSiteAnSshLoginIsEnough)
{
    PostgresServer postgres;
    postgres.sql(u"CREATE DATABASE chat"_s);
    QProcess server;
    server.start(u"env"_s, {u"MM_SQLSETTINGS_DATASOURCE=postgres://mmuser:x@postgres:5432/chat"_s, u"cat"_s});
    ASSERT_TRUE(server.waitForStarted());
    const auto stop = qScopeGuard([&server, programs = qgetenv("PATH")] {
        qputenv("PATH", programs);
        server.closeWriteChannel();
        server.waitForFinished();
    });
    qputenv("PATH", QByteArray(sshd.path({}).toUtf8() + ':' + qgetenv("PATH"))); // the watch's ssh
    ASSERT_TRUE(QDir().mkpath(sshd.path(u"bin/stock"_s)));
    ASSERT_TRUE(QFile::link(test::sourcePath("tests/live/hosts/stock-docker"), sshd.path(u"bin/docker"_s)));
    ASSERT_TRUE(QFile::link(u"/bin/true"_s, sshd.path(u"bin/ps"_s))); // this computer may run a real server
    const QDir versions(u"/usr/lib/postgresql"_s);
    sshd.write(u"bin/stock/env"_s, u"PGHOST=%1 PATH=%2/bin:/usr/bin"_s
                                       .arg(postgres.socketFolder(), versions.entryInfoList().last().filePath())
                                       .toUtf8());
    sshd.write(u"bin/stock/postgres"_s, "running 7b01\n");
    sshd.write(u"bin/stock/pid"_s, QByteArray::number(server.processId()));
    sshd.write(u"bin/stock/calls"_s, {});
    sshd.write(u"sshd.conf"_s,
               sshd.read(u"sshd.conf"_s) + "SetEnv PATH=" + sshd.path(u"bin"_s).toUtf8() + ":/usr/bin\n");
    sshd.stop();
    sshd.start();
    sshd.write(u"known"_s, "127.0.0.2 " + sshd.read(u"host.pub"_s));

    ASSERT_TRUE(saveFile(path, R"({"schema": 1, "name": "chat", "timeout": "60s",
        "nodes": [{"name": "chat", "url": "http://127.0.0.2:8065"}]})"));
    window.files().openCluster(path);
    click(window, u"headerMore"_s);
    click(row(u"hosts"_s));
    write("root");
    enter();
    ASSERT_TRUE(says(row(u"hosts"_s), u"The server runs in Docker"_s));
    takePicture(u"compose"_s);
    EXPECT_FALSE(sshd.read(u"bin/stock/calls"_s).contains("compose -f")) << "not shown yet";
    enter();
    ASSERT_TRUE(says(row(u"hosts"_s), u"has found more"_s)) << "the database";
    EXPECT_FALSE(saved().install);
    enter();
    ASSERT_TRUE(isDone(u"hosts"_s));

    const ClusterFile file = saved();
    EXPECT_EQ(file.install, (InstallSettings{.kind = InstallSettings::Kind::Docker,
                                             .path = u"/mattermost"_s,
                                             .service = u"mattermost"_s,
                                             .composeFiles = {u"/opt/chat/docker-compose.yml"_s,
                                                              u"/opt/chat/docker-compose.nginx.yml"_s}}));
    EXPECT_EQ(file.database, (DatabaseSettings{.name = u"chat"_s,
                                               .servers = {{.name = u"db1"_s, .host = {}, .service = u"postgres"_s}}}));
    EXPECT_EQ(file.proxy.values.value(u"containerName"_s), u"nginx_mattermost"_s);
    EXPECT_TRUE(awaitedHostAgreements(file, agreements).empty());
    EXPECT_TRUE(isDone(u"database"_s));

    const JumpRoute route(means, {});
    const ConnectionTest database(means, file, file.databaseId(0), route, false);
    ASSERT_TRUE(test::waitFor([&database] { return database.isFinished(); }));
    EXPECT_EQ(database.report().lines.front().text, u"Reached the container of postgres"_s);
    click(row(u"database"_s));
    EXPECT_THAT(row(u"database"_s).findChild<CodeBlock *>()->code().toStdString(),
                testing::HasSubstr("docker-compose.nginx.yml exec postgres sh -c"));
    takePicture(u"compose-database"_s);
}

TEST_F(SetupPageTest, WhatFailsItsTestIsNotSavedUnlessTheUserInsists)
{
    openFile();
    const QByteArray original = contentOf(path);
    click(window, u"headerMore"_s);
    click(row(u"token"_s));
    write("mistyped");
    enter();
    EXPECT_TRUE(says(row(u"token"_s), u"rejects the credentials"_s));

    click(row(u"recorder"_s));
    write("nobody@monitor");
    enter();
    EXPECT_TRUE(says(row(u"recorder"_s), u"none of your keys is accepted"_s));
    takePicture(u"recorder"_s);

    sshd.write(u"known"_s, "127.0.0.2 " + sshd.read(u"host.pub"_s) + "127.0.0.3 " + sshd.read(u"person.pub"_s));
    click(row(u"hosts"_s));
    write("-oProxyCommand=false");
    enter();
    EXPECT_TRUE(says(row(u"hosts"_s), u"Enter only"_s));
    write("root");
    enter();
    EXPECT_TRUE(says(row(u"hosts"_s), u"app2: the host key has changed"_s));
    EXPECT_EQ(window.findChild<QPushButton *>(u"remedy"_s), nullptr);
    EXPECT_EQ(contentOf(path), original);

    click(row(u"hosts"_s), u"saveAnyway"_s);
    EXPECT_TRUE(test::waitFor([this] { return row(u"hosts"_s).row().status == SetupRow::Status::Trouble; }));
    EXPECT_TRUE(contentOf(path).startsWith(original.left(60))) << "the layout is kept";
}

TEST_F(SetupPageTest, AFileThatChangedUnderAnOpenRowGetsNoSecret)
{
    openFile();
    click(window, u"headerMore"_s);
    click(row(u"token"_s));
    const QByteArray changed = contentOf(path).replace("127.0.0.3", "127.0.0.4");
    ASSERT_TRUE(saveFile(path, changed));
    write(contentOf(served.token->name));
    enter();
    EXPECT_TRUE(says(row(u"token"_s), u"has changed meanwhile"_s));
    EXPECT_EQ(contentOf(path), changed);
}

TEST_F(SetupPageTest, AColleaguesFileAsksForItsSecretsByPurpose)
{
    openFile(
        R"("token": {"keychain": "chat-1"}, "database": {"login": {"user": "rollcall", "password": {"keychain": "chat-2"}},
        "servers": [{"name": "main", "host": "127.0.0.1"}]},)");
    const QByteArray original = contentOf(path);
    ASSERT_TRUE(says(window, u"The Mattermost token"_s));
    ASSERT_TRUE(says(window, u"The database password"_s));
    takePicture(u"secrets"_s);
    write(contentOf(served.token->name));
    enter();
    EXPECT_TRUE(isDone(u"token"_s));
    EXPECT_FALSE(textOf(window).contains(u"The Mattermost token"));

    click(row(u"database"_s));
    write(row(u"database"_s), u"password"_s, "own-choice");
    enter();
    ASSERT_TRUE(says(row(u"database"_s), u"Port 5432 refuses"_s));
    click(row(u"database"_s), u"saveAnyway"_s);
    EXPECT_TRUE(test::waitFor([this] { return !row(u"database"_s).form(); }));
    EXPECT_TRUE(vault.isInMemory(u"chat-2"_s));
    EXPECT_EQ(contentOf(path), original);
}

TEST_F(SetupPageTest, WithoutAKeychainItOffersPrivateFiles)
{
    openFile(R"("token": {"keychain": "chat-1"},)");
    const QByteArray original = contentOf(path);
    ASSERT_TRUE(says(window, u"The Mattermost token"_s));
    write(contentOf(served.token->name));
    enter();
    ASSERT_TRUE(says(window, u"Secrets in memory"_s));
    ASSERT_TRUE(isDone(u"token"_s));
    EXPECT_FALSE(vault.isInFile(u"chat-1"_s)) << "not unless the user says so";
    takePicture(u"private-files"_s);
    click(window, u"store"_s);
    EXPECT_TRUE(vault.isInFile(u"chat-1"_s));
    EXPECT_TRUE(test::waitFor([this] { return !textOf(window).contains(u"Secrets in memory"); }));
    EXPECT_EQ(contentOf(path), original);
}

TEST_F(SetupPageTest, LogsComeByTheApiWhenSshFails)
{
    vault.keepInMemory(u"chat"_s, Secret(contentOf(served.token->name)));
    ASSERT_TRUE(saveFile(path, R"({"schema": 1, "name": "chat", "timeout": "60s", "token": {"keychain": "chat"},
        "rules": {"investigate": false}, "nodes": [{"name": "app1", "url": "http://127.0.0.2:8065", "ssh": true}]})"));
    agreements.agreeForThisRun(hostAgreementsFor(saved()));
    ASSERT_TRUE(clusters.agreeToOwnChange(path, {}));
    LogTails &logs = *clusters.logs(clusters.open(path).value());
    QString reasons;
    QObject listener;
    QObject::connect(&logs, &LogTails::changed, &listener, [&] { reasons += logs.sshFaults().value(u"app1"_s); });
    logs.readAll();
    EXPECT_TRUE(
        test::waitFor([&] { return !reasons.isEmpty() && logs.results().at(u"app1"_s) == LogFact::Status::Read; }));
    EXPECT_TRUE(reasons.contains(u"Connection refused")) << qPrintable(reasons);
}

TEST_F(SetupPageTest, ALoginIsTestedAgainAfterFiveMinutes)
{
    test::FakeClock turned;
    Watches watched{turned, *http, {&vault}, {}, &agreements};
    WatchedClusters opened{watched};
    ASSERT_TRUE(saveFile(path, R"({"schema": 1, "name": "chat", "rules": {"investigate": false, "logInterval": "off"},
        "nodes": [{"name": "app1", "url": "http://127.0.0.2:8065", "ssh": "root@127.0.0.2"}]})"));
    agreements.agreeForThisRun(hostAgreementsFor(saved()));
    const ClusterKey key = opened.open(path).value();
    SetupProgress progress(opened, settings, &means);
    const auto visit = [&] {
        progress.renew(key);
        progress.testLogins(key);
        const std::vector<SetupRow> rows = progress.rows(key);
        return std::ranges::find(rows, SetupRow::Kind::Hosts, &SetupRow::kind)->status;
    };
    sshd.write(u"known"_s, "127.0.0.2 " + sshd.read(u"host.pub"_s));
    ASSERT_TRUE(test::waitFor([&] { return visit() == SetupRow::Status::Done; }));
    sshd.write(u"known"_s, "127.0.0.2 " + sshd.read(u"person.pub"_s));
    turned.advance(std::chrono::minutes(4));
    EXPECT_EQ(visit(), SetupRow::Status::Done);
    turned.advance(std::chrono::minutes(2));
    EXPECT_TRUE(test::waitFor([&] { return visit() == SetupRow::Status::Trouble; }));
}

TEST_F(SetupPageTest, ClosingTheClusterEndsATest)
{
    for (const QString &id : {u"token"_s, u"database"_s, u"hosts"_s, u"recorder"_s}) {
        openFile();
        const QByteArray original = contentOf(path);
        click(window, u"headerMore"_s);
        click(row(id));
        write(id == u"database" ? "postgres://a:b@127.0.0.1" : "root");
        enter();
        EXPECT_TRUE(textOf(row(id)).contains(u"Testing…"));
        clusters.close(window.currentCluster());
        EXPECT_EQ(row(id).form(), nullptr);
        test::settle();
        EXPECT_EQ(contentOf(path), original);
    }
}

} // namespace

} // namespace rollcall
