// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Where the program sends secrets, in a network of its own in which 203.0.113.5 stands for a public address.
#include "live/commands/Fixture.h"
#include "live/commands/Program.h"
#include "live/gossip/Namespace.h"
#include "net/WebSocket.h"
#include "platform/SavedFile.h"
#include "platform/SystemClock.h"
#include "trust/SentSecrets.h"

#include <gmock/gmock.h>

namespace rollcall::test {
namespace {

using namespace Qt::StringLiterals;

/// Keeps all that it receives, and gives each connection one answer.
class Listener
{
public:
    explicit Listener(const QString &address, const QByteArray &answer = "HTTP/1.0 200 OK\r\n\r\n")
    {
        EXPECT_TRUE(m_server.listen(QHostAddress(address)));
        QObject::connect(&m_server, &QTcpServer::newConnection, &m_server, [this, answer] {
            QTcpSocket *socket = m_server.nextPendingConnection();
            QObject::connect(socket, &QTcpSocket::readyRead, socket, [this, socket, answer] {
                heard += socket->readAll();
                socket->write(answer);
                socket->disconnectFromHost();
            });
        });
    }
    int port() const { return m_server.serverPort(); }
    QString url() const { return u"http://%1:%2"_s.arg(m_server.serverAddress().toString()).arg(port()); }
    QByteArray heard;

private:
    QTcpServer m_server;
};

class SecretRoutes : public testing::Test
{
protected:
    void SetUp() override
    {
        ASSERT_EQ(m_network.fault().toStdString(), "");
        if (!m_network.refusal().isEmpty())
            GTEST_SKIP() << qPrintable(m_network.refusal());
        ASSERT_EQ(QProcess::execute(u"sh"_s, {u"-ec"_s, u"PATH=$PATH:/usr/sbin; ip address add 203.0.113.5 dev lo; "
                                                        "ip address add 100.64.0.5 dev lo"_s}),
                  0);
        ASSERT_TRUE(saveFile(m_folder.filePath(u"hosts"_s), "203.0.113.5 public.test\n100.64.0.5 vpn.test\n"));
    }
    static std::unique_ptr<Fixture> nodeAt(const QString &address)
    {
        return std::make_unique<Fixture>(
            address,
            QMap<QByteArray, QString>{{"/api/v4/system/ping?get_server_status=true", u"ping-server-status-healthy"_s},
                                      {"/api/v4/system/ping", u"ping-healthy"_s},
                                      {"/api/v4/config/client", u"config-client-anonymous"_s},
                                      {"/api/v4/license/client", u"license-client-anonymous"_s}});
    }
    void write(const QString &url, const QString &more = uR"("token": {"env": "TOKEN"})"_s)
    {
        const QString text = uR"({"schema": 1, "name": "chat", "interval": "5s", "retryAfter": "1s", "metrics": false,
            "gossip": false, "nodes": [{"name": "app1", "url": "%1"}], %2})"_s.arg(url, more);
        ASSERT_TRUE(saveFile(m_file, withPatience(text.toUtf8())));
    }
    std::unique_ptr<Program> start(const QStringList &arguments, const QStringList &variables = {})
    {
        auto program = std::make_unique<Program>();
        program->launcher = u"bwrap --die-with-parent --dev-bind / / --ro-bind"_s.split(u' ')
                            << m_folder.filePath(u"hosts"_s) << u"/etc/hosts"_s;
        program->start(arguments + QStringList{m_file},
                       QStringList{u"TOKEN=the-token"_s, u"http_proxy="_s, u"no_proxy="_s,
                                   u"XDG_CONFIG_HOME="_s + m_folder.path(), u"XDG_DATA_HOME="_s + m_folder.path()} +
                           variables);
        return program;
    }
    std::unique_ptr<Program> run(const QString &line, const QStringList &variables = {})
    {
        std::unique_ptr<Program> program = start(line.split(u' '), variables);
        EXPECT_GE(program->status(), 0) << program->errors.toStdString();
        return program;
    }
    static void expectNotChecked(Program &check, const char *reason)
    {
        EXPECT_EQ(check.status(), 3) << check.out.toStdString() << check.errors.toStdString();
        EXPECT_THAT(check.out.toStdString(), testing::HasSubstr(reason));
        EXPECT_THAT(check.out.toStdString(), testing::Not(testing::HasSubstr("unreachable")));
    }

    Namespace m_network;
    QTemporaryDir m_folder;
    QString m_file = m_folder.filePath(u"chat.json"_s);
};

