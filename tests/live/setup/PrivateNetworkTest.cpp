// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "live/setup/SetupFixture.h"
#include "setup/ClusterSaver.h"
#include "support/SshServer.h"
#include "support/TestCertificates.h"
#include "ui/setup/ConnectionTestDialog.h"

#include <QComboBox>
#include <QTcpSocket>

namespace rollcall {

using namespace Qt::StringLiterals;

using testing::HasSubstr;

namespace {

// Plays Mattermost. The login asks for a second factor unless its body is long enough to hold one.
constexpr const char *SiteBehindNginx = R"(daemon off; master_process off; pid nginx.pid; events {}
http {
  log_format seen '$server_addr $ssl_server_name $uri $http_authorization';
  access_log access.log seen;
  server {
    listen 443 ssl; listen 8065;
    ssl_certificate site.pem; ssl_certificate_key site.key;
    add_header X-Version-Id 10.11.2.1.abc.true;
    location = /api/v4/system/ping { return 200 '{"status":"OK"}'; }
    location = /api/v4/cluster/status {
      return 200 '[{"ipaddress":"10.77.0.2","hostname":"app1"},{"ipaddress":"10.77.0.3","hostname":"app2"}]';
    }
    location = /api/v4/users/login {
      if ($content_length != 57) { return 401 '{"id":"mfa.validate_token.authenticate.app_error"}'; }
      add_header Token session-1; return 200 '{}';
    }
    location / { return 200 '{}'; }
  }
})";

/// nginx at 10.77.0.x, to which this thread has no route. Only 10.78.0.1 leads there, by sshd and two proxies.
class PrivateNetwork : public SetupFixture
{
protected:
    void SetUp() override
    {
        SetupFixture::SetUp();
        if (IsSkipped() || HasFailure())
            return;
        shell(u"ip address add 10.77.0.1/24 dev lo"_s);
        const test::TestIdentity site = authority.issue({.commonName = u"chat.test"_s, .names = {u"DNS:chat.test"_s}});
        ssh.write(u"site.pem"_s, site.certificate);
        ssh.write(u"site.key"_s, site.key);
        ssh.write(u"ca.pem"_s, authority.certificate());
        ssh.write(u"nginx.conf"_s, SiteBehindNginx);
        ssh.write(u"proxy.conf"_s, "Port 3128\nListen 0.0.0.0\nTimeout 60\nMaxClients 50\n");
        serve(servers[0], u"nginx -p . -e error.log -c nginx.conf"_s, 443);
        serve(servers[1], u"tinyproxy -d -c proxy.conf"_s, 3128);
        serve(servers[2], u"microsocks -i 0.0.0.0"_s, 1080);
        ssh.stop();
        ssh.write(u"sshd.conf"_s, ssh.read(u"sshd.conf"_s).replace("127.0.0.1", "0.0.0.0"));
        ssh.start();
        ssh.write(u"ssh.conf"_s, ssh.read(u"ssh.conf"_s).replace("127.0.0.1", "10.78.0.1"));
        means.sshProgram = ssh.wrapper("echo run >> " + ssh.path(u"runs"_s).toUtf8());
        means.sshConfiguration = ssh.path(u"ssh.conf"_s);
        desk.emplace();
        shell(u"ip link add near type veth peer name far netns %1; ip address add 10.78.0.2/24 dev near; ip link set "
              u"near up; "
              "nsenter -t %1 -n sh -ec 'ip address add 10.78.0.1/24 dev far; ip link set far up'"_s.arg(
                  servers[0].processId()));
    }
    void TearDown() override
    {
        SetupFixture::TearDown();
        for (QProcess &server : servers) {
            server.kill();
            server.waitForFinished();
        }
    }
    void launch(QProcess &process, const QString &line)
    {
        process.setWorkingDirectory(ssh.path({}));
        process.start(u"sh"_s, {u"-ec"_s, u"PATH=$PATH:/usr/sbin; %1"_s.arg(line)});
    }
    QByteArray shell(const QString &line)
    {
        QProcess process;
        launch(process, line);
        EXPECT_TRUE(process.waitForFinished() && process.exitCode() == 0) << process.readAllStandardError().data();
        return process.readAllStandardOutput();
    }
    void serve(QProcess &process, const QString &line, quint16 port)
    {
        launch(process, u"exec " + line);
        test::waitFor([&] {
            QTcpSocket socket;
            socket.connectToHost(QHostAddress(QHostAddress::LocalHost), port);
            return socket.waitForConnected() || process.state() == QProcess::NotRunning;
        });
        ASSERT_NE(process.state(), QProcess::NotRunning) << process.readAllStandardError().data();
    }
    void route(const QString &via)
    {
        ASSERT_TRUE(usable<QComboBox>("via")) << text();
        usable<QComboBox>("via")->setCurrentText(via);
        press("useRoute");
    }
    bool isLogged(const char *line)
    {
        return test::waitFor([&] { return ssh.read(u"access.log"_s).contains(line) || HasFailure(); });
    }
    ConnectionTestDialog *testNode(const QString &pin)
    {
        ClusterFile file;
        file.jumpHost = u"bastion"_s;
        file.tls.pin = pin;
        Node &node = file.nodes.emplace_back();
        node.name = u"app1"_s;
        node.url = QUrl(u"https://chat.test"_s);
        node.connectTo = u"10.77.0.2:443"_s;
        setKeychainCredential(file, u"entry"_s, {});
        vault.keepInMemory(u"entry"_s, Secret("token-1"));
        auto *made = new ConnectionTestDialog(theme, means, file, TargetId{0});
        dialog = made;
        made->show();
        return made;
    }

