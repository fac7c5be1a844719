// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "postgres/Bridge.h"

#include "net/PrivateNetwork.h"
#include "net/ProxySocket.h"
#include "net/Relay.h"
#include "platform/Sockets.h"

#include <QNetworkProxy>
#include <QTcpSocket>

namespace rollcall::postgres {

namespace {

constexpr qint64 LargestAnswer = 1 << 20;

NetFailure failureOfConnect(QAbstractSocket::SocketError error)
{
    switch (error) {
    case QAbstractSocket::ConnectionRefusedError:
        return NetFailure::Refused;
    case QAbstractSocket::HostNotFoundError:
        return NetFailure::NameNotFound;
    case QAbstractSocket::SocketTimeoutError:
        return NetFailure::Timeout;
    case QAbstractSocket::RemoteHostClosedError:
        return NetFailure::Closed;
    default:
        return error >= QAbstractSocket::ProxyAuthenticationRequiredError &&
                       error <= QAbstractSocket::ProxyProtocolError
                   ? NetFailure::ProxyFailed
                   : NetFailure::NoRoute;
    }
}

} // namespace

Bridge::Bridge(const TcpRequest &to, bool exposesPassword, std::function<int()> client, Failed failed)
    : m_to{to.host, to.port, to.timeout, to.proxy},
      m_needsPrivateAddress(exposesPassword && !isTunnel(to.proxy)),
      m_client(std::move(client)),
      m_failed(std::move(failed))
{
    m_server.setProxy(QNetworkProxy::NoProxy);
    connect(&m_server, &QTcpServer::newConnection, this, [this] {
        while (QTcpSocket *near = m_server.nextPendingConnection()) {
            if (near->peerAddress() == QHostAddress::LocalHost && near->peerPort() == localPortOf(m_client()))
                admit(near);
            else
                near->deleteLater();
        }
    });
    m_server.listen(QHostAddress::LocalHost);
}

Bridge::~Bridge()
{
    // Passes on libpq's goodbye, without which the server logs an error.
    if (m_sockets.size() >= 2 && m_sockets.back()->state() == QAbstractSocket::ConnectedState) {
        m_sockets.back()->write(readArrived(int(m_sockets[m_sockets.size() - 2]->socketDescriptor())));
        m_sockets.back()->flush();
    }
    for (const auto &socket : m_sockets)
        socket->disconnect(this);
}

void Bridge::admit(QTcpSocket *near)
{
    m_sockets.emplace_back(near);
    QTcpSocket *far = m_sockets.emplace_back(makeSocket(m_to.proxy)).get();
    far->setReadBufferSize(LargestAnswer);
    // Queued, because connectToHost() can emit both signals directly.
    const auto hasConnected = std::make_shared<bool>(false);
    connect(
        far, &QTcpSocket::errorOccurred, this,
        [this, hasConnected](QAbstractSocket::SocketError error) {
            if (!*hasConnected)
                m_failed(failureOfConnect(error));
        },
        Qt::QueuedConnection);
    connect(
        far, &QTcpSocket::connected, this,
        [this, near, far, hasConnected] {
            *hasConnected = true;
            if (m_needsPrivateAddress && far->state() == QAbstractSocket::ConnectedState &&
                !isPrivateAddress(far->peerAddress()))
                return m_failed(NetFailure::BadRequest);
            m_peerAddress = far->peerAddress().toString();
            near->setSocketOption(QAbstractSocket::LowDelayOption, 1);
            far->setSocketOption(QAbstractSocket::LowDelayOption, 1);
            forwardData(near, far, this);
            forwardData(far, near, this);
        },
        Qt::QueuedConnection);
    connect(near, &QTcpSocket::bytesWritten, this, [this](qint64 bytes) {
        m_received += bytes;
        if (m_received > LargestAnswer)
            m_failed(NetFailure::TooLarge);
    });
    far->connectToHost(m_to.host, m_to.port);
}

} // namespace rollcall::postgres
