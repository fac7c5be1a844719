// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "support/Patience.h"

#include <QFile>
#include <QHostAddress>
#include <QTcpServer>
#include <QTcpSocket>
#include <QTemporaryDir>
#include <gtest/gtest.h>
#include <memory>
#include <vector>

namespace rollcall::test {

/// Nodes of one version as far as the ping goes; they know no other endpoint.
class PingCluster
{
public:
    PingCluster(const QByteArray &version, int nodes)
    {
        const QByteArray body = R"({"AndroidLatestVersion":"","status":"OK"})";
        const QByteArray head =
            "X-Version-Id: " + version + '.' + version + ".0123456789abcdef0123456789abcdef.true\r\n";
        QByteArray rows;
        for (int i = 1; i <= nodes; ++i) {
            auto server = std::make_unique<QTcpServer>();
            EXPECT_TRUE(server->listen(QHostAddress::LocalHost));
            QObject::connect(server.get(), &QTcpServer::newConnection, server.get(), [from = server.get(), head, body] {
                while (QTcpSocket *socket = from->nextPendingConnection()) {
                    QObject::connect(socket, &QTcpSocket::disconnected, socket, &QObject::deleteLater);
                    QObject::connect(socket, &QTcpSocket::readyRead, socket, [socket, head, body] {
                        const bool isPing = socket->readAll().startsWith("GET /api/v4/system/ping");
                        const QByteArray answer = isPing ? body : QByteArray("{}");
                        socket->write((isPing ? "HTTP/1.1 200 OK\r\n" : "HTTP/1.1 404 Not Found\r\n") + head +
                                      "Content-Type: application/json\r\nConnection: close\r\nContent-Length: " +
                                      QByteArray::number(answer.size()) + "\r\n\r\n" + answer);
                        socket->disconnectFromHost();
                    });
                }
            });
            rows += QByteArray(i > 1 ? "," : "") + R"({"name":"app)" + QByteArray::number(i) +
                    R"(","url":"http://127.0.0.1:)" + QByteArray::number(server->serverPort()) + "\"}";
            m_servers.push_back(std::move(server));
        }
        QFile file(path());
        EXPECT_TRUE(file.open(QFile::WriteOnly));
        file.write(withPatience(
            R"({"schema":1,"name":"production","retryAfter":"100ms","metrics":false,"gossip":false,"nodes":[)" + rows +
            "]}"));
    }
    QString path() const { return m_folder.filePath(QStringLiteral("cluster.json")); }

private:
    QTemporaryDir m_folder;
    std::vector<std::unique_ptr<QTcpServer>> m_servers;
};

} // namespace rollcall::test
