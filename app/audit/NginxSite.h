// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "audit/NginxSyntax.h"

#include <QMap>
#include <optional>

namespace rollcall {

/// An upstream server.
struct NginxServer
{
    QString host; ///< without brackets; `unix:/path` for a socket
    int port = 80;
    bool isDown = false;
    bool isBackup = false;
    bool isWatched = true; ///< false with `max_fails=0`: nginx keeps using it when it fails
    bool operator==(const NginxServer &) const = default;
};

struct TargetState;
/// Compares the server with all known addresses and names of the node.
bool isServerOf(const NginxServer &server, const TargetState &node);

/// The settings that apply to a proxied request.
struct NginxRoute
{
    QString location; ///< as written: `~ /api/v[0-9]+/(users/)?websocket$`
    std::vector<NginxServer> servers;
    bool areServersKnown = true; ///< false if proxy_pass uses a variable
    std::optional<int> keepalive;
    QString httpVersion;                  ///< proxy_http_version; empty if not set
    QMap<QString, QString> headers;       ///< set by proxy_set_header, names in lower case
    qint64 maxBody = qint64{1024} * 1024; ///< bytes; 0 means no limit
    double readTimeout = 60;              ///< seconds
    bool hasHealthCheck = false;          ///< active health checks are configured
    QString healthPath;                   ///< path of the active health checks
    QList<QStringList> accessLogs;        ///< the arguments of each access_log
};

/// Answers questions about how an nginx configuration routes requests.
class NginxSite
{
public:
    /// The error is in English and names the line.
    static Result<NginxSite> read(const QString &text);

    /// The route of a request for `path`. Prefers the server block that matches `host`. Absent if nothing proxies it.
    std::optional<NginxRoute> route(const QString &host, const QString &path) const;
    int workerConnections() const;
    /// The nginx version; empty if unknown.
    const QString &version() const { return m_file.version; }
    /// Whether included files are missing from the text.
    bool isPartial() const { return m_file.lacksIncludes; }

private:
    NginxFile m_file;
};

} // namespace rollcall
