// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// What a person is shown is run here, below a folder of its own: the commands of an upgrade and their way back, and
// those that change the proxy's configuration, judged by a real nginx.
#include "guide/procedure/Script.h"
#include "guide/run/ScriptExport.h"
#include "support/CommandBench.h"

#include <QJsonDocument>

namespace rollcall {
namespace {

using namespace Qt::StringLiterals;

class CommandsTest : public testing::Test, protected CommandBench
{};

TEST_F(CommandsTest, AnUpgradeReplacesTheSoftwareAndNothingElse)
{
    packRelease();
    install();
    const QMap<QString, QByteArray> before = installation();
    const ProcedurePlan upgrade = plan();
    const ProcedureStep &prepare = *upgrade.step(u"all.prepare"_s);
    run(prepare.commands, u"app1"_s);
    EXPECT_EQ(installation(), before) << "preparing changes nothing";

    const QString output = run(upgrade.step(u"app1.replace"_s)->commands, u"app1"_s);
    EXPECT_TRUE(judgeProof(ProofKind::InstalledVersion, output, u"10.12.0"_s, {}).isGood) << output.toStdString();
    const QMap<QString, QByteArray> after = installation();
    QMap<QString, QByteArray> expected = before;
    for (const auto &gone : {u"bin/only-old"_s, u"client/only-old.js"_s, u"i18n/only-old.json"_s})
        expected.remove(gone);
    expected[u"bin/mattermost"_s] = server("10.12.0");
    expected[u"client/root.html"_s] = expected[u"i18n/en.json"_s] = expected[u"NOTICE.txt"_s] = "new";
    EXPECT_EQ(after, expected);
    EXPECT_EQ(content(u"storage/file"_s), "upload");

    // The way back, before the new version was started; a reboot has emptied the folder of downloads.
    run(u"rm -rf down/*"_s);
    run(upgrade.step(u"app1.replace"_s)->back.commands, u"app1"_s);
    EXPECT_EQ(installation(), before);

    // With the checksum known it is checked, too.
    packRelease();
    const QString sum = run(u"sha256sum < mirror/mattermost-10.12.0-linux-amd64.tar.gz"_s).left(64);
    m_request.values.insert(u"sha256"_s, sum);
    const QString checked = run(plan().step(u"all.prepare"_s)->commands, u"app2"_s);
    EXPECT_TRUE(judgeProof(ProofKind::Checksum, checked, {}, {}).isGood) << checked.toStdString();
    run(plan().step(u"all.prepare"_s)->back.commands, u"app1"_s);
    EXPECT_TRUE(tree(u"down"_s).isEmpty());
}

TEST_F(CommandsTest, WhileUsersAreCutOffNothingIsCopiedOrDeleted)
{
    packRelease();
    install();
    const ProcedurePlan upgrade = plan();
    run(upgrade.step(u"all.prepare"_s)->commands, u"app1"_s);
    for (const QString &slow : {u"cp"_s, u"tar"_s, u"chown"_s})
        program(slow, "exit 1\n");
    program(u"rm"_s, "case $* in *opt/*) exit 1 ;; esac\nexec /bin/rm \"$@\"\n");
    const QString inodes = run(u"cd 'opt/matter most' && stat -c %i bin client/root.html config client/plugins"_s);
    for (const QString &step : {u"app1.stop"_s, u"app1.replace"_s, u"app1.replace"_s, u"app1.start"_s})
        run(upgrade.step(step)->commands, u"app1"_s);
    EXPECT_EQ(content(u"opt/matter most/bin/mattermost"_s), server("10.12.0"));
    write(u"opt/matter most/config/config.json"_s, "changed since");
    for (const QString &step : {u"app1.start"_s, u"app1.replace"_s, u"app1.replace"_s, u"app1.stop"_s})
        run(upgrade.step(step)->back.commands, u"app1"_s);
    EXPECT_EQ(run(u"cd 'opt/matter most' && stat -c %i bin client/root.html config client/plugins"_s), inodes);
    EXPECT_EQ(content(u"opt/matter most/config/config.json"_s), "changed since");
}

TEST_F(CommandsTest, NothingIsMovedUnlessTheNewVersionIsReady)
{
    install();
    const QMap<QString, QByteArray> before = installation();
    const ProcedurePlan upgrade = plan();
    m_mayFail = true;
    run(upgrade.step(u"all.prepare"_s)->commands, u"app1"_s); // without a download
    run(upgrade.step(u"app1.replace"_s)->commands, u"app1"_s);
    EXPECT_EQ(installation(), before);
    m_mayFail = false;
    run(upgrade.step(u"app1.replace"_s)->back.commands, u"app1"_s);
    run(upgrade.step(u"all.prepare"_s)->back.commands, u"app1"_s);
    EXPECT_EQ(tree(u"opt/matter most"_s), before);
}

TEST_F(CommandsTest, ARollbackDeletesOnlyWhatTheRunMade)
{
    packRelease();
    install();
    const QStringList others{u"opt/matter most-trial/data/upload"_s, u"down/mattermost-upgrade/note"_s,
                             u"down/mattermost-10.12.0-linux-amd64.tar.gz"_s};
    for (const QString &name : others)
        write(name, "not ours");
    const ProcedurePlan upgrade = plan();
    run(upgrade.step(u"all.prepare"_s)->commands, u"app1"_s);
    run(upgrade.step(u"all.prepare"_s)->back.commands, u"app1"_s);
    run(upgrade.step(u"tidy"_s)->commands, u"app1"_s);
    for (const QString &name : others)
        EXPECT_EQ(content(name), "not ours");
}

TEST_F(CommandsTest, TheStopIsHeldFromTheSwitchToTheStart)
{
    packRelease();
    install();
    const ProcedurePlan upgrade = plan();
    for (const QString &step : {u"all.prepare"_s, u"app1.replace"_s})
        run(upgrade.step(step)->commands, u"app1"_s);
    EXPECT_TRUE(content(u"units/mattermost.service.d/rollcall-hold.conf"_s)
                    .contains(path(u"state/release"_s).toUtf8().prepend("sudo sh ")));
    EXPECT_TRUE(content(u"services"_s).endsWith("systemctl daemon-reload\nsystemctl stop mattermost\n"));
    run(upgrade.step(u"app1.start"_s)->commands, u"app1"_s);
    EXPECT_TRUE(tree(u"units"_s).isEmpty());
    EXPECT_EQ(tree(u"state"_s).keys(), (QStringList{u"kept"_s, u"releases/10.12.0"_s}));
}

TEST_F(CommandsTest, TheTagIsSetInEverySpellingThatComposeReads)
{
    m_file.install = {.kind = InstallSettings::Kind::Docker, .composeFiles = {path(u"opt/compose.yml"_s)}};
    program(u"docker"_s, "echo mattermost:10.12.0\n");
    for (const QByteArray start : {"MATTERMOST_IMAGE_TAG=", "export MATTERMOST_IMAGE_TAG=", " MATTERMOST_IMAGE_TAG = ",
                                   "\xEF\xBB\xBFMATTERMOST_IMAGE_TAG="}) {
        write(u"opt/.env"_s, start + "10.11.2 # pinned\r\n#MATTERMOST_IMAGE_TAG=9\n");
        for (const QString &step : {u"all.prepare"_s, u"app1.replace"_s})
            run(plan().step(step)->commands, u"app1"_s);
        EXPECT_EQ(content(u"opt/.env"_s), start + "10.12.0 # pinned\r\n#MATTERMOST_IMAGE_TAG=9\n");
    }
}

TEST_F(CommandsTest, ASecondUpgradeFindsWhatTheFirstLeft)
{
    for (const bool isDowngradedByHand : {false, true}) {
        run(u"rm -rf opt/* storage"_s);
        packRelease();
        install();
        const QMap<QString, QByteArray> before = installation();
        const ProcedurePlan upgrade = plan();
        for (int attempt = 0; attempt < 2; ++attempt) {
            if (isDowngradedByHand) {
                run(u"cd 'opt/matter most' && rm -rf NOTICE.txt i18n data"_s);
                install();
            }
            run(upgrade.step(u"all.prepare"_s)->commands, u"app1"_s);
            run(upgrade.step(u"app1.replace"_s)->commands, u"app1"_s);
            EXPECT_EQ(content(u"opt/matter most/bin/mattermost"_s), server("10.12.0"));
        }
        run(upgrade.step(u"app1.replace"_s)->back.commands, u"app1"_s);
        EXPECT_EQ(installation(), before);
    }
}

TEST_F(CommandsTest, ARollbackBringsBackNothingThatUsersDeleted)
{
    packRelease();
    install();
    run(u"cd 'opt/matter most' && rm data && mkdir data && echo x | tee data/gone config/gone.crt && chmod 700 config"_s);
    const ProcedurePlan upgrade = plan();
    for (const QString &step : {u"all.prepare"_s, u"app1.replace"_s})
        run(upgrade.step(step)->commands, u"app1"_s);
    run(u"cd 'opt/matter most' && rm -r data/gone config/gone.crt plugins/jitsi client/plugins/jitsi logs/* tls/*"_s);
    for (const QString &step : {u"app1.start"_s, u"app1.replace"_s, u"all.prepare"_s})
        run(upgrade.step(step)->back.commands, u"app1"_s);
    EXPECT_EQ(tree(u"opt/matter most"_s).keys().join(u' '),
              u"bin/mattermost bin/only-old client/only-old.js client/root.html config/config.json "
              "i18n/only-old.json my files/note"_s);
    EXPECT_EQ(content(u"opt/matter most/bin/mattermost"_s), server("10.11.2"));
    EXPECT_EQ(run(u"stat -c %a 'opt/matter most/config'"_s), u"700\n"_s);
}

TEST_F(CommandsTest, ASecondAttemptReplacesNoBackup)
{
    install();
    program(u"psql"_s, "echo 1\n");
    program(u"pg_dump"_s, "cat \"$ROOT/database\" && test ! -e \"$ROOT/fails\"\n");
    program(u"pg_restore"_s, "sed 's/$/ dbname:/'\n");
    m_request.values.insert(u"databaseOn"_s, u"app1"_s);
    const auto backUp = [this](const QString &stamp, const QByteArray &state) {
        write(u"database"_s, state + " schema\n");
        write(u"opt/matter most/config/config.json"_s, state);
        m_request.values.insert(u"stamp"_s, stamp);
        run(scriptsOf(plan().step(u"backup"_s)->commands).at(0).run);
    };
    backUp(u"1"_s, "old");
    backUp(u"2"_s, "new");
    backUp(u"2"_s, "try"); // the same step again
    m_mayFail = true;
    write(u"fails"_s, {});
    backUp(u"3"_s, "failing");
    EXPECT_EQ(run(u"cat backups/*/database.dump | sort"_s), u"new schema\nold schema\ntry schema\n"_s);
    EXPECT_EQ(run(u"for a in backups/*-[12]/config.tar; do tar -xOf $a ./config.json | head -c 3; done"_s),
              u"oldtry"_s);
    EXPECT_EQ(run(u"cd backups/mattermost-1 && sha256sum -c --quiet SHA256SUMS && echo *"_s),
              u"SHA256SUMS client-plugins.tar config.tar database.dump manifest plugins.tar\n"_s);
    EXPECT_FALSE(QFileInfo(path(u"opt/matter most/.rollcall-backup"_s)).isSymLink()) << "it is no full backup";

    m_mayFail = false;
    m_request.procedure = u"config-change"_s;
    m_request.keys = {u"TeamSettings.SiteName"_s};
    for (const char *settings : {"first", "second"}) {
        write(u"opt/matter most/config/config.json"_s, settings);
        run(plan().step(u"backup-config"_s)->commands, u"app1"_s);
    }
    EXPECT_EQ(run(u"cat opt/*-config-before/config.json opt/*-config-before.*/config.json"_s), u"secondfirst"_s);
}

TEST_F(CommandsTest, TheConfigurationReachesTheOtherServers)
{
    install();
    program(u"ssh"_s, "shift\ncd \"$HOME\" && exec sh -c \"$*\"\n");
    write(
        u"opt/matter most/config/config.json"_s,
        R"({"TeamSettings": {"SiteName": "new"}, "FeatureFlags": null, "ClusterSettings": {"OverrideHostname": "app3", "BindAddress": "10.0.0.3"}})");
    write(u"opt/other/config/config.json"_s, R"({"ClusterSettings": {"OverrideHostname": "app1"}})");
    m_request.procedure = u"config-change"_s;
    m_request.keys = {u"TeamSettings.SiteName"_s};
    m_request.values.insert(u"app1.installPath"_s, path(u"opt/other"_s));
    const ProcedurePlan change = plan();
    for (const ProcedureCommand &command : change.step(u"others.copy-config"_s)->commands) {
        if (!command.run.contains(u"10.0.0.2") && command.host != u"app2")
            run(command.run);
    }
    EXPECT_EQ(QJsonDocument::fromJson(content(u"opt/other/config/config.json"_s)).toJson(QJsonDocument::Compact),
              R"({"ClusterSettings":{"OverrideHostname":"app1"},"TeamSettings":{"SiteName":"new"}})");
    EXPECT_FALSE(QFile::exists(path(u"mattermost-peer.json"_s)));
    EXPECT_FALSE(QFile::exists(path(u"mattermost-config.json"_s))) << "it holds passwords";
}

TEST_F(CommandsTest, ARollbackUndoesOnlyTheNamedSettingsOfTheFileInUse)
{
    install();
    const QByteArray old = R"({"TeamSettings": {"SiteName": "old", "MaxUsersPerTeam": 50}})";
    write(u"etc/chat.json"_s, old);
    m_request.procedure = u"config-change"_s;
    m_request.keys = {u"teamsettings.sitename"_s, u"FeatureFlags"_s};
    m_request.strategy = u"interruption"_s;
    m_request.values.insert(u"configFile"_s, path(u"etc/chat.json"_s));
    const ProcedurePlan change = plan();
    run(change.step(u"backup-config"_s)->commands, u"app1"_s);
    const auto undone = [&](const QByteArray &now) {
        write(u"etc/chat.json"_s, now);
        run(change.step(u"others.copy-config"_s)->back.commands, u"app1"_s);
        return content(u"etc/chat.json"_s);
    };
    EXPECT_EQ(QJsonDocument::fromJson(
                  undone(R"({"TeamSettings": {"SiteName": "new", "MaxUsersPerTeam": 99}, "FeatureFlags": {"A": 1}})"))
                  .toJson(QJsonDocument::Compact),
              R"({"TeamSettings":{"MaxUsersPerTeam":99,"SiteName":"old"}})");
    EXPECT_EQ(undone(R"({"TeamSettings": {"SiteName": "new", "MaxUsersPerTeam": 50}})"), old);
    EXPECT_EQ(undone(R"({"TeamSettings": {"SiteName": "mistyped)"), old);
}

TEST_F(CommandsTest, ARollbackUndoesOnlyWhatTheRepairChanged)
{
    install();
    const QString file = u"opt/matter most/config/config.json"_s;
    write(file, R"({"TeamSettings": {"SiteName": "odd", "MaxUsersPerTeam": 50}})");
    write(u"mattermost-peer.json"_s, R"({"TeamSettings": {"SiteName": "usual", "MaxUsersPerTeam": 50}})");
    m_request.procedure = u"config-repair"_s;
    m_request.node = u"app2"_s;
    const ProcedurePlan repair = plan();
    run(repair.step(u"app2.stage-config"_s)->commands, u"app2"_s);
    write(file, R"({"TeamSettings": {"SiteName": "usual", "MaxUsersPerTeam": 99}})");
    run(repair.step(u"app2.apply-config"_s)->back.commands, u"app2"_s);
    EXPECT_EQ(QJsonDocument::fromJson(content(file)).toJson(QJsonDocument::Compact),
              R"({"TeamSettings":{"MaxUsersPerTeam":99,"SiteName":"odd"}})");
}

TEST_F(CommandsTest, ARollbackUndoesOnlyTheNamedSettingsInTheDatabase)
{
    // SQLite stands in for PostgreSQL.
    write(u"query.py"_s, R"(import sqlite3, sys
base = sqlite3.connect(sys.argv[1], isolation_level=None)
base.create_function('decode', 2, lambda text, _: bytes.fromhex(text))
base.create_function('convert_from', 2, lambda data, _: data.decode())
for statement in (sys.argv[-1] if sys.argv[-2] == '-c' else sys.stdin.read()).split(';'):
    for row in base.execute(statement):
        print(*row)
)");
    program(u"psql"_s, "exec python3 \"$ROOT/query.py\" \"$ROOT/base\" \"$@\"\n");
    write(u"rows"_s, R"(CREATE TABLE Configurations (Id, Value, CreateAt, Active UNIQUE);
INSERT INTO Configurations VALUES ('first', '{"SqlSettings": {"DataSource": "old", "Trace": false}}', 1, NULL),
  ('second', '{"SqlSettings": {"DataSource": "new", "Trace": true}}', 2, true))");
    run(u"psql -q <rows"_s);
    write(u"config-before.id"_s, "first\n");
    m_request.procedure = u"config-change"_s;
    m_request.keys = {u"SqlSettings.DataSource"_s};
    m_request.isConfigInDatabase = true;
    const ProcedurePlan change = plan();
    for (int i = 0; i < 2; ++i)
        run(change.step(u"all.stop-all"_s)->back.commands, u"database"_s);
    EXPECT_EQ(run(u"psql -c 'SELECT Value FROM Configurations WHERE Active' | tr -d ' \\n'"_s),
              uR"({"SqlSettings":{"DataSource":"old","Trace":true}})"_s);
    EXPECT_EQ(run(u"psql -c 'SELECT count(*) FROM Configurations'"_s), u"3\n"_s);
}

TEST_F(CommandsTest, OnlyTheRebootOfThisProcedureCounts)
{
    program(u"systemd-run"_s, "");
    m_request.procedure = u"maintain"_s;
    m_request.values.insert({{u"reboots"_s, u"yes"_s}, {u"bootMark"_s, u"1"_s}});
    m_mayFail = true;
    const auto check = [this] { return run(plan().step(u"app1.check-boot"_s)->commands, u"app1"_s).trimmed(); };
    run(plan().step(u"app1.reboot"_s)->commands, u"app1"_s);
    EXPECT_EQ(check(), u"No reboot seen"_s);
    run(u"sed -i 's/^[^ ]*/earlier/' .rollcall-boot"_s);
    EXPECT_EQ(check(), u"New boot"_s);
    m_request.values.insert(u"bootMark"_s, u"2"_s);
    EXPECT_EQ(check(), u"No reboot seen"_s);
}

TEST_F(CommandsTest, AnIntegratorIsDrainedOnItsTrafficPorts)
{
    m_file.product = u"wso2-mi"_s;
    m_file.nodes[0].url = QUrl(u"http://10.0.0.1:9201"_s);
    m_file.nodes[1].url = QUrl(u"http://10.0.0.1:9202"_s);
    m_file.nodes[1].portOffset = 11;
    m_request.procedure = u"restart"_s;
    const QByteArray site = "upstream plain {\nserver 10.0.0.1:8290;\nserver 10.0.0.1:8291;\n}\n"
                            "upstream secure {\nserver 10.0.0.1:8253;\nserver 10.0.0.1:8254;\n}\n";
    write(u"site.conf"_s, site);
    program(u"nginx"_s, "cat \"$ROOT/site.conf\"\n");
    for (const QString &proxyName : {QString(), u"10.0.0.1:8290"_s}) {
        m_file.nodes[0].proxyName = proxyName;
        const ProcedurePlan restart = ProcedureBook::builtIn(m_file.product).value().plan(m_file, m_request).value();
        run(restart.step(u"app1.drain"_s)->commands.front().run);
        EXPECT_EQ(content(u"site.conf"_s), QByteArray(site).replace("8290", "8290 down").replace("8253", "8253 down"));
        run(restart.step(u"app1.undrain"_s)->commands.front().run);
        EXPECT_EQ(content(u"site.conf"_s), site);
    }
}

TEST_F(CommandsTest, AVariableOfComposeIsNamedWithItsPlaceButNotItsValue)
{
    m_file.install = {.kind = InstallSettings::Kind::Docker};
    m_file.install->composeFiles = {path(u"opt/compose.yml"_s)};
    write(u"opt/compose.yml"_s,
          "# MM_SQLSETTINGS_TRACE: old\n  MM_SQLSETTINGS_TRACE: secret\n  MM_SQLSETTINGS_TRACER: 1\n");
    m_request.procedure = u"config-change"_s;
    m_request.keys = {u"SqlSettings.Trace"_s};
    EXPECT_EQ(run(plan().step(u"find-variables"_s)->commands, u"app1"_s).section(u' ', 1),
              path(u"opt/compose.yml:2:MM_SQLSETTINGS_TRACE\n"_s));
}

TEST_F(CommandsTest, AHealthyServerDoesNotVouchForTheReloadAfterItsStart)
{
    const auto asksForCommands = [this] {
        return std::ranges::any_of(plan().step(u"app1.start-again"_s)->exit, &Gate::isProvenByRun);
    };
    m_request.procedure = u"restart"_s;
    EXPECT_FALSE(asksForCommands());
    m_file.install = {.kind = InstallSettings::Kind::Docker};
    m_file.install->composeFiles = {path(u"opt/compose.yml"_s)};
    EXPECT_TRUE(asksForCommands());
}

TEST_F(CommandsTest, ANewServerIsInstalledAsTheOthersAre)
{
    install();
    run(u"mkdir -p old/mattermost && cp -a 'opt/matter most/.' old/mattermost && rm old/mattermost/data && "
        "tar -C old -czf mirror/mattermost-10.11.2-linux-amd64.tar.gz mattermost"_s);
    program(u"ssh"_s, "shift\ncd \"$HOME\" && exec sh -c \"$*\"\n");
    program(u"useradd"_s, "");
    m_request.procedure = u"add-node"_s;
    m_request.node = u"app2"_s;
    m_request.to.clear();
    m_request.values.insert(u"app2.installPath"_s, path(u"opt/new"_s));
    write(u"opt/new/data/file"_s, "from its earlier life");
    write(u"opt/new/config/config.json"_s, "earlier");
    const ProcedurePlan add = plan();
    for (const ProcedureStep &step : add.steps) {
        if (step.id == u"app2.install-node")
            break;
        for (const ProcedureCommand &command : step.commands)
            EXPECT_NE(command.host, u"app2") << "nothing is there yet: " << command.run.toStdString();
    }
    QString output;
    for (const ProcedureCommand &command : add.step(u"app2.install-node"_s)->commands) {
        if (!command.run.contains(u"gpgv ") && !command.run.contains(u"/etc/systemd/"))
            output += run(command.run);
    }
    EXPECT_TRUE(judgeProof(ProofKind::InstalledVersion, output, u"10.11.2"_s, {}).isGood) << output.toStdString();
    EXPECT_EQ(content(u"opt/new/config/config.json"_s), "ours");
    EXPECT_EQ(content(u"opt/new/config/config.json.~1~"_s), "earlier");
    run(add.step(u"app2.install-node"_s)->back.commands.front().run);
    EXPECT_EQ(content(u"opt/new/bin/mattermost"_s), "MISSING");
    EXPECT_EQ(content(u"opt/new/data/file"_s), "from its earlier life");
}

class ProxyCommandsTest : public CommandsTest
{
protected:
    void SetUp() override
    {
        write(u"nginx.conf"_s, "events {}\nhttp { include site.conf; }\n");
        write(u"hosts"_s, {});
        write(u"site.conf"_s, m_site);
    }
    QByteArray site(const QByteArray &from, const QByteArray &to) const
    {
        QByteArray text = m_site;
        EXPECT_TRUE(text.contains(from));
        return text.replace(from, to);
    }

    const QByteArray m_site = "upstream backend {\n"
                              "    server 10.0.0.1:8065;\n"
                              "    server 10.0.0.2:8065 max_fails=2; # the second\n"
                              "\tserver 10.0.0.11:8065;\n"
                              "    server 10.0.0.1:8066;\n"
                              "    keepalive 32;\n"
                              "}\n"
                              "server { listen 127.0.0.1:18999; location / { proxy_pass http://backend; } }\n";
};

TEST_F(ProxyCommandsTest, DrainMarksOneServerAsDownAndBackAgain)
{
    const ProcedurePlan upgrade = plan();
    const ProcedureStep &drain = *upgrade.step(u"app1.drain"_s);
    const QString output = run(drain.commands, u"proxy"_s);
    EXPECT_TRUE(judgeProof(ProofKind::ProxyConfig, output, {}, {}).isGood) << output.toStdString();
    EXPECT_EQ(content(u"site.conf"_s), site("10.0.0.1:8065;", "10.0.0.1:8065 down;"));
    run(drain.commands, u"proxy"_s);
    EXPECT_EQ(content(u"site.conf"_s), site("10.0.0.1:8065;", "10.0.0.1:8065 down;")) << "twice is once";
    run(upgrade.step(u"app1.undrain"_s)->commands, u"proxy"_s);
    EXPECT_EQ(content(u"site.conf"_s), m_site);
    run(upgrade.step(u"app2.drain"_s)->commands, u"proxy"_s);
    EXPECT_EQ(content(u"site.conf"_s), site("max_fails=2;", "max_fails=2 down;"));
    run(upgrade.step(u"app2.drain"_s)->back.commands, u"proxy"_s);
    EXPECT_EQ(content(u"site.conf"_s), m_site);
    EXPECT_TRUE(content(u"services"_s).startsWith("systemctl reload nginx\n"));
}

TEST_F(ProxyCommandsTest, AFileThatNginxRefusesIsPutBack)
{
    const QByteArray broken = m_site + "no_such_directive;\n";
    write(u"site.conf"_s, broken);
    m_mayFail = true;
    run(plan().step(u"app1.drain"_s)->commands, u"proxy"_s);
    EXPECT_EQ(content(u"site.conf"_s), broken);
    EXPECT_EQ(content(u"services"_s), "MISSING") << "nothing was reloaded";
}

TEST_F(ProxyCommandsTest, TheExportedScriptsUpgradeANodeAndTakeItBack)
{
    packRelease();
    install();
    const QMap<QString, QByteArray> before = installation();
    m_request.values.insert(u"sha256"_s, run(u"sha256sum < mirror/*.tar.gz"_s).left(64));
    const ProcedurePlan upgrade = plan();
    ASSERT_TRUE(exportScripts(upgrade, path(u"out"_s)));
    EXPECT_FALSE(exportScripts(upgrade, path(u"out"_s))) << "two plans are never mixed";
    EXPECT_TRUE(content(u"out/README"_s).contains("No script undoes a migration."));
    const auto runFirst = [this](const QString &pattern) { run(u"set -- out/%1.sh; sh \"$1\""_s.arg(pattern)); };
    for (const QString &step : {u"prepare"_s, u"drain"_s, u"stop"_s, u"replace"_s, u"start"_s})
        runFirst(u"*-"_s + step);
    EXPECT_EQ(content(u"opt/matter most/bin/mattermost"_s), server("10.12.0"));
    EXPECT_EQ(content(u"site.conf"_s), site("10.0.0.1:8065;", "10.0.0.1:8065 down;"));
    for (const QString &step : {u"start"_s, u"replace"_s, u"stop"_s, u"drain"_s, u"prepare"_s})
        runFirst(u"undo/*-"_s + step);
    EXPECT_EQ(tree(u"opt/matter most"_s), before);
    EXPECT_EQ(content(u"site.conf"_s), m_site);
    for (const QString &name : tree(u"out"_s).keys())
        EXPECT_TRUE(name == u"README" || content(u"out/README"_s).contains(u": %1\n"_s.arg(name).toUtf8()))
            << qPrintable(name);
}

TEST_F(ProxyCommandsTest, ANameIsMatchedAsAWhole)
{
    write(u"site.conf"_s, "    server app3.example.com:8065;\n    server app3-example.com:8065;\n");
    program(u"nginx"_s, "cat \"$ROOT/site.conf\"\n");
    const ProcedurePlan upgrade = plan();
    run(upgrade.step(u"app3.drain"_s)->commands.front().run);
    EXPECT_EQ(content(u"site.conf"_s), "    server app3.example.com:8065 down;\n    server app3-example.com:8065;\n");
}

TEST_F(ProxyCommandsTest, ASiteThatIsALinkStaysOne)
{
    run(u"mkdir available && mv site.conf available/ && ln -s available/site.conf site.conf"_s);
    run(plan().step(u"app1.drain"_s)->commands, u"proxy"_s);
    EXPECT_TRUE(QFileInfo(path(u"site.conf"_s)).isSymLink());
    EXPECT_TRUE(content(u"available/site.conf"_s).contains("10.0.0.1:8065 down;"));
}

TEST_F(ProxyCommandsTest, ANodeIsAddedAndRemoved)
{
    m_file.nodes[1].url = QUrl(u"http://10.0.0.77:8065"_s);
    m_request.procedure = u"add-node"_s;
    m_request.node = u"app2"_s;
    const ProcedurePlan add = plan();
    run(add.step(u"app2.join-proxy"_s)->commands, u"proxy"_s);
    EXPECT_EQ(content(u"site.conf"_s),
              site("upstream backend {\n", "upstream backend {\n    server 10.0.0.77:8065;\n"));
    m_request.procedure = u"remove-node"_s;
    const ProcedurePlan remove = plan();
    const QByteArray joined = content(u"site.conf"_s);
    run(remove.step(u"app2.disable"_s)->commands, u"proxy"_s);
    EXPECT_EQ(content(u"site.conf"_s),
              site("upstream backend {\n", "upstream backend {\n#    server 10.0.0.77:8065;\n"));
    run(remove.step(u"app2.disable"_s)->back.commands, u"proxy"_s);
    EXPECT_EQ(content(u"site.conf"_s), joined);
    run(add.step(u"app2.join-proxy"_s)->back.commands, u"proxy"_s);
    EXPECT_EQ(content(u"site.conf"_s), m_site);
}

} // namespace
} // namespace rollcall
