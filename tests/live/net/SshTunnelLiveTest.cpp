// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// A real sshd on loopback and the real ssh: what the tunnel says, what goes through it, and who else can use it.
#include "net/HttpClient.h"
#include "net/SshTunnel.h"
#include "net/TcpConnect.h"
#include "net/WebSocket.h"
#include "platform/SystemClock.h"
#include "support/HostileServer.h"
#include "support/SshServer.h"
#include "support/WaitFor.h"
#include "support/WebSocketAnswer.h"

#include <QDir>
#include <QFile>
#include <QProcess>
#include <QTcpServer>
#include <gtest/gtest.h>
#include <sys/stat.h>
#include <unistd.h>

using namespace rollcall;
using namespace rollcall::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

quint16 freePort()
{
    QTcpServer probe;
    probe.listen(QHostAddress::LocalHost);
    return probe.serverPort();
}

/// The sockets that a process holds open, by their inodes.
QSet<QByteArray> socketsOf(qint64 pid)
{
    QSet<QByteArray> inodes;
    const QDir folder(u"/proc/%1/fd"_s.arg(pid));
    for (const QString &name : folder.entryList(QDir::AllEntries | QDir::System | QDir::NoDotAndDotDot)) {
        std::array<char, 64> target{};
        if (::readlink(folder.filePath(name).toLocal8Bit().constData(), target.data(), target.size() - 1) > 0)
            inodes.insert(QByteArray(target.data()));
    }
    return inodes;
}

/// TCP ports on which these processes listen.
QList<quint16> listeningPorts(const QList<qint64> &processes)
{
    QSet<QByteArray> owned;
    for (const qint64 pid : processes)
        owned.unite(socketsOf(pid));
    QList<quint16> ports;
    for (const QString &table : {u"/proc/net/tcp"_s, u"/proc/net/tcp6"_s}) {
        QFile file(table);
        if (!file.open(QFile::ReadOnly))
            continue;
        for (const QByteArray &line : file.readAll().split('\n')) {
            const QList<QByteArray> cells = line.simplified().split(' ');
            if (cells.value(3) == "0A" && owned.contains("socket:[" + cells.value(9) + ']'))
                ports.append(quint16(cells[1].split(':').last().toUInt(nullptr, 16)));
        }
    }
    return ports;
}

/// Another user of this machine with a script, which is told of ssh's process and does what it can with the place that
/// ssh was told to listen on. What it gets hold of it prints.
class UnknownMember
{
public:
    explicit UnknownMember(qint64 ssh)
    {
        // Not the python3 that this user may have for himself.
        QProcessEnvironment environment;
        environment.insert(u"PATH"_s, u"/usr/bin:/bin"_s);
        m_process.setProcessEnvironment(environment);
        m_process.start(u"setpriv"_s, {u"--reuid=65534"_s, u"--regid=65534"_s, u"--clear-groups"_s, u"python3"_s,
                                       u"-c"_s, QString::fromLatin1(Script), QString::number(ssh)});
    }
    ~UnknownMember()
    {
        m_process.kill();
        m_process.waitForFinished(5000);
    }
    UnknownMember(const UnknownMember &) = delete;
    UnknownMember &operator=(const UnknownMember &) = delete;

