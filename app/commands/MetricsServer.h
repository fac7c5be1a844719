// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Result.h"

#include <QTcpServer>
#include <functional>

namespace rollcall {

/// Answers `GET /metrics`. Not QHttpServer, which in Qt 6.4 limits neither the size of a request, nor its time, nor the
/// number of clients.
class MetricsServer final : public QObject
{
public:
    explicit MetricsServer(std::function<QByteArray()> metrics);

    /// `address`: `IP:PORT`, `PORT` for loopback, or `:PORT` for all interfaces. Returns the URL of the metrics.
    Result<QString> listen(const QString &address);

private:
    void serve(QTcpSocket *client);
    QByteArray answerTo(const QByteArray &request) const;

    std::function<QByteArray()> m_metrics;
    QTcpServer m_server;
};

} // namespace rollcall
