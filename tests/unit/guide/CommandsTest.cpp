// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// What a person is shown is run here, below a folder of its own: the commands of an upgrade and their way back, and
// those that change the proxy's configuration, judged by a real nginx.
#include "guide/procedure/Procedure.h"
#include "support/PrintTo.h"

#include <QDir>
#include <QDirIterator>
#include <QFile>
#include <QJsonDocument>
#include <QProcess>
#include <QTemporaryDir>
#include <gtest/gtest.h>
#include <sys/stat.h>
#include <unistd.h>

namespace rollcall {
namespace {

using namespace Qt::StringLiterals;

class CommandsTest : public testing::Test
{
protected:
    void SetUp() override
    {
        for (const char *name : {"bin", "down", "opt"})
            ASSERT_TRUE(QDir(m_root.path()).mkdir(QString::fromLatin1(name)));
        program(u"sudo"_s, "[ \"$1\" = -u ] && shift 2\nexec \"$@\"\n");
        program(u"systemctl"_s, "echo \"systemctl $*\" >>\"$ROOT/services\"\n");
        program(u"nginx"_s, "exec /usr/sbin/nginx -p \"$ROOT\" -c \"$ROOT/nginx.conf\" -g \"pid $ROOT/pid; error_log "
                            "stderr;\" \"$@\"\n");
        m_file.name = u"production"_s;
        m_file.install = InstallSettings{
            .kind = InstallSettings::Kind::Tarball, .path = path(u"opt/matter most"_s), .service = u"mattermost"_s};
        for (int i = 1; i <= 3; ++i) {
            Node node;
            node.name = u"app%1"_s.arg(i);
            node.url = QUrl(i == 3 ? u"http://app3.example.com:8065"_s : u"http://10.0.0.%1:8065"_s.arg(i));
            m_file.nodes.push_back(node);
        }
        m_request.procedure = u"upgrade"_s;
        m_request.from = u"10.11.2"_s;
        m_request.to = u"10.12.0"_s;
        m_request.values = {{u"user"_s, QString::number(::geteuid())},
                            {u"group"_s, QString::number(::getegid())},
                            {u"download"_s, path(u"down"_s)},
                            {u"site"_s, path(u"site.conf"_s)}};
    }

    QString path(const QString &name) const { return m_root.filePath(name); }
    void write(const QString &name, const QByteArray &content) const
    {
        ASSERT_TRUE(QDir().mkpath(QFileInfo(path(name)).path()));
        QFile file(path(name));
        ASSERT_TRUE(file.open(QFile::WriteOnly)) << name.toStdString();
        file.write(content);
    }
    QByteArray content(const QString &name) const
    {
        QFile file(path(name));
        return file.open(QFile::ReadOnly) ? file.readAll() : "MISSING";
    }
    void program(const QString &name, const QByteArray &script) const
    {
        write(u"bin/"_s + name, "#!/bin/sh\n" + script);
        ASSERT_EQ(::chmod(QFile::encodeName(path(u"bin/"_s + name)).constData(), 0755), 0);
    }
    /// All files below a folder with what is in them; of a link where it leads.
    QMap<QString, QByteArray> tree(const QString &name) const
    {
        QMap<QString, QByteArray> files;
        QDirIterator all(path(name), QDir::AllEntries | QDir::Hidden | QDir::System | QDir::NoDotAndDotDot,
                         QDirIterator::Subdirectories);
        while (all.hasNext()) {
            const QFileInfo info(all.next());
            const QString relative = QDir(path(name)).relativeFilePath(info.filePath());
            if (info.isSymLink())
                files.insert(relative, "-> " + QFile::encodeName(info.symLinkTarget()));
            else if (info.isFile())
                files.insert(relative, content(name + u'/' + relative));
        }
        return files;
    }

    ProcedurePlan plan() const
    {
        const Result<ProcedureBook> book = ProcedureBook::builtIn(u"mattermost"_s);
        EXPECT_TRUE(book);
        const Result<ProcedurePlan> made = book.value().plan(m_file, m_request);
        EXPECT_TRUE(made) << (made ? "" : made.error().message.toStdString());
        return made.value();
    }
    /// What it printed; the test fails where the command does.
    QString run(const QString &command) const
    {
        QProcess bash;
        QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
        environment.insert(u"PATH"_s, path(u"bin"_s) + u':' + environment.value(u"PATH"_s));
        environment.insert(u"ROOT"_s, m_root.path());
        environment.insert(u"HOME"_s, m_root.path());
        bash.setProcessEnvironment(environment);
        bash.setWorkingDirectory(m_root.path());
        bash.setProcessChannelMode(QProcess::MergedChannels);
        bash.start(u"bash"_s, {u"-c"_s, command});
        EXPECT_TRUE(bash.waitForFinished());
        const QString output = QString::fromUtf8(bash.readAll());
        if (!m_mayFail)
            EXPECT_EQ(bash.exitCode(), 0) << command.toStdString() << '\n' << output.toStdString();
        return output;
    }
    QString run(const std::vector<ProcedureCommand> &commands, const QString &host) const
    {
        QString output;
        for (const ProcedureCommand &command : commands) {
            if (command.host == host && !command.run.contains(u"wget "))
                output += run(command.run);
        }
        return output;
    }

