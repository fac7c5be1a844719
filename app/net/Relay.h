// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "net/PrivateNetwork.h"

#include <QNetworkProxy>
#include <QTcpServer>
#include <QTcpSocket>
#include <deque>
#include <optional>

namespace rollcall {

/// Redirects a single connection of a Qt class that only accepts a URL and a proxy, either to another address than the
/// URL's or through a jump host's tunnel. It is a SOCKS proxy inside this process, on a free loopback port. The first
/// client that sends the random password of proxy() is connected; all others are rejected.
class Relay final : public QObject
{
    Q_OBJECT
public:
    /// Limits on clients that have not sent the password: how many are kept (the newest ones), and how many bytes are
    /// read from each. They are dropped once a client has sent it, or with the relay.
    static constexpr std::size_t MostStrangers = 16;
    static constexpr qint64 MostHeard = 300;

    /// Connects to `host` and `port` through `proxy`, which is as in HttpRequest.
    Relay(QString host, quint16 port, QString proxy);
    ~Relay() override;
    /// Passes nothing on unless the far end and any proxy have private addresses. Call it before the client connects.
    void requirePrivateAddress(Milliseconds timeout) { m_checkTimeout = timeout; }
    /// Why nothing was passed on, if that was the reason.
    const QString &refusal() const { return m_refusal; }
    /// False if this computer has no free port or file descriptor.
    bool isListening() const { return m_server.isListening(); }
    /// The proxy to set on the client. The destination that the client requests is ignored.
    QNetworkProxy proxy() const;
    bool hasConnected() const { return m_hasConnected; }
    /// Why the connection to the far end failed, if it did.
    std::optional<QAbstractSocket::SocketError> error() const { return m_error; }
    /// Releases the relay from its owner: it delivers the remaining data, then deletes itself.
    void leave();

private:
    void admit();
    void greet(QTcpSocket *stranger);
    void checkPassword(QTcpSocket *stranger);
    void letIn(QTcpSocket *stranger);
    void drop(QTcpSocket *stranger);
    void readRequest();
    void connectFar();
    void connected();
    void refuse(const QString &refusal);

    QString m_host;
    quint16 m_port;
    QString m_proxy;
    QByteArray m_password;
    QTcpServer m_server;
    std::deque<QTcpSocket *> m_strangers; ///< oldest first
    QTcpSocket *m_near = nullptr;         ///< the client that sent the password
    QTcpSocket *m_far = nullptr;
    bool m_hasConnected = false;
    std::optional<QAbstractSocket::SocketError> m_error;
    std::optional<Milliseconds> m_checkTimeout; ///< absent: any address will do
    std::unique_ptr<PrivateHostCheck> m_hostCheck;
    QString m_refusal;
};

/// Forwards data from one socket to the other while `context` lives, no faster than the receiver reads.
void forwardData(QTcpSocket *from, QTcpSocket *to, QObject *context);

} // namespace rollcall
