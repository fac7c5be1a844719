// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/MetricsServer.h"

#include <QNetworkProxy>
#include <QTcpSocket>
#include <QTimer>
#include <QUrl>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {
constexpr qint64 LargestRequest = 16'384;
constexpr qsizetype MostClients = 64;
} // namespace

MetricsServer::MetricsServer(std::function<QByteArray()> metrics) : m_metrics(std::move(metrics))
{
    connect(&m_server, &QTcpServer::newConnection, this, [this] {
        while (QTcpSocket *client = m_server.nextPendingConnection())
            serve(client);
    });
    // Qt stops accepting for good after an error such as a lack of file descriptors.
    connect(&m_server, &QTcpServer::acceptError, this,
            [this] { QTimer::singleShot(std::chrono::seconds(1), &m_server, &QTcpServer::resumeAccepting); });
}

Result<QString> MetricsServer::listen(const QString &address)
{
    QString name = address.contains(u':') ? address.section(u':', 0, -2) : u"localhost"_s;
    const QHostAddress host = name.isEmpty()           ? QHostAddress(QHostAddress::Any)
                              : name == "localhost"_L1 ? QHostAddress(QHostAddress::LocalHost)
                                                       : QHostAddress(name.remove(u'[').remove(u']'));
    bool isPort = false;
    const quint16 port = address.section(u':', -1).toUShort(&isPort);
    if (!isPort || host.isNull())
        return Error{u"usage"_s, u"--metrics takes an IP address and a port, such as 127.0.0.1:9465"_s};
    m_server.setProxy(QNetworkProxy::NoProxy);
    if (!m_server.listen(host, port))
        return Error{u"metrics.listen"_s,
                     u"--metrics: cannot listen on port %1 (%2); choose another address"_s.arg(port).arg(
                         m_server.errorString())};
    QUrl url(u"http://localhost/metrics"_s);
    url.setHost(host.toString());
    url.setPort(m_server.serverPort());
    return url.toString();
}

void MetricsServer::serve(QTcpSocket *client)
{
    // The oldest goes, so that silent clients cannot lock Prometheus out.
    client->setParent(this);
    if (children().size() > MostClients)
        delete children().first();
    client->setReadBufferSize(LargestRequest);
    QTimer::singleShot(std::chrono::seconds(30), client, &QObject::deleteLater);
    connect(client, &QTcpSocket::disconnected, client, &QObject::deleteLater);
    connect(client, &QTcpSocket::readyRead, this, [this, client] {
        const QByteArray request = client->peek(LargestRequest);
        const bool isComplete = request.contains("\r\n\r\n");
        if (!isComplete && request.size() < LargestRequest)
            return;
        client->disconnect(this);
        client->write(answerTo(isComplete ? request : QByteArray()));
        client->disconnectFromHost();
    });
}

QByteArray MetricsServer::answerTo(const QByteArray &request) const
{
    const QByteArrayList words = request.left(request.indexOf('\r')).split(' ');
    const auto answer = [&words](const char *status, const char *type = "text/plain",
                                 const QByteArray &body = "Try GET /metrics\n") -> QByteArray {
        return QByteArray("HTTP/1.1 ") + status + "\r\nAllow: GET, HEAD\r\nConnection: close\r\nContent-Type: " + type +
               "; charset=utf-8\r\nContent-Length: " + QByteArray::number(body.size()) + "\r\n\r\n" +
               (words[0] == "HEAD" ? QByteArray() : body);
    };
    if (words.size() != 3)
        return answer("400 Bad Request");
    if (words[0] != "GET" && words[0] != "HEAD")
        return answer("405 Method Not Allowed");
    if (words[1] != "/metrics" && !words[1].startsWith("/metrics?"))
        return answer("404 Not Found");
    return answer("200 OK", "application/openmetrics-text; version=1.0.0", m_metrics());
}

} // namespace rollcall