    static QByteArray server(const QByteArray &version)
    {
        return "#!/bin/sh\necho 'Version: " + version + "'\necho 'Build Number: " + version + "'\n";
    }
    /// The archive as the vendor packs it.
    void packRelease() const
    {
        write(u"release/mattermost/bin/mattermost"_s, server("10.12.0"));
        write(u"release/mattermost/client/root.html"_s, "new");
        write(u"release/mattermost/client/plugins/.keep"_s, "");
        write(u"release/mattermost/config/config.json"_s, "default");
        write(u"release/mattermost/i18n/en.json"_s, "new");
        write(u"release/mattermost/logs/.keep"_s, "");
        write(u"release/mattermost/NOTICE.txt"_s, "new");
        run(u"chmod +x release/mattermost/bin/mattermost && tar -C release -czf "
            "down/mattermost-10.12.0-linux-amd64.tar.gz mattermost"_s);
    }
    void install() const
    {
        const QString at = u"opt/matter most/"_s;
        write(at + u"bin/mattermost"_s, server("10.11.2"));
        write(at + u"bin/only-old"_s, "old");
        write(at + u"client/root.html"_s, "old");
        write(at + u"client/only-old.js"_s, "old");
        write(at + u"client/plugins/jitsi/main.js"_s, "plugin");
        write(at + u"config/config.json"_s, "ours");
        write(at + u"i18n/only-old.json"_s, "old");
        write(at + u"logs/mattermost.log"_s, "log");
        write(at + u"plugins/jitsi/plugin.json"_s, "plugin");
        write(at + u"tls/key.pem"_s, "key");
        write(at + u"my files/note"_s, "note");
        write(u"storage/file"_s, "upload");
        run(u"chmod +x 'opt/matter most/bin/mattermost' && ln -s \"$ROOT/storage\" 'opt/matter most/data'"_s);
    }