    /// Once it has tried: how it went to connect to the place, and to take it.
    QByteArray attempts()
    {
        EXPECT_TRUE(waitFor([this] { return m_process.canReadLine() || m_process.state() == QProcess::NotRunning; }))
            << m_process.readAllStandardError().toStdString();
        return m_process.readLine().trimmed();
    }
    /// What it was given by whoever took it for ssh.
    QByteArray loot() { return m_process.readAllStandardOutput(); }

private:
    static constexpr auto Script = R"(
import socket, sys
arguments = open('/proc/%s/cmdline' % sys.argv[1]).read().split('\0')
place = arguments[arguments.index('-D') + 1]
isPath = place.startswith('/')
address = place if isPath else ('127.0.0.1', int(place.rsplit(':', 1)[1]))
family = socket.AF_UNIX if isPath else socket.AF_INET
results = []
try:
    user = socket.socket(family)
    user.connect(address)
    results.append('USED')
except OSError as error:
    results.append(error.strerror)
try:
    taker = socket.socket(family)
    taker.bind(address)
    taker.listen()
    results.append('TAKEN')
except OSError as error:
    results.append(error.strerror)
print(', '.join(results), flush=True)
while 'TAKEN' in results:
    client = taker.accept()[0]
    client.recv(100)
    client.sendall(b'\x05\x00')
    client.recv(100)
    client.sendall(b'\x05\x00\x00\x01\x00\x00\x00\x00\x00\x00')
    print('GOT', client.recv(10000), flush=True)
)";
    QProcess m_process;
};

class SshTunnelLiveTest : public testing::Test
{
protected:
    SshTunnelLiveTest()
    {
        m_options.extraArguments = m_sshd.arguments();
        m_node.serveAll([](Peer &peer, const ServedRequest &request) {
            if (const QByteArray key = request.header("Sec-WebSocket-Key"); !key.isEmpty())
                peer.send(webSocketAnswer(key));
            else
                HostileServer::json(R"({"status":"OK"})")(peer, request);
        });
    }

    HttpResult fetch(const QUrl &url, const QString &proxy)
    {
        HttpRequest request;
        request.url = url;
        request.proxy = proxy;
        request.secretHeaders.emplace_back("Authorization", Secret("Bearer t0ken"));
        HttpResult answer;
        bool isDone = false;
        const auto call = m_client->start(std::make_shared<const HttpRequest>(request), [&](HttpResult &&result) {
            answer = std::move(result);
            isDone = true;
        });
        EXPECT_TRUE(waitFor([&] { return isDone; }));
        return answer;
    }
    TcpResult connectTo(quint16 port, const QString &proxy, std::shared_ptr<TcpQuestion> question = nullptr)
    {
        TcpResult answer;
        bool isDone = false;
        const TcpRequest request{.host = u"localhost"_s, .port = port, .proxy = proxy, .question = std::move(question)};
        const auto call = TcpConnect::start(m_clock, request, [&](TcpResult &&result) {
            answer = std::move(result);
            isDone = true;
        });
        EXPECT_TRUE(waitFor([&] { return isDone; }));
        return answer;
    }
    std::unique_ptr<WebSocket> openSocket(const QUrl &url, const QString &proxy)
    {
        auto request = std::make_shared<WebSocketRequest>();
        request->url = url;
        request->proxy = proxy;
        m_socketEnd.reset();
        m_isOpen = false;
        auto socket =
            m_sockets->open(request, {.opened = [this] { m_isOpen = true; },
                                      .received = {},
                                      .closed = [this](WebSocketEnd &&end) { m_socketEnd = std::move(end); }});
        EXPECT_TRUE(waitFor([&] { return m_isOpen || m_socketEnd; }));
        return socket;
    }
    static bool becomes(const SshTunnel &tunnel, SshTunnel::State state)
    {
        return waitFor([&] { return tunnel.state() == state; }, 60s);
    }

    SystemClock m_clock;
    SshServer m_sshd;
    HostileServer m_node;
    SshTunnel::Options m_options;
    std::unique_ptr<HttpClient> m_client = HttpClient::make(m_clock);
    std::unique_ptr<WebSocketClient> m_sockets = WebSocketClient::make(m_clock);
    std::optional<WebSocketEnd> m_socketEnd;
    bool m_isOpen = false;
};

/// What is asked over plain TCP.
class Question final : public TcpQuestion
{
public:
    QByteArray message() override { return "GET /question HTTP/1.0\r\n\r\n"; }
    qint64 maxAnswer() const override { return 1000; }
};

} // namespace