TEST_F(SecretRoutes, PlainHttpCarriesNoSecretToAPublicAddress)
{
    const auto node = nodeAt(u"203.0.113.5"_s);
    for (const QString &host : {u"203.0.113.5"_s, u"public.test"_s}) {
        for (const QString &more :
             {uR"("token": {"env": "TOKEN"})"_s, uR"("login": {"user": "anna", "password": {"env": "TOKEN"}},
                 "canary": {"team": "ops", "channel": "canary"})"_s}) {
            write(node->url().replace(u"203.0.113.5"_s, host), more);
            expectNotChecked(*run(u"check --json --trust"_s), "use https://");
        }
    }
    EXPECT_TRUE(node->asked.contains("/api/v4/system/ping")) << "it is checked all the same";
    EXPECT_FALSE(node->asked.contains("the-token"));
    EXPECT_FALSE(node->asked.contains("POST"));
    write(node->url());
    EXPECT_TRUE(run(u"trust"_s)->out.contains("a public address"));
}

TEST_F(SecretRoutes, ANameInAVpnGetsTheToken)
{
    const auto node = nodeAt(u"100.64.0.5"_s);
    write(node->url().replace(u"100.64.0.5"_s, u"vpn.test"_s));
    const auto check = run(u"check --json --trust"_s);
    EXPECT_FALSE(check->out.contains("self.path")) << check->out.toStdString();
    EXPECT_TRUE(node->asked.contains("the-token"));
}

TEST_F(SecretRoutes, AWebSocketFollowsTheSameRule)
{
    SystemClock clock;
    const auto client = WebSocketClient::make(clock);
    const auto failureAt = [&client](const QString &url, const QString &proxy = {}) {
        std::optional<NetFailure> failure;
        const auto socket = client->open(std::make_shared<WebSocketRequest>(
                                             WebSocketRequest{.url = QUrl(url),
                                                              .headers = {},
                                                              .secretHeaders = {{"Authorization", Secret("the-token")}},
                                                              .connectTo = {},
                                                              .proxy = proxy,
                                                              .tls = {},
                                                              .timeout = ProgramTimeout}),
                                         {.opened = [&failure] { failure = NetFailure::None; },
                                          .received = {},
                                          .closed = [&failure](WebSocketEnd &&end) { failure = end.failure; }});
        EXPECT_TRUE(waitUntil([&failure] { return failure.has_value(); }));
        return failure;
    };
    const auto outside = nodeAt(u"203.0.113.5"_s);
    const auto inside = nodeAt(u"127.0.0.1"_s);
    EXPECT_EQ(failureAt(outside->url()), NetFailure::BadRequest);
    EXPECT_EQ(failureAt(outside->url(), inside->url()), NetFailure::BadRequest);
    EXPECT_EQ(failureAt(inside->url(), outside->url()), NetFailure::BadRequest);
    EXPECT_TRUE(outside->asked.isEmpty() && inside->asked.isEmpty());
    EXPECT_EQ(failureAt(inside->url().replace(u"127.0.0.1"_s, u"localhost"_s)), NetFailure::None);
    EXPECT_TRUE(inside->asked.contains("the-token"));
}

TEST_F(SecretRoutes, AProxySeesASecretOnlyIfTheAgreementNamesIt)
{
    Listener proxy(u"127.0.0.1"_s);
    const QStringList viaProxy{u"http_proxy="_s + proxy.url()};
    write(u"http://vpn.test:8065"_s);
    run(u"trust"_s);
    EXPECT_TRUE(run(u"check --json"_s, viaProxy)->out.contains("secret.untrusted"));
    EXPECT_TRUE(proxy.heard.contains("/api/v4/system/ping"));
    EXPECT_FALSE(proxy.heard.contains("the-token"));

    EXPECT_TRUE(run(u"trust"_s, viaProxy)->out.contains(proxy.url().toUtf8().prepend("through the proxy ")));
    run(u"check"_s, viaProxy);
    EXPECT_TRUE(proxy.heard.contains("the-token"));
}

TEST(SetupProxy, IsNamedOnlyIfItWouldSeeTheSecret)
{
    ClusterFile file;
    file.httpProxy = u"http://anna:word@10.0.0.9:3128"_s;
    file.nodes.emplace_back().url = QUrl(u"https://10.0.0.2"_s);
    EXPECT_EQ(proxySeeingSecrets(file), QString());
    file.nodes.emplace_back().url = QUrl(u"http://10.0.0.3"_s);
    EXPECT_EQ(proxySeeingSecrets(file), u"http://10.0.0.9:3128"_s);
    file.jumpHost = u"bastion"_s;
    EXPECT_EQ(proxySeeingSecrets(file), QString());
}

TEST_F(SecretRoutes, AnAgreementForHttpsHoldsWithAnyProxy)
{
    const Listener proxy(u"127.0.0.1"_s, "HTTP/1.0 403 Forbidden\r\n\r\n");
    write(u"https://public.test"_s);
    run(u"trust"_s);
    EXPECT_FALSE(run(u"check --json"_s, {u"http_proxy="_s + proxy.url(), u"https_proxy="_s + proxy.url()})
                     ->out.contains("secret.untrusted"));
}

