// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "net/Relay.h"

#include "net/ProxySocket.h"

#include <QCoreApplication>
#include <QRandomGenerator>
#include <QTimer>
#include <QUrl>
#include <array>
#include <openssl/crypto.h>

namespace rollcall {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr auto User = "rollcall"_L1;
constexpr qint64 Buffer = qint64{64} * 1024;
/// Time for final messages, such as a WebSocket's close frame.
constexpr auto Linger = 1s;

QByteArray randomPassword()
{
    std::array<quint32, 8> words{};
    QRandomGenerator::system()->fillRange(words.data(), qsizetype(words.size()));
    return QByteArray(reinterpret_cast<const char *>(words.data()), sizeof(words)).toHex();
}

} // namespace

// Messages follow RFC 1928 (SOCKS 5) and RFC 1929 (user name and password).

Relay::Relay(QString host, quint16 port, QString proxy)
    : m_host(std::move(host)), m_port(port), m_proxy(std::move(proxy)), m_password(randomPassword())
{
    m_server.setProxy(QNetworkProxy::NoProxy);
    connect(&m_server, &QTcpServer::newConnection, this, [this] { admit(); });
    m_server.listen(QHostAddress::LocalHost);
}

Relay::~Relay()
{
    // A socket that uses a proxy owns an inner one, and deletes that itself.
    for (QTcpSocket *socket : findChildren<QTcpSocket *>(Qt::FindDirectChildrenOnly)) {
        socket->disconnect(this); // no longer interested in its disconnect
        delete socket;
    }
}

QNetworkProxy Relay::proxy() const
{
    return {QNetworkProxy::Socks5Proxy, m_server.serverAddress().toString(), m_server.serverPort(), User,
            QString::fromLatin1(m_password)};
}

void Relay::admit()
{
    while (QTcpSocket *socket = m_server.nextPendingConnection()) {
        socket->setParent(this);
        if (m_near) {
            drop(socket);
            continue;
        }
        if (m_strangers.size() >= MostStrangers)
            drop(m_strangers.front()); // drops the oldest, as the new one may be the real client
        m_strangers.push_back(socket);
        socket->setReadBufferSize(MostHeard);
        connect(socket, &QTcpSocket::disconnected, this, [this, socket] { drop(socket); });
        connect(socket, &QTcpSocket::readyRead, this, [this, socket] { greet(socket); });
        greet(socket);
    }
}

void Relay::greet(QTcpSocket *stranger)
{
    const QByteArray said = stranger->peek(MostHeard);
    const qsizetype size = said.size() < 2 ? 2 : 2 + quint8(said[1]);
    const bool isSocks = said.isEmpty() || said[0] == 5;
    if (isSocks && said.size() < size)
        return;
    if (!isSocks || !said.first(size).sliced(2).contains('\x02')) {
        drop(stranger);
        return;
    }
    stranger->read(size);
    stranger->disconnect(this);
    connect(stranger, &QTcpSocket::disconnected, this, [this, stranger] { drop(stranger); });
    connect(stranger, &QTcpSocket::readyRead, this, [this, stranger] { checkPassword(stranger); });
    stranger->write("\x05\x02", 2);
    checkPassword(stranger);
}

void Relay::checkPassword(QTcpSocket *stranger)
{
    const QByteArray expected =
        '\x01' + (char(User.size()) + QByteArray(User.data())) + (char(m_password.size()) + m_password);
    if (stranger->bytesAvailable() < expected.size())
        return;
    const QByteArray said = stranger->read(expected.size());
    if (CRYPTO_memcmp(said.constData(), expected.constData(), std::size_t(expected.size())) == 0)
        letIn(stranger);
    else
        drop(stranger);
}

void Relay::letIn(QTcpSocket *stranger)
{
    m_near = stranger;
    std::erase(m_strangers, stranger);
    m_server.close();
    while (!m_strangers.empty())
        drop(m_strangers.front());
    m_near->disconnect(this);
    connect(m_near, &QTcpSocket::readyRead, this, [this] { readRequest(); });
    m_near->write("\x01\x00", 2);
    readRequest();
}

