// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "net/WebSocket.h"

#include "base/Url.h"
#include "net/ProxySocket.h"
#include "net/QtTls.h"
#include "net/Relay.h"

#include <QNetworkRequest>
#include <QRegularExpression>
#include <QWebSocket>

namespace rollcall {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

/// The HTTP status in Qt's error message about an answer other than 101. Qt offers no other access to it. (These
/// messages are never translated in this program.)
int statusIn(const QString &text)
{
    if (text.contains("Unknown error condition"_L1)) // Qt's text for status 400
        return 400;
    static const QRegularExpression pattern(u"http status code: ([1-5][0-9]{2}) "_s);
    return pattern.match(text).captured(1).toInt();
}

/// A WebSocket based on QWebSocket. Events are queued, so that none is delivered from inside a call.
class QtWebSocket final : public WebSocket
{
public:
    QtWebSocket(Clock &clock, TlsSetups &setups, std::shared_ptr<const WebSocketRequest> request, Events events)
        : m_clock(clock),
          m_setups(setups),
          m_request(std::move(request)),
          m_events(std::move(events)),
          m_socket(std::make_unique<QWebSocket>(QString(), QWebSocketProtocol::VersionLatest)),
          m_timer(clock.makeTimer([this] { timerFired(); }))
    {
        m_timer->startAt(clock.now() + std::max(m_request->timeout, 1ms));
        start();
    }

    ~QtWebSocket() override { drop(); }

    bool isOpen() const override { return m_isOpen && !m_isEnding; }

    void send(const QByteArray &text) override
    {
        if (isOpen())
            m_socket->sendTextMessage(QString::fromUtf8(text));
    }

    void close() override
    {
        if (m_isEnding)
            return;
        WebSocketEnd end;
        end.failure = NetFailure::Cancelled;
        end.detail = u"closed from this side"_s;
        endLater(std::move(end));
    }

private:
    void start()
    {
        QUrl url = m_request->url;
        url.setUserInfo({});
        url.setFragment({});
        const bool isTls = url.scheme() == "https"_L1 || url.scheme() == "wss"_L1;
        m_where = url.host() + u':' + QString::number(httpPortOf(url));
        const QString name = url.host();
        url.setScheme(isTls ? u"wss"_s : u"ws"_s);
        if (name.isEmpty() || !url.isValid()) {
            fail(NetFailure::BadRequest, u"the URL is not usable"_s);
            return;
        }
        if (!prepareWay(url))
            return;
        QNetworkRequest request(url);
        for (const HttpHeader &header : m_request->headers)
            request.setRawHeader(header.name, header.value);
        for (const auto &[header, value] : m_request->secretHeaders)
            request.setRawHeader(header, value.reveal());
        m_socket->setMaxAllowedIncomingFrameSize(MaxMessage);
        m_socket->setMaxAllowedIncomingMessageSize(MaxMessage);
        if (isTls && !prepareTls(name))
            return;
        listen();
        m_socket->open(request);
        if (isTls)
            guardTls();
    }

    /// QWebSocket takes both the `Host` header and the address to connect to from the URL. Connecting elsewhere
    /// requires a relay, and so does telling a proxy's refusal from the node's, or seeing where a name leads before
    /// a secret is sent.
    bool prepareWay(const QUrl &url)
    {
        const bool exposesSecret =
            url.scheme() == "ws"_L1 && !m_request->secretHeaders.empty() && !isTunnel(m_request->proxy);
        QUrl place = url;
        if (!m_request->connectTo.isEmpty()) {
            m_where = m_request->connectTo;
            place = QUrl(u"ws://"_s + m_request->connectTo);
            if (place.host().isEmpty() || place.port() <= 0) {
                fail(NetFailure::BadRequest, u"connectTo is not HOST:PORT"_s);
                return false;
            }
        } else if (m_request->proxy.isEmpty() && (!exposesSecret || isPrivateAddress(QHostAddress(url.host())))) {
            m_socket->setProxy(qtProxy(m_request->proxy));
            return true;
        }
        const int port = place.port(url.scheme() == "wss"_L1 ? 443 : 80);
        m_relay = std::make_unique<Relay>(place.host(), static_cast<quint16>(port), m_request->proxy);
        if (!m_relay->isListening()) {
            fail(NetFailure::BadRequest, u"this program has no port or file descriptor left"_s);
            return false;
        }
        if (exposesSecret)
            m_relay->requirePrivateAddress(m_request->timeout / 2);
        m_socket->setProxy(m_relay->proxy());
        return true;
    }