TEST_F(SshTunnelLiveTest, AllKindsOfConnectionsGoThroughIt)
{
    SshTunnel tunnel(m_clock, u"bastion"_s, m_options);
    tunnel.start();
    EXPECT_EQ(tunnel.proxyUrl(), QString());
    ASSERT_TRUE(becomes(tunnel, SshTunnel::State::Ready)) << tunnel.failureText().toStdString();
    EXPECT_EQ(tunnel.failureText(), QString());
    const QString way = tunnel.proxyUrl();

    QUrl byName = m_node.url("/ping"); // resolved behind the tunnel
    byName.setHost(u"localhost"_s);
    const HttpResult result = fetch(byName, way);
    EXPECT_EQ(result.failure, NetFailure::None) << result.detail.toStdString();
    EXPECT_EQ(result.body, R"({"status":"OK"})");
    EXPECT_EQ(result.peerAddress, QString()) << "nobody here knows whom ssh connected to";

    const auto socket = openSocket(byName, way);
    EXPECT_TRUE(m_isOpen) << (m_socketEnd ? m_socketEnd->detail.toStdString() : "");
    EXPECT_EQ(m_node.requests().back().header("Host"), "localhost:" + QByteArray::number(m_node.port()));

    m_node.serve("/question", HostileServer::raw("an answer"));
    const TcpResult answer = connectTo(m_node.port(), way, std::make_shared<Question>());
    EXPECT_EQ(answer.failure, NetFailure::None) << answer.detail.toStdString();
    EXPECT_EQ(answer.answer, "an answer");
    EXPECT_EQ(connectTo(m_node.port(), way).failure, NetFailure::None);
}

TEST_F(SshTunnelLiveTest, WhatIsNotReachedBehindItIsSaidInPlainWords)
{
    SshTunnel tunnel(m_clock, u"bastion"_s, m_options);
    tunnel.start();
    ASSERT_TRUE(becomes(tunnel, SshTunnel::State::Ready)) << tunnel.failureText().toStdString();
    const QString way = tunnel.proxyUrl();
    const auto isSaid = [](const QString &detail, const QString &what) {
        EXPECT_TRUE(detail.contains(what)) << detail.toStdString();
        EXPECT_TRUE(detail.contains(u"jump host"_s)) << detail.toStdString();
        EXPECT_FALSE(detail.contains(u"socks"_s) || detail.contains(u".sock"_s) || detail.contains(u"/"_s))
            << detail.toStdString();
    };

    // All that ssh does about a node that it cannot reach is to close.
    const quint16 closed = freePort();
    const QString where = u"localhost:%1"_s.arg(closed);
    const QUrl gone(u"http://%1/"_s.arg(where));
    const HttpResult http = fetch(gone, way);
    EXPECT_EQ(http.failure, NetFailure::Closed);
    isSaid(http.detail, where);
    const TcpResult tcp = connectTo(closed, way);
    EXPECT_EQ(tcp.failure, NetFailure::Closed);
    isSaid(tcp.detail, where);
    openSocket(gone, way);
    ASSERT_TRUE(m_socketEnd);
    EXPECT_EQ(m_socketEnd->failure, NetFailure::Closed);
    isSaid(m_socketEnd->detail, where);

    // And once it is down, that is another thing.
    tunnel.stop();
    EXPECT_EQ(tunnel.proxyUrl(), QString());
    m_client->closeConnections();
    const HttpResult httpLater = fetch(m_node.url("/ping"), way);
    EXPECT_EQ(httpLater.failure, NetFailure::ProxyFailed);
    isSaid(httpLater.detail, u"tunnel"_s);
    const TcpResult tcpLater = connectTo(m_node.port(), way);
    EXPECT_EQ(tcpLater.failure, NetFailure::ProxyFailed);
    isSaid(tcpLater.detail, u"tunnel"_s);
    openSocket(m_node.url("/ping"), way);
    ASSERT_TRUE(m_socketEnd);
    EXPECT_EQ(m_socketEnd->failure, NetFailure::ProxyFailed);
    isSaid(m_socketEnd->detail, u"tunnel"_s);
}

