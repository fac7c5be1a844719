// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QTcpSocket>
#include <QtEndian>

namespace rollcall::test {

/// Mattermost's connection to its database. It goes over the network, and stays open until either side ends it.
class WalkedSession
{
public:
    explicit WalkedSession(QString address) : m_address(std::move(address)) {}

    /// Logs in, unless it still is. Whether the database lets it.
    bool open()
    {
        if (run({}))
            return true;
        close();
        m_socket.connectToHost(m_address, 5432);
        return m_socket.waitForConnected() &&
               ask({}, QByteArray::fromHex("00030000") +
                           QByteArray("user mmuser database mattermost  ").replace(' ', '\0'));
    }
    void close() { m_socket.abort(); }
    /// In one transaction. Whether it was accepted.
    bool run(const QString &statements)
    {
        return m_socket.state() == QAbstractSocket::ConnectedState && ask("Q", statements.toUtf8().append('\0'));
    }

private:
    /// Sends a message, and reads until the server is ready again. False: it has sent an error, or is gone.
    bool ask(const QByteArray &type, const QByteArray &body)
    {
        QByteArray length(4, '\0');
        qToBigEndian(qint32(4 + body.size()), length.data());
        m_socket.write(type + length + body);
        bool hasFailed = false;
        while (await(5)) {
            const QByteArray head = m_socket.read(5);
            const qint32 rest = qFromBigEndian<qint32>(head.constData() + 1) - 4;
            if (!await(rest))
                break;
            m_socket.skip(rest);
            hasFailed = hasFailed || head[0] == 'E';
            if (head[0] == 'Z')
                return !hasFailed;
        }
        return false;
    }
    bool await(qint64 bytes)
    {
        while (m_socket.bytesAvailable() < bytes) {
            if (!m_socket.waitForReadyRead())
                return false;
        }
        return true;
    }

    QString m_address;
    QTcpSocket m_socket;
};

} // namespace rollcall::test