TEST_F(SecretRoutes, BothWaysOfAProxyMustBePrivate)
{
    for (const auto &[address, url] : {std::pair(u"127.0.0.1"_s, u"http://public.test:8065"_s),
                                       std::pair(u"203.0.113.5"_s, u"http://vpn.test:8065"_s)}) {
        Listener proxy(address);
        write(url);
        run(u"check --trust"_s, {u"http_proxy="_s + proxy.url()});
        EXPECT_TRUE(proxy.heard.contains("/api/v4/system/ping"));
        EXPECT_FALSE(proxy.heard.contains("the-token"));
    }
}

TEST_F(SecretRoutes, AChannelsAddressIsASecretToo)
{
    Listener proxy(u"127.0.0.1"_s);
    Listener outside(u"203.0.113.5"_s);
    Listener inside(u"100.64.0.5"_s);
    const auto test = [&](const QString &kind, const QString &url) {
        write(u"http://127.0.0.1:9"_s, uR"("notify": [{"kind": "%1", "url": {"env": "HOOK"}}])"_s.arg(kind));
        const auto notify = run(u"notify --test --trust"_s, {u"HOOK="_s + url, u"http_proxy="_s + proxy.url()});
        return notify->out.append(notify->errors).toStdString();
    };
    EXPECT_THAT(test(u"webhook"_s, outside.url() + u"/key"_s), testing::HasSubstr("public address"));
    EXPECT_THAT(test(u"apprise"_s, u"json://public.test:%1/key"_s.arg(outside.port())),
                testing::HasSubstr("public address"));
    test(u"webhook"_s, inside.url() + u"/key"_s);
    EXPECT_TRUE(inside.heard.contains("POST /key"));
    EXPECT_EQ(outside.heard + proxy.heard, QByteArray());
}

TEST_F(SecretRoutes, ARecorderAlertsWhenASecretIsNoLongerSent)
{
    const auto outside = nodeAt(u"203.0.113.5"_s);
    const auto inside = nodeAt(u"100.64.0.5"_s);
    const QString channel = uR"("notify": [{"kind": "webhook", "url": {"env": "HOOK"}}], "token": {"env": "%1"})"_s;
    for (const auto &[url, variable, code] : {std::tuple(inside->url(), u"OTHER"_s, "secret.untrusted"),
                                              std::tuple(outside->url(), u"TOKEN"_s, "self.path")}) {
        Listener hook(u"127.0.0.1"_s);
        write(url, channel.arg(u"TOKEN"_s));
        run(u"trust"_s);
        write(url, channel.arg(variable));
        const auto watch = start({u"watch"_s}, {u"HOOK="_s + hook.url()});
        EXPECT_TRUE(waitUntil([&hook, code = code] { return hook.heard.contains(code); }))
            << watch->out.toStdString() << watch->errors.toStdString();
    }
}

TEST_F(SecretRoutes, AnUnverifiedDatabaseAtAPublicAddressGetsNothing)
{
    const auto node = nodeAt(u"100.64.0.5"_s);
    const auto check = [&](const QString &host, const Listener &server) {
        write(node->url(), uR"("database": {"login": {"user": "rollcall", "password": {"env": "TOKEN"}},
            "servers": [{"name": "db1", "host": "%1", "port": %2}]})"_s.arg(host)
                               .arg(server.port()));
        return run(u"check --json --trust"_s);
    };
    Listener outside(u"203.0.113.5"_s, "N");
    expectNotChecked(*check(u"public.test"_s, outside), "set database.tls");
    EXPECT_EQ(outside.heard, QByteArray());
    Listener inside(u"100.64.0.5"_s, "N");
    check(u"vpn.test"_s, inside);
    EXPECT_FALSE(inside.heard.isEmpty());
}

TEST_F(SecretRoutes, ARefusedPasswordIsRememberedAcrossChecks)
{
    const auto node = nodeAt(u"100.64.0.5"_s);
    Listener server(u"100.64.0.5"_s, "HTTP/1.0 401 Unauthorized\r\n\r\n");
    write(node->url(), uR"("login": {"user": "anna", "password": {"env": "TOKEN"}},
        "probes": [{"name": "admin", "node": "app1", "port": %1, "path": "/", "auth": "login"}])"_s.arg(server.port()));
    const auto attempts = [&server] { return server.heard.count("Authorization: Basic"); };
    run(u"check --trust"_s);
    expectNotChecked(*run(u"check --json --trust"_s), "not sent again");
    EXPECT_EQ(attempts(), 1);
    run(u"check --trust"_s, {u"TOKEN=another"_s});
    EXPECT_EQ(attempts(), 2);
    run(u"trust"_s);
    run(u"check"_s);
    run(u"check"_s);
    EXPECT_EQ(attempts(), 3);
}

} // namespace
} // namespace rollcall::test