    QTemporaryDir m_root;
    ClusterFile m_file;
    ProcedureRequest m_request;
    bool m_mayFail = false; ///< a person goes on with the next command all the same
};

TEST_F(CommandsTest, AnUpgradeReplacesTheSoftwareAndNothingElse)
{
    packRelease();
    install();
    const QMap<QString, QByteArray> before = tree(u"opt/matter most"_s);
    const ProcedurePlan upgrade = plan();
    const ProcedureStep &prepare = *upgrade.step(u"all.prepare"_s);
    run(prepare.commands, u"app1"_s);
    EXPECT_EQ(tree(u"opt/matter most"_s), before) << "preparing changes nothing";

    const QString output = run(upgrade.step(u"app1.replace"_s)->commands, u"app1"_s);
    EXPECT_TRUE(judgeProof(ProofKind::InstalledVersion, output, u"10.12.0"_s, {}).isGood) << output.toStdString();
    const QMap<QString, QByteArray> after = tree(u"opt/matter most"_s);
    QMap<QString, QByteArray> expected = before;
    for (const auto &gone : {u"bin/only-old"_s, u"client/only-old.js"_s, u"i18n/only-old.json"_s})
        expected.remove(gone);
    expected[u"bin/mattermost"_s] = server("10.12.0");
    expected[u"client/root.html"_s] = expected[u"i18n/en.json"_s] = expected[u"NOTICE.txt"_s] = "new";
    expected[u"client/plugins/.keep"_s] = expected[u"logs/.keep"_s] = "";
    EXPECT_EQ(after, expected);
    EXPECT_EQ(content(u"storage/file"_s), "upload");

    // The way back, before the new version was started; a reboot has emptied the folder of downloads.
    run(u"rm -rf down/*"_s);
    run(upgrade.step(u"app1.replace"_s)->back.commands, u"app1"_s);
    QMap<QString, QByteArray> back = tree(u"opt/matter most"_s);
    back.remove(u"client/plugins/.keep"_s); // these folders stay as they are
    back.remove(u"logs/.keep"_s);
    EXPECT_EQ(back, before);

    // With the checksum known it is checked, too.
    packRelease();
    const QString sum = run(u"sha256sum < down/mattermost-10.12.0-linux-amd64.tar.gz"_s).left(64);
    m_request.values.insert(u"sha256"_s, sum);
    const QString checked = run(plan().step(u"all.prepare"_s)->commands, u"app2"_s);
    EXPECT_TRUE(judgeProof(ProofKind::Checksum, checked, {}, {}).isGood) << checked.toStdString();
    run(plan().step(u"all.prepare"_s)->back.commands, u"app1"_s);
    EXPECT_TRUE(tree(u"down"_s).isEmpty());
}

TEST_F(CommandsTest, TheWayBackAfterTheStartBringsBackTheConfiguration)
{
    packRelease();
    install();
    const ProcedurePlan upgrade = plan();
    run(upgrade.step(u"backup"_s)->commands, u"app1"_s);
    run(upgrade.step(u"all.prepare"_s)->commands, u"app1"_s);
    run(upgrade.step(u"app1.stop"_s)->commands, u"app1"_s);
    run(upgrade.step(u"app1.replace"_s)->commands, u"app1"_s);
    run(upgrade.step(u"app1.start"_s)->commands, u"app1"_s);
    write(u"opt/matter most/config/config.json"_s, "changed by the new version");
    run(u"rm -rf down/*"_s);
    for (const QString &step : {u"app1.start"_s, u"app1.replace"_s, u"app1.stop"_s})
        run(upgrade.step(step)->back.commands, u"app1"_s);
    EXPECT_EQ(content(u"opt/matter most/config/config.json"_s), "ours");
    EXPECT_EQ(content(u"opt/matter most/bin/mattermost"_s), server("10.11.2"));
    EXPECT_EQ(content(u"services"_s), "systemctl stop mattermost\nsystemctl start --no-block mattermost\n"
                                      "systemctl stop mattermost\nsystemctl start --no-block mattermost\n");
}

TEST_F(CommandsTest, NothingIsDeletedBeforeThereIsAWholeCopy)
{
    packRelease();
    install();
    const QMap<QString, QByteArray> before = tree(u"opt/matter most"_s);
    const ProcedurePlan upgrade = plan();
    const ProcedureStep &replace = *upgrade.step(u"app1.replace"_s);
    run(upgrade.step(u"all.prepare"_s)->commands, u"app1"_s);
    // What an earlier attempt left behind when the disk was full.
    write(u"opt/matter most-back-10.11.2/client/root.html"_s, "ol");
    program(u"cp"_s, "for to; do :; done\ncase \"$to\" in\n*back*) mkdir -p \"$to\"; echo ol >\"$to/NOTICE.txt\"; "
                     "echo 'No space left on device' >&2; exit 1;;\nesac\nexec /bin/cp \"$@\"\n");
    m_mayFail = true;
    run(replace.commands, u"app1"_s);
    EXPECT_EQ(tree(u"opt/matter most"_s), before);
    m_mayFail = false;
    run(replace.back.commands, u"app1"_s);
    EXPECT_EQ(tree(u"opt/matter most"_s), before);

    // Without the new version, neither.
    run(u"rm bin/cp && mkdir away && mv down/* away/"_s);
    m_mayFail = true;
    run(replace.commands, u"app1"_s);
    EXPECT_EQ(tree(u"opt/matter most"_s), before);
    m_mayFail = false;

    run(u"mv away/* down/"_s);
    run(replace.commands, u"app1"_s);
    EXPECT_EQ(content(u"opt/matter most/bin/mattermost"_s), server("10.12.0"));
    run(replace.commands, u"app1"_s); // again, as somebody does who is not sure
    run(replace.back.commands, u"app1"_s);
    QMap<QString, QByteArray> back = tree(u"opt/matter most"_s);
    back.remove(u"client/plugins/.keep"_s);
    back.remove(u"logs/.keep"_s);
    EXPECT_EQ(back, before);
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

TEST_F(CommandsTest, ANewServerIsInstalledAsTheOthersAre)
{
    install();
    run(u"mkdir -p old/mattermost && cp -a 'opt/matter most/.' old/mattermost && rm old/mattermost/data && "
        "tar -C old -czf down/mattermost-10.11.2-linux-amd64.tar.gz mattermost"_s);
    program(u"ssh"_s, "shift\ncd \"$HOME\" && exec sh -c \"$*\"\n");
    program(u"useradd"_s, "");
    m_request.procedure = u"add-node"_s;
    m_request.node = u"app2"_s;
    m_request.to.clear();
    m_request.values.insert(u"app2.installPath"_s, path(u"opt/new"_s));
    const ProcedurePlan add = plan();
    for (const ProcedureStep &step : add.steps) {
        if (step.id == u"app2.install-node")
            break;
        for (const ProcedureCommand &command : step.commands)
            EXPECT_NE(command.host, u"app2") << "nothing is there yet: " << command.run.toStdString();
    }
    QString output;
    for (const ProcedureCommand &command : add.step(u"app2.install-node"_s)->commands) {
        if (!command.run.contains(u"wget ") && !command.run.contains(u"/etc/systemd/"))
            output += run(command.run);
    }
    EXPECT_TRUE(judgeProof(ProofKind::InstalledVersion, output, u"10.11.2"_s, {}).isGood) << output.toStdString();
    EXPECT_EQ(content(u"opt/new/config/config.json"_s), "ours");
}

class ProxyCommandsTest : public CommandsTest
{
protected:
    void SetUp() override
    {
        CommandsTest::SetUp();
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

TEST_F(ProxyCommandsTest, ANameIsMatchedAsAWhole)
{
    write(u"site.conf"_s, "    server app3.example.com:8065;\n    server app3-example.com:8065;\n");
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