TEST_F(SshTunnelLiveTest, NobodyElseCanTakeThePlaceBeforeSshDoes)
{
    if (::geteuid() != 0)
        GTEST_SKIP() << "only root can be somebody else";
    // ssh waits until the stranger has tried.
    ASSERT_EQ(::mkfifo(m_sshd.path(u"go"_s).toLocal8Bit().constData(), 0600), 0);
    m_options.program =
        m_sshd.wrapper("echo $$ > " + m_sshd.path(u"pid"_s).toUtf8() + "\nread go < " + m_sshd.path(u"go"_s).toUtf8());
    m_options.readyWithin = 60s;
    SshTunnel tunnel(m_clock, u"bastion"_s, m_options);
    tunnel.start();
    ASSERT_TRUE(waitFor([&] { return m_sshd.read(u"pid"_s).endsWith('\n'); }));
    UnknownMember stranger(m_sshd.read(u"pid"_s).toLongLong());
    EXPECT_EQ(stranger.attempts(), "Permission denied, Permission denied");

    m_sshd.write(u"go"_s, "go\n");
    ASSERT_TRUE(becomes(tunnel, SshTunnel::State::Ready)) << tunnel.failureText().toStdString();
    EXPECT_EQ(fetch(m_node.url("/ping"), tunnel.proxyUrl()).failure, NetFailure::None);
    ASSERT_EQ(m_node.requests().size(), 1U);
    EXPECT_EQ(stranger.loot(), "");
}

TEST_F(SshTunnelLiveTest, NobodyElseCanUseIt)
{
    if (::geteuid() != 0)
        GTEST_SKIP() << "only root can be somebody else";
    m_options.program = m_sshd.wrapper("echo $$ > " + m_sshd.path(u"pid"_s).toUtf8());
    SshTunnel tunnel(m_clock, u"bastion"_s, m_options);
    tunnel.start();
    ASSERT_TRUE(becomes(tunnel, SshTunnel::State::Ready)) << tunnel.failureText().toStdString();
    const auto socket = openSocket(m_node.url("/socket"), tunnel.proxyUrl());
    ASSERT_TRUE(m_isOpen);
    fetch(m_node.url("/ping"), tunnel.proxyUrl());

    const qint64 ssh = m_sshd.read(u"pid"_s).toLongLong();
    UnknownMember stranger(ssh);
    EXPECT_EQ(stranger.attempts(), "Permission denied, Permission denied");
    // No port either, neither for ssh nor for what this program does besides.
    EXPECT_EQ(listeningPorts({ssh, QCoreApplication::applicationPid()}), QList<quint16>{m_node.port()});
}

TEST_F(SshTunnelLiveTest, SshAndItsHelpersGetNoneOfOurVariables)
{
    const QByteArray planted = "pl4nted-t0ken";
    const QByteArrayList names{"ROLLCALL_TOKEN", "MATTERMOST_TOKEN", "LC_TOKEN", "SSH_TOKEN", "XDG_TOKEN"};
    for (const QByteArray &name : names)
        qputenv(name.constData(), planted);
    const QByteArray seen = m_sshd.path(u"helper"_s).toUtf8();
    m_sshd.configure(u"person"_s, u"known"_s,
                     "  ProxyCommand sh -c 'env > " + seen + "; exec " + m_sshd.inetd() + "'\n");
    m_options.program = m_sshd.wrapper("env > " + m_sshd.path(u"own"_s).toUtf8());
    SshTunnel tunnel(m_clock, u"bastion"_s, m_options);
    tunnel.start();
    EXPECT_TRUE(becomes(tunnel, SshTunnel::State::Ready)) << tunnel.failureText().toStdString();
    for (const QByteArray &name : names)
        qunsetenv(name.constData());
    for (const QString &file : {u"own"_s, u"helper"_s}) {
        const QByteArray variables = m_sshd.read(file);
        EXPECT_TRUE(variables.contains("PATH=")) << file.toStdString();
        EXPECT_FALSE(variables.contains(planted)) << file.toStdString();
    }
    EXPECT_EQ(fetch(m_node.url("/ping"), tunnel.proxyUrl()).failure, NetFailure::None);
}