    /// All signals are queued. Those still pending when this object is destroyed are discarded.
    void listen()
    {
        QWebSocket *socket = m_socket.get();
        const std::weak_ptr<QtWebSocket *> weak = m_self;
        QObject::connect(
            socket, &QWebSocket::connected, socket,
            [weak] {
                if (const auto self = weak.lock())
                    (*self)->opened();
            },
            Qt::QueuedConnection);
        QObject::connect(
            socket, &QWebSocket::textMessageReceived, socket,
            [weak](const QString &text) {
                if (const auto self = weak.lock())
                    (*self)->received(text.toUtf8());
            },
            Qt::QueuedConnection);
        QObject::connect(
            socket, &QWebSocket::disconnected, socket,
            [weak] {
                if (const auto self = weak.lock())
                    (*self)->closed();
            },
            Qt::QueuedConnection);
#if QT_VERSION >= QT_VERSION_CHECK(6, 5, 0)
        const auto errorOccurred = &QWebSocket::errorOccurred;
#else
        const auto errorOccurred = qOverload<QAbstractSocket::SocketError>(&QWebSocket::error);
#endif
        QObject::connect(
            socket, errorOccurred, socket,
            [weak](QAbstractSocket::SocketError error) {
                if (const auto self = weak.lock())
                    (*self)->failed(error);
            },
            Qt::QueuedConnection);
    }

    bool prepareTls(const QString &name)
    {
        const auto setup = m_setups.of(m_request->tls);
        if (!setup->fault().isNone()) {
            WebSocketEnd end;
            explainTls(setup->fault(), end);
            endLater(std::move(end));
            return false;
        }
        m_tls = std::make_unique<QtTls>(setup, name);
        m_socket->setSslConfiguration(m_tls->configuration());
        return true;
    }

    /// QWebSocket gives no access to the peer's certificate, but the socket inside it does.
    void guardTls()
    {
        // This Qt version works differently from the one supported here. Better to fail than to accept an unverified
        // peer.
        if (!m_tls->guard(*m_socket))
            fail(NetFailure::BadRequest, u"this Qt offers no way to check the peer's certificate"_s);
    }

    /// For a connection that failed; `words` is the socket's error message.
    TlsFault tlsFault(const QString &words) const
    {
        return m_tls && !m_isOpen ? m_tls->fault(words) : TlsFault{};
    }

    void explainTls(const TlsFault &fault, WebSocketEnd &end) const
    {
        end.failure = failureOf(fault.reason);
        end.detail = describe(fault, m_where, m_tls ? m_tls->certificate().get() : nullptr);
        end.tlsFault = fault;
    }

    void opened()
    {
        if (m_isEnding)
            return;
        m_isOpen = true;
        m_timer->stop();
        const auto tell = m_events.opened; // the owner may destroy this object here
        if (tell)
            tell();
    }

    void received(const QByteArray &text)
    {
        if (!isOpen())
            return;
        const auto tell = m_events.received;
        if (tell)
            tell(text);
    }

    void failed(QAbstractSocket::SocketError error)
    {
        if (m_isEnding)
            return;
        WebSocketEnd end;
        const QString text = m_socket->errorString();
        const int status = m_isOpen ? 0 : statusIn(text);
        if (status != 0) {
            end.failure = NetFailure::None;
            end.status = status;
            end.detail = u"%1 answers the upgrade with HTTP %2"_s.arg(m_where, QString::number(status));
        } else if (const TlsFault fault = tlsFault(text); !fault.isNone()) {
            explainTls(fault, end);
        } else {
            explain(m_relay ? m_relay->error().value_or(error) : error, end);
        }
        finish(std::move(end));
    }

    void explain(QAbstractSocket::SocketError error, WebSocketEnd &end) const
    {
        // Qt reports a proxy's refusal, such as 403 or 503, as if it were the node's.
        const bool isViaProxy = m_relay && !m_request->proxy.isEmpty() && !isTunnel(m_request->proxy);
        if (isViaProxy && m_relay->error() && error != QAbstractSocket::SocketTimeoutError) {
            end.failure = NetFailure::ProxyFailed;
            end.detail = notConnectedText(m_request->proxy, m_where);
            return;
        }
        switch (error) { // NOLINT: the default handles all other errors
        case QAbstractSocket::ConnectionRefusedError:
            // Qt also reports this error for an answer that is not an upgrade.
            end.failure = hasConnected() ? NetFailure::NotHttp : NetFailure::Refused;
            end.detail = end.failure == NetFailure::Refused
                             ? u"%1 refuses the connection"_s.arg(m_where)
                             : u"what %1 answers to the upgrade is no WebSocket"_s.arg(m_where);
            return;
        case QAbstractSocket::HostNotFoundError:
            end.failure = NetFailure::NameNotFound;
            end.detail = u"the name of %1 does not resolve"_s.arg(m_where);
            return;
        case QAbstractSocket::SocketTimeoutError:
            end.failure = NetFailure::Timeout;
            end.detail = u"%1 did not answer"_s.arg(m_where);
            return;
        case QAbstractSocket::RemoteHostClosedError:
            end.failure = NetFailure::Closed;
            end.detail = m_relay && !m_relay->hasConnected() ? notConnectedText(m_request->proxy, m_where)
                                                             : u"%1 closed the connection"_s.arg(m_where);
            return;
        case QAbstractSocket::SslHandshakeFailedError:
        case QAbstractSocket::SslInternalError:
        case QAbstractSocket::SslInvalidUserDataError:
            end.failure = NetFailure::TlsFailed;
            end.detail = u"the TLS handshake with %1 failed"_s.arg(m_where);
            return;
        case QAbstractSocket::ProxyAuthenticationRequiredError:
        case QAbstractSocket::ProxyConnectionRefusedError:
        case QAbstractSocket::ProxyConnectionClosedError:
        case QAbstractSocket::ProxyConnectionTimeoutError:
        case QAbstractSocket::ProxyNotFoundError:
        case QAbstractSocket::ProxyProtocolError:
            end.failure = NetFailure::ProxyFailed;
            end.detail = isTunnel(m_request->proxy) ? u"the way to %1 failed: %2"_s.arg(m_where, closedTunnelText())
                                                    : u"the way to %1 through the proxy failed"_s.arg(m_where);
            return;
        default:
            end.failure = NetFailure::NoRoute;
            end.detail = u"this machine cannot connect to %1"_s.arg(m_where);
            return;
        }
    }

