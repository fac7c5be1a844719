// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// A WebSocket with `connectTo` behind an HTTP or SOCKS proxy: the relay's socket then owns an inner one.
#include "net/Relay.h"
#include "net/WebSocket.h"
#include "platform/SystemClock.h"
#include "support/HostileServer.h"
#include "support/WaitFor.h"
#include "support/WebSocketAnswer.h"

#include <QCoreApplication>
#include <QTcpServer>
#include <QTcpSocket>
#include <gtest/gtest.h>

using namespace rollcall;
using namespace rollcall::test;
using namespace Qt::StringLiterals;

namespace {

/// Speaks CONNECT and SOCKS 5. Leads to one port on loopback, whatever it is asked for.
class ForwardProxy
{
public:
    /// `refusal`: an HTTP status or a SOCKS reply code; 0: it connects.
    ForwardProxy(quint16 farPort, int refusal) : m_farPort(farPort), m_refusal(refusal)
    {
        m_server.listen(QHostAddress::LocalHost);
        QObject::connect(&m_server, &QTcpServer::newConnection, &m_server, [this] {
            QTcpSocket *client = m_server.nextPendingConnection();
            QObject::connect(client, &QTcpSocket::readyRead, &m_server, [this, client] { read(client); });
        });
    }
    quint16 port() const { return m_server.serverPort(); }

    QByteArray request;

private:
    void read(QTcpSocket *client)
    {
        const QByteArray said = client->peek(4096);
        const bool isSocks = said.startsWith('\x05');
        if (isSocks && said.size() < 10) {
            client->readAll();
            client->write("\x05\x00", 2);
            return;
        }
        if (!isSocks && !said.endsWith("\r\n\r\n"))
            return;
        request = client->readAll();
        client->disconnect(&m_server);
        if (isSocks)
            client->write('\x05' + QByteArray(1, char(m_refusal)) + QByteArray("\x00\x01\0\0\0\0\0\0", 8));
        else if (m_refusal == 0)
            client->write("HTTP/1.1 200 Connection established\r\n\r\n");
        else
            client->write("HTTP/1.1 " + QByteArray::number(m_refusal) +
                          " No\r\nProxy-Authenticate: Basic realm=\"proxy\"\r\nContent-Length: 0\r\n\r\n");
        if (m_refusal != 0)
            return client->disconnectFromHost();
        auto *far = new QTcpSocket(client);
        far->setProxy(QNetworkProxy::NoProxy);
        far->connectToHost(QHostAddress::LocalHost, m_farPort);
        QObject::connect(client, &QTcpSocket::readyRead, far, [client, far] { far->write(client->readAll()); });
        QObject::connect(far, &QTcpSocket::readyRead, client, [client, far] { client->write(far->readAll()); });
    }

    QTcpServer m_server;
    quint16 m_farPort;
    int m_refusal;
};

struct Way
{
    const char *scheme;
    int refusal;
    bool hasConnectTo = true;
};

class ProxiedWebSocket : public testing::TestWithParam<Way>
{};

TEST_P(ProxiedWebSocket, OpensOrFailsAndIsDestroyed)
{
    const auto [scheme, refusal, hasConnectTo] = GetParam();
    HostileServer node;
    node.serveAll([](Peer &peer, const ServedRequest &request) {
        peer.send(webSocketAnswer(request.header("Sec-WebSocket-Key")));
    });
    ForwardProxy proxy(static_cast<quint16>(node.url().port()), refusal);
    SystemClock clock;
    const auto client = WebSocketClient::make(clock);
    auto request = std::make_shared<WebSocketRequest>();
    request->url = QUrl(u"http://%1.invalid/api/v4/websocket"_s.arg(hasConnectTo ? u"chat"_s : u"app1"_s));
    request->connectTo = hasConnectTo ? u"app1.invalid:8065"_s : QString();
    request->proxy = u"%1://127.0.0.1:%2"_s.arg(QLatin1StringView(scheme)).arg(proxy.port());

    bool isOpen = false;
    std::optional<WebSocketEnd> end;
    auto socket = client->open(request, {.opened = [&] { isOpen = true; },
                                         .received = {},
                                         .closed = [&](WebSocketEnd &&ended) { end = std::move(ended); }});
    ASSERT_TRUE(waitFor([&] { return isOpen || end; }));
    EXPECT_TRUE(proxy.request.contains("app1.invalid")) << proxy.request.toHex().toStdString();
    EXPECT_EQ(isOpen, refusal == 0);
    if (refusal != 0) {
        ASSERT_TRUE(end);
        EXPECT_EQ(end->failure, NetFailure::ProxyFailed) << end->detail.toStdString();
    }

    socket.reset();
    // A relay that has connected lingers as a child of the application.
    EXPECT_TRUE(waitFor([] {
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
        return QCoreApplication::instance()->findChildren<Relay *>().isEmpty();
    }));
}

INSTANTIATE_TEST_SUITE_P(Proxies, ProxiedWebSocket,
                         testing::Values(Way{"http", 0}, Way{"http", 403}, Way{"http", 407}, Way{"http", 502},
                                         Way{"http", 503}, Way{"socks5h", 0}, Way{"socks5h", 2}, Way{"http", 0, false},
                                         Way{"http", 403, false}),
                         [](const testing::TestParamInfo<Way> &way) {
                             return way.param.scheme + ('_' + std::to_string(way.param.refusal)) +
                                    (way.param.hasConnectTo ? "" : "_direct");
                         });

} // namespace