TEST_F(SshTunnelLiveTest, ComesBackWhenTheFarEndDoes)
{
    m_options.firstBackOff = 50ms;
    m_options.longestBackOff = 200ms;
    SshTunnel tunnel(m_clock, u"bastion"_s, m_options);
    tunnel.start();
    ASSERT_TRUE(becomes(tunnel, SshTunnel::State::Ready)) << tunnel.failureText().toStdString();
    m_sshd.endSessions(); // the listener's end alone leaves its connections alive
    m_sshd.stop();
    ASSERT_TRUE(becomes(tunnel, SshTunnel::State::Failed));
    EXPECT_FALSE(tunnel.failureText().isEmpty());
    m_sshd.start();
    ASSERT_TRUE(becomes(tunnel, SshTunnel::State::Ready)) << tunnel.failureText().toStdString();
}

TEST_F(SshTunnelLiveTest, AKeyThatIsNotLetInSaysWhy)
{
    m_sshd.makeKey(u"stranger"_s);
    m_sshd.configure(u"stranger"_s);
    SshTunnel tunnel(m_clock, u"bastion"_s, m_options);
    tunnel.start();
    ASSERT_TRUE(becomes(tunnel, SshTunnel::State::Failed));
    EXPECT_TRUE(tunnel.failureText().contains(u"Permission denied"_s)) << tunnel.failureText().toStdString();
}

TEST_F(SshTunnelLiveTest, AnUnknownHostKeyIsNotAccepted)
{
    m_sshd.write(u"empty"_s, "");
    m_sshd.configure(u"person"_s, u"empty"_s);
    SshTunnel tunnel(m_clock, u"bastion"_s, m_options);
    tunnel.start();
    ASSERT_TRUE(becomes(tunnel, SshTunnel::State::Failed));
    EXPECT_TRUE(tunnel.failureText().contains(u"Host key verification failed"_s)) << tunnel.failureText().toStdString();
}

TEST_F(SshTunnelLiveTest, AChangedHostKeyIsToldFromAnUnknownOne)
{
    m_sshd.makeKey(u"other"_s);
    m_sshd.write(u"before"_s, "bastion " + m_sshd.read(u"other.pub"_s));
    m_sshd.configure(u"person"_s, u"before"_s);
    SshTunnel tunnel(m_clock, u"bastion"_s, m_options);
    tunnel.start();
    ASSERT_TRUE(becomes(tunnel, SshTunnel::State::Failed));
    EXPECT_TRUE(tunnel.failureText().contains(u"the host key has changed"_s)) << tunnel.failureText().toStdString();
}

TEST_F(SshTunnelLiveTest, ATakenPortOfTheUsersOwnForwardingDoesNotMatter)
{
    QTcpServer usersLogin;
    ASSERT_TRUE(usersLogin.listen(QHostAddress::LocalHost));
    const QByteArray place = "127.0.0.1:" + QByteArray::number(usersLogin.serverPort());
    m_sshd.configure(u"person"_s, u"known"_s, "LocalForward " + place + ' ' + place + "\nExitOnForwardFailure yes\n");
    SshTunnel tunnel(m_clock, u"bastion"_s, m_options);
    tunnel.start();
    ASSERT_TRUE(waitFor([&] { return tunnel.state() != SshTunnel::State::Starting; }, 60s));
    ASSERT_EQ(tunnel.state(), SshTunnel::State::Ready) << tunnel.failureText().toStdString();
    EXPECT_EQ(fetch(m_node.url(), tunnel.proxyUrl()).status, 200);
}
