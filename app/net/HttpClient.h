// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Clock.h"
#include "base/Secret.h"
#include "net/NetResult.h"

#include <QByteArray>
#include <QDateTime>
#include <QList>
#include <QString>
#include <QStringList>
#include <QUrl>
#include <functional>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

namespace rollcall {

/// Whether a request's `proxy` is a jump host's tunnel. Its URL is internal and means nothing to a user.
bool isTunnel(const QString &proxy);

/// How to verify a peer. Shared by all requests to a target.
struct TlsTrust
{
    QString caFile;            ///< in addition to the system's roots
    QString pin;               ///< replaces the checks of chain and name; checking the expiry is then up to the caller
    QString clientCertificate; ///< PEM file
    Secret clientKey;          ///< PEM text
};

/// What SMTP needs besides the message.
struct MailEnvelope
{
    QString from;
    QStringList to;
    QString user; ///< empty: no login. A login is only sent over TLS
    Secret password;
};

/// A request and its limits. Plain data; shared between the runs of a probe.
struct HttpRequest
{
    QUrl url;
    QByteArray method = "GET";
    std::vector<HttpHeader> headers;
    /// Headers with secret values, given in full (`Bearer …`). Sent to the URL's own origin only.
    std::vector<std::pair<QByteArray, Secret>> secretHeaders;
    /// A secret that the server expects as a URL parameter. It is only added to the query when sending, so that `url`
    /// can be displayed.
    std::optional<std::pair<QByteArray, Secret>> secretParameter;
    QByteArray body;
    /// `host:port` to connect to instead. SNI, Host, authority and the certificate check still use the URL's host.
    QString connectTo;
    /// The URL of a proxy (`http://`, `socks5h://`) or of a jump host's tunnel (SshTunnel::proxyUrl()); empty for none.
    QString proxy;
    std::shared_ptr<const TlsTrust> tls;
    Milliseconds timeout{5000};               ///< for the whole exchange, from connecting to the last byte
    qint64 maxBody = qint64{8} * 1024 * 1024; ///< after decompression
    int maxRedirects = 0;                     ///< only within the same origin; other redirects are not followed
    bool freshConnection = false;             ///< neither reuse nor keep a connection
    /// Sends `body` as a mail to an `smtp://` or `smtps://` URL. With `tls`, encryption is required.
    std::shared_ptr<const MailEnvelope> mail = {};
    bool isConfidential = false; ///< the URL or the body holds a secret
};

class HttpClient;

/// An exchange in flight, owned by the caller. Destroying it cancels the exchange without delivering a result.
class HttpCall
{
public:
    virtual ~HttpCall() = default;
    /// Ends the exchange with NetFailure::Cancelled. The result is delivered from the event loop, never from inside
    /// this call.
    virtual void cancel() = 0;
};

/// An HTTP client using libcurl's multi interface in the Qt event loop. Keeps connections alive, and distributes hosts
/// over several multi handles, because libcurl scans its connection cache. Limits headers to 256 KiB in total and 300
/// lines; see HttpRequest for other limits. Uses no cookies, no netrc and no proxies from the environment, never
/// follows redirects to another origin, and always verifies certificates.
class HttpClient
{
public:
    using Finished = std::function<void(HttpResult &&)>;

    virtual ~HttpClient() = default;
    /// `finished` runs exactly once, from the event loop and never from inside start(), unless the call is destroyed
    /// first.
    [[nodiscard]] virtual std::unique_ptr<HttpCall> start(std::shared_ptr<const HttpRequest> request,
                                                          Finished finished) = 0;
    /// Prepares for at least this many targets by distributing the hosts over more handles if necessary. Call it before
    /// the first request if possible: a host that moves to another handle needs a new connection.
    virtual void expectTargets(int) {}
    /// Closes all kept connections, for example after the computer was suspended.
    virtual void closeConnections() = 0;

    /// `expectedTargets` determines the number of multi handles.
    static std::unique_ptr<HttpClient> make(Clock &clock, int expectedTargets = 8);
};

} // namespace rollcall