void Relay::drop(QTcpSocket *stranger)
{
    std::erase(m_strangers, stranger);
    stranger->disconnect(this);
    stranger->abort();
    stranger->deleteLater(); // this may run inside one of its signals
}

/// The destination is already known, so this only looks for the end of the request.
void Relay::readRequest()
{
    const QByteArray said = m_near->peek(MostHeard);
    if (said.size() < 5)
        return;
    constexpr char Ipv4 = 1;
    constexpr char Ipv6 = 4;
    const qsizetype size = said[3] == Ipv4 ? 10 : said[3] == Ipv6 ? 22 : 7 + quint8(said[4]);
    if (said.size() < size)
        return;
    m_near->read(size);
    m_near->disconnect(this);
    if (!m_checkTimeout || m_proxy.isEmpty())
        return connectFar();
    m_hostCheck = std::make_unique<PrivateHostCheck>(
        QStringList{m_host, QUrl(m_proxy).host()}, *m_checkTimeout,
        [this](const QString &refusal) { refusal.isEmpty() ? connectFar() : refuse(refusal); });
}

void Relay::refuse(const QString &refusal)
{
    m_refusal = refusal;
    m_near->abort();
}

void Relay::connectFar()
{
    m_far = makeSocket(m_proxy).release();
    m_far->setParent(this);
    m_far->setReadBufferSize(Buffer);
    // Queued, because connectToHost() can emit both signals directly.
    connect(
        m_far, &QTcpSocket::connected, this, [this] { connected(); }, Qt::QueuedConnection);
    connect(
        m_far, &QTcpSocket::errorOccurred, this,
        [this](QAbstractSocket::SocketError error) {
            if (m_hasConnected)
                return;
            m_error = error;
            m_near->abort(); // makes the client's connection fail, and its owner then calls error()
        },
        Qt::QueuedConnection);
    m_far->connectToHost(m_host, m_port);
}

void Relay::connected()
{
    if (m_checkTimeout && m_proxy.isEmpty() && m_far->state() == QAbstractSocket::ConnectedState &&
        !isPrivateAddress(m_far->peerAddress()))
        return refuse(PublicAddressRefusal);
    m_hasConnected = true;
    m_near->setReadBufferSize(Buffer);
    m_near->write(QByteArray("\x05\x00\x00\x01\x00\x00\x00\x00\x00\x00", 10));
    forwardData(m_near, m_far, this);
    forwardData(m_far, m_near, this);
}

void Relay::leave()
{
    if (!m_hasConnected) {
        deleteLater();
        return;
    }
    setParent(QCoreApplication::instance()); // deleted at the latest when the program ends
    connect(m_far, &QTcpSocket::disconnected, this, &QObject::deleteLater);
    QTimer::singleShot(m_far->state() == QAbstractSocket::UnconnectedState ? 0s : Linger, this, &QObject::deleteLater);
}

void forwardData(QTcpSocket *from, QTcpSocket *to, QObject *context)
{
    const auto pass = [from, to] {
        while (from->bytesAvailable() > 0 && to->isOpen() && to->bytesToWrite() < Buffer)
            to->write(from->read(Buffer));
    };
    const auto end = [from, to] {
        if (to->state() != QAbstractSocket::ConnectedState)
            return;
        if (from->isOpen())
            to->write(from->readAll());
        to->disconnectFromHost(); // after all data is written
    };
    QObject::connect(from, &QTcpSocket::readyRead, context, pass);
    QObject::connect(to, &QTcpSocket::bytesWritten, context, pass);
    QObject::connect(from, &QTcpSocket::disconnected, context, end);
    if (from->state() == QAbstractSocket::ConnectedState)
        pass();
    else
        end();
}

} // namespace rollcall