    test::TestAuthority authority;
    test::SshServer ssh;
    std::array<QProcess, 3> servers;
    std::optional<test::Namespace> desk;
};

TEST_F(PrivateNetwork, ThroughAnUnknownJumpHostToNodesWithAPrivateCa)
{
    ssh.write(u"known"_s, {});
    open(u"upstream chat { server 10.77.0.2:443; server 10.77.0.3:443; }"_s);
    EXPECT_THAT(text(), HasSubstr("No route to 10.77.0.2"));
    EXPECT_TRUE(ssh.read(u"runs"_s).isEmpty());
    EXPECT_FALSE(usable<QPushButton>("next"));
    picture("route");
    press("useRoute");
    EXPECT_THAT(text(), HasSubstr(shell(u"ssh-keygen -lf host.pub"_s).split(' ').at(1).toStdString()));
    EXPECT_TRUE(ssh.read(u"known"_s).isEmpty());
    picture("host-key");
    press("remedy");
    EXPECT_TRUE(usable<QPushButton>("caFile")) << text();
    picture("certificate");
    found().setCaFile(ssh.path(u"ca.pem"_s));
    settle();
    EXPECT_THAT(text(), HasSubstr("for another name"));
    press("remedy");
    EXPECT_THAT(text(), HasSubstr("Mattermost with 2 nodes"));
    press("next");
    found().choose(1, false);
    type("token", "token-1");
    press("testCredential");
    EXPECT_TRUE(isLogged("10.77.0.2 chat.test /api/v4/config Bearer token-1"));
    EXPECT_FALSE(ssh.read(u"access.log"_s).contains("10.77.0.3 chat.test /api/v4/cluster"));
    found().choose(1, true);
    press("next");
    const ClusterFile file = save();
    ASSERT_EQ(file.nodes.size(), 2U);

    Watch watch(file, clock, *http, {}, {.isOneRound = true, .retries = false, .sshProgram = means.sshProgram});
    watch.start();
    EXPECT_TRUE(isLogged("10.77.0.3 chat.test /api/v4/config/client"));
}

TEST_F(PrivateNetwork, AChangedHostKeyCannotBeAccepted)
{
    ssh.write(u"known"_s, "bastion " + ssh.read(u"person.pub"_s));
    open(u"10.77.0.2"_s);
    press("useRoute");
    EXPECT_THAT(text(), HasSubstr("The host key of bastion has changed"));
    EXPECT_FALSE(usable<QPushButton>("remedy"));
}

TEST_F(PrivateNetwork, ThroughEitherProxyWithOnePinForBothNodes)
{
    for (const QString &proxy : {u"http://10.78.0.1:3128"_s, u"socks5h://10.78.0.1:1080"_s}) {
        open(u"10.77.0.2, 10.77.0.3"_s);
        route(proxy);
        EXPECT_THAT(text(), HasSubstr("does not trust the certificate")); // although port 8065 would answer
        press("remedy");
        EXPECT_THAT(text(), HasSubstr("The key matches the pin"));
        EXPECT_FALSE(found().at(1).report.hasFailed());
        EXPECT_EQ(found().file().httpProxy, proxy);
    }
}

TEST_F(PrivateNetwork, ALoginWithASecondFactorListsTheNodesBehindABalancerAndEnds)
{
    open(u"10.78.0.1:8065"_s);
    EXPECT_THAT(text(), HasSubstr("looks like a proxy"));
    press("next");
    press("once");
    type("user", "anna");
    type("password", "hunter2");
    press("testCredential");
    picture("login");
    type("code", "123 456");
    press("testCredential");
    ASSERT_EQ(found().count(), 3) << text();
    EXPECT_TRUE(isLogged("/api/v4/users/logout Bearer session-1"));
    route(u"bastion"_s);
    press("remedy");
    press("next");
    const ClusterFile file = save();
    EXPECT_EQ(file.publicUrl, QUrl(u"http://10.78.0.1:8065"_s));
    EXPECT_EQ(file.nodes.size(), 2U);
    EXPECT_FALSE(file.login || file.token);
}

TEST_F(PrivateNetwork, TheTestOfOneNodeAsksBeforeItPinsAndBeforeItSendsASecret)
{
    QString pin;
    QObject::connect(testNode({}), &ConnectionTestDialog::pinAccepted, [&pin](const QString &key) { pin = key; });
    ASSERT_TRUE(comes("does not trust")) << text();
    press("remedy");
    EXPECT_TRUE(pin.startsWith(u"sha256//"));
    ASSERT_TRUE(comes("Not sent yet")) << text();
    EXPECT_FALSE(ssh.read(u"access.log"_s).contains("token-1"));
    press("remedy");
    EXPECT_TRUE(comes("May read")) << text();
}

TEST_F(PrivateNetwork, AChangedPinIsAHardStop)
{
    const QString old = u"sha256//" + QString(43, u'A') + u'=';
    testNode(old);
    ASSERT_TRUE(comes("key has changed")) << text();
    EXPECT_THAT(text(), HasSubstr(old.toStdString() + "\nNew key:\nsha256//"));
    EXPECT_FALSE(usable<QPushButton>("remedy"));
    EXPECT_FALSE(ssh.read(u"access.log"_s).contains("/api/"));
    picture("pin-changed");
}

} // namespace

} // namespace rollcall