    bool hasConnected() const
    {
        return m_relay ? m_relay->hasConnected() : m_socket->isValid() || m_socket->peerPort() != 0;
    }

    void closed()
    {
        if (m_isEnding)
            return;
        WebSocketEnd end;
        const int code = static_cast<int>(m_socket->closeCode());
        // If the connection was never established, the error is only available afterwards.
        if (!m_isOpen && m_socket->error() != QAbstractSocket::UnknownSocketError) {
            failed(m_socket->error());
            return;
        }
        if (const TlsFault fault = tlsFault({}); !fault.isNone()) {
            explainTls(fault, end);
        } else if (code == QWebSocketProtocol::CloseCodeTooMuchData) {
            end.failure = NetFailure::TooLarge;
            end.closeCode = code;
            end.detail = u"a message of %1 is larger than %2 bytes"_s.arg(m_where, QString::number(MaxMessage));
        } else {
            end.closeCode = m_isOpen && code != QWebSocketProtocol::CloseCodeAbnormalDisconnection ? code : 0;
            end.detail = u"%1 closed the WebSocket"_s.arg(m_where);
        }
        finish(std::move(end));
    }

    void timerFired()
    {
        if (m_pending) {
            deliver(std::move(*std::exchange(m_pending, nullptr)));
            return;
        }
        WebSocketEnd end;
        end.failure = NetFailure::Timeout;
        end.detail =
            u"%1 did not answer the upgrade within %2 ms"_s.arg(m_where, QString::number(m_request->timeout.count()));
        finish(std::move(end));
    }

    void fail(NetFailure failure, const QString &detail)
    {
        WebSocketEnd end;
        end.failure = failure;
        end.detail = detail;
        endLater(std::move(end));
    }

    /// Deferred by timer, which never fires inside startAt().
    void endLater(WebSocketEnd &&end)
    {
        m_isEnding = true;
        end.wasOpen = m_isOpen;
        m_pending = std::make_unique<WebSocketEnd>(std::move(end));
        drop();
        m_timer->startAt(m_clock.now());
    }

    void finish(WebSocketEnd &&end)
    {
        if (m_relay && !m_relay->refusal().isEmpty()) { // the socket only sees that the relay hung up
            end.failure = NetFailure::BadRequest;
            end.detail = m_relay->refusal();
        }
        m_isEnding = true;
        end.wasOpen = m_isOpen;
        end.certificate = m_tls ? m_tls->certificate() : nullptr;
        drop();
        deliver(std::move(end));
    }

    void deliver(WebSocketEnd &&end)
    {
        m_timer->stop();
        const auto tell = std::exchange(m_events.closed, nullptr);
        if (tell)
            tell(std::move(end)); // the owner may destroy this object here
    }

    void drop()
    {
        m_self.reset();
        if (!m_socket)
            return;
        m_socket->disconnect();
        if (m_isOpen)
            m_socket->close(QWebSocketProtocol::CloseCodeGoingAway);
        else
            m_socket->abort();
        m_socket.release()->deleteLater(); // this may run inside one of its signals
        if (m_relay)
            m_relay.release()->leave();
    }

    Clock &m_clock;
    TlsSetups &m_setups;
    std::shared_ptr<const WebSocketRequest> m_request;
    Events m_events;
    QString m_where;
    std::shared_ptr<QtWebSocket *> m_self = std::make_shared<QtWebSocket *>(this);
    std::unique_ptr<QWebSocket> m_socket;
    std::unique_ptr<Relay> m_relay; ///< if the address differs from the URL's or a tunnel is used
    std::unique_ptr<Timer> m_timer;
    std::unique_ptr<WebSocketEnd> m_pending;
    std::unique_ptr<QtTls> m_tls;
    bool m_isOpen = false;
    bool m_isEnding = false;
};

class QtWebSocketClient final : public WebSocketClient
{
public:
    explicit QtWebSocketClient(Clock &clock) : m_clock(clock) {}

    std::unique_ptr<WebSocket> open(std::shared_ptr<const WebSocketRequest> request, WebSocket::Events events) override
    {
        return std::make_unique<QtWebSocket>(m_clock, m_setups, std::move(request), std::move(events));
    }

private:
    Clock &m_clock;
    TlsSetups m_setups;
};

} // namespace

std::unique_ptr<WebSocketClient> WebSocketClient::make(Clock &clock)
{
    return std::make_unique<QtWebSocketClient>(clock);
}

} // namespace rollcall
