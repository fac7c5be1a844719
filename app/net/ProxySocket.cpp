// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "net/ProxySocket.h"

#include "platform/Sockets.h"

#include <QHostAddress>
#include <QNetworkProxy>
#include <QTcpSocket>
#include <QUrl>
#include <QtEndian>
#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr auto TunnelStart = "socks5h://localhost/"_L1;

QByteArray tunnelPath(const QString &proxy)
{
    return isTunnel(proxy) ? QByteArray::fromPercentEncoding(proxy.sliced(TunnelStart.size() - 1).toLatin1())
                           : QByteArray();
}

/// A TCP socket that connects through a SOCKS proxy on a Unix socket, which Qt's own proxy support cannot do.
class TunnelSocket final : public QTcpSocket
{
public:
    explicit TunnelSocket(QByteArray path) : m_path(std::move(path)) {}

    void connectToHost(const QString &host, quint16 port, OpenMode mode, NetworkLayerProtocol) override
    {
        // Sent by name, because this computer may be unable to resolve it.
        const QByteArray name = QUrl::toAce(host).isEmpty() ? host.toUtf8() : QUrl::toAce(host);
        if (name.size() > 255) {
            fail(HostNotFoundError, u"the name is too long"_s);
            return;
        }
        if (!openPath(mode)) {
            fail(ProxyConnectionRefusedError, closedTunnelText());
            return;
        }
        m_request = QByteArray("\x05\x01\x00\x03", 4) + char(name.size()) + name;
        m_request.resize(m_request.size() + 2);
        qToBigEndian(port, m_request.end() - 2);
        setPeerName(host);
        setPeerAddress(QHostAddress(host)); // null if `host` is a name
        setPeerPort(port);
        m_reading = connect(this, &QIODevice::readyRead, this, [this] { read(); });
        write(QByteArray("\x05\x01\x00", 3)); // no authentication: the socket's folder is private
    }

private:
    bool openPath(OpenMode mode)
    {
        return connectLocally(m_path, [&](int socket) { return setSocketDescriptor(socket, ConnectedState, mode); });
    }

    void fail(SocketError error, const QString &text)
    {
        setSocketError(error);
        setErrorString(text);
        Q_EMIT errorOccurred(error);
    }

    /// Reads the answer to the greeting (two bytes), then the answer to the request (ten bytes), which arrives once the
    /// far end is connected.
    void read()
    {
        if (!m_request.isEmpty()) {
            if (bytesAvailable() < 2)
                return;
            if (QIODevice::read(2) == QByteArray("\x05\x00", 2))
                write(std::exchange(m_request, {}));
            else
                refuse();
            return;
        }
        if (bytesAvailable() < 10)
            return;
        disconnect(m_reading);
        if (QIODevice::read(10).startsWith(QByteArray("\x05\x00\x00\x01", 4)))
            Q_EMIT connected();
        else
            refuse();
    }

    void refuse()
    {
        disconnect(m_reading);
        abort();
        fail(ProxyProtocolError, u"what answers in the tunnel through the jump host is not ssh"_s);
    }

    QByteArray m_path;
    QByteArray m_request; ///< cleared once sent
    QMetaObject::Connection m_reading;
};

} // namespace

QString tunnelUrl(const QByteArray &socketPath)
{
    return TunnelStart + QString::fromLatin1(socketPath.mid(1).toPercentEncoding("/"));
}

bool isTunnel(const QString &proxy)
{
    return proxy.size() > TunnelStart.size() && proxy.startsWith(TunnelStart);
}

QString proxyName(const QString &proxy)
{
    return isTunnel(proxy) ? u"the jump host"_s : u"the proxy "_s + QUrl(proxy).toString(QUrl::RemoveUserInfo);
}

QString notConnectedText(const QString &proxy, const QString &where)
{
    return u"%1 did not connect to %2: refused, unreachable, unknown or not allowed there"_s.arg(proxyName(proxy),
                                                                                                 where);
}

QString closedTunnelText()
{
    return u"the tunnel through the jump host is not open"_s;
}

QNetworkProxy qtProxy(const QString &proxy)
{
    if (proxy.isEmpty())
        return QNetworkProxy::NoProxy;
    const QUrl url(proxy);
    const bool isSocks = url.scheme().startsWith("socks5"_L1);
    QNetworkProxy made(isSocks ? QNetworkProxy::Socks5Proxy : QNetworkProxy::HttpProxy, url.host(),
                       static_cast<quint16>(url.port(isSocks ? 1080 : 8080)), url.userName(), url.password());
    // The proxy resolves names, because this computer may be unable to.
    made.setCapabilities(made.capabilities() | QNetworkProxy::HostNameLookupCapability);
    return made;
}

std::unique_ptr<QTcpSocket> makeSocket(const QString &proxy)
{
    if (isTunnel(proxy))
        return std::make_unique<TunnelSocket>(tunnelPath(proxy));
    auto socket = std::make_unique<QTcpSocket>();
    socket->setProxy(qtProxy(proxy));
    return socket;
}

} // namespace rollcall
