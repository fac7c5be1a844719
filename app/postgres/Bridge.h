// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "net/TcpConnect.h"

#include <QTcpServer>

namespace rollcall::postgres {

/// Carries libpq's connection to its server, because libpq blocks on name look-ups and cannot use a jump host. TLS
/// stays between those two, which rules out a Unix socket. The loopback port admits only libpq's own socket.
class Bridge final : public QObject
{
public:
    using Failed = std::function<void(NetFailure)>;

    /// `client` gives the descriptor to admit. `failed` must not destroy the bridge. With `exposesPassword`, a server
    /// at a public address gets nothing unless ssh leads there, and the failure is BadRequest.
    Bridge(const TcpRequest &to, bool exposesPassword, std::function<int()> client, Failed failed);
    ~Bridge() override;

    quint16 port() const { return m_server.serverPort(); }
    void closePort() { m_server.close(); }
    const QString &peerAddress() const { return m_peerAddress; }
    /// Bytes from the server since the last restartCount(). Too many of them fail the connection.
    qint64 received() const { return m_received; }
    void restartCount() { m_received = 0; }

private:
    void admit(QTcpSocket *near);

    TcpRequest m_to;
    bool m_needsPrivateAddress;
    std::function<int()> m_client;
    Failed m_failed;
    QTcpServer m_server;
    std::vector<std::unique_ptr<QTcpSocket>> m_sockets;
    QString m_peerAddress;
    qint64 m_received = 0;
};

} // namespace rollcall::postgres
