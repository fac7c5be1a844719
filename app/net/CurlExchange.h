// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "net/BodyStream.h"
#include "net/CurlMail.h"
#include "net/PrivateNetwork.h"
#include "net/TlsHandshake.h"

#include <QHostAddress>
#include <curl/curl.h>

namespace rollcall {

class SocketPoll;

/// One curl easy handle with its options and callbacks; private to HttpClient. Options are set once per request and
/// kept, so that the next run of the same probe only restarts the handle.
class CurlExchange
{
public:
    enum class State { Idle, Queued, Running, Done };

    CurlExchange(SocketPoll &sockets, TlsSetups &setups);
    ~CurlExchange();
    CurlExchange(const CurlExchange &) = delete;
    CurlExchange &operator=(const CurlExchange &) = delete;

    CURL *easy() const { return m_easy; }
    const std::shared_ptr<const HttpRequest> &request() const { return m_request; }
    /// Identifies the address it connects to, for distributing hosts over multi handles: equal for all requests to that
    /// address.
    std::size_t place() const { return m_place; }

    /// Sets all options for `request`. Returns an error message for the user; empty if the request can be sent.
    QString setUp(std::shared_ptr<const HttpRequest> request);
    /// Resets the result; call before each run.
    void begin();
    /// Refuses the exchange if a proxy would pass its secret unencrypted to a public address. `done` runs at once if
    /// there is nothing to check, and never after `hostCheck` was reset. Call after begin().
    void checkRoute(const std::function<void()> &done);
    /// Takes the body of a successful answer from now on; call after begin().
    void setSink(BodySink sink) { m_sink = std::move(sink); }
    /// Fails the exchange with `problem`, the message from setUp().
    void refuse(const QString &problem);
    /// Called when the transfer has ended with `code`.
    void end(CURLcode code);
    /// Fails the exchange for a reason that does not come from curl.
    void fail(NetFailure failure, const QString &detail);
    void fail(const TlsFault &fault);
    /// Call once, after end() or fail().
    HttpResult takeResult() { return std::move(m_result); }
    const HttpResult &result() const { return m_result; }

    // Managed by the client.
    State state = State::Idle;
    std::size_t slot = 0;
    void *multi = nullptr;
    void *call = nullptr;
    std::unique_ptr<PrivateHostCheck> hostCheck;

private:
    class List
    {
    public:
        List() = default;
        ~List() { clear(); }
        List(const List &) = delete;
        List &operator=(const List &) = delete;
        void add(const QByteArray &text);
        void clear(); ///< wipes the memory first, as it may contain a token
        curl_slist *get() const { return m_first; }

    private:
        curl_slist *m_first = nullptr;
    };
    enum class Reading { StatusLine, Headers, InterimHeaders, Body };

    static size_t onHeader(char *bytes, size_t size, size_t count, void *self);
    static size_t onBody(char *bytes, size_t size, size_t count, void *self);
    static CURLcode onTlsContext(CURL *easy, void *context, void *self);
    static curl_socket_t onOpenSocket(void *self, curlsocktype type, curl_sockaddr *address);
    static int onReadyToSend(void *self, char *peer, char *local, int peerPort, int localPort);

    void setFixedOptions();
    QString setTarget(const HttpRequest &request);
    QString setHeaders(const HttpRequest &request);
    QString setTls(const HttpRequest &request);
    bool readHeader(QByteArrayView line);
    bool readBody(QByteArrayView bytes);
    bool passOn(QByteArrayView bytes);
    void readTimings();
    void endMail(CURLcode code);
    void explain(CURLcode code);
    void explainTls();
    TlsFault tlsFault(CURLcode code) const;
    void explainTransport(CURLcode code);
    void explainProxy();
    long osError() const;
    QString curlText() const;

    SocketPoll &m_sockets;
    TlsSetups &m_setups;
    CURL *m_easy;
    QList<QHostAddress> m_tried;
    std::shared_ptr<const HttpRequest> m_request;
    std::size_t m_place = 0;
    List m_headers;
    List m_connectTo;
    std::unique_ptr<CurlMail> m_mail; ///< null: HTTP
    QByteArray m_url;
    QString m_where; ///< `host:port`, for messages
    QString m_lastPeerAddress;
    QString m_lastLocalAddress;
    bool m_isTls = false;
    bool m_exposesSecret = false; ///< neither TLS nor ssh protects it
    std::array<char, CURL_ERROR_SIZE> m_errorText{};

    HttpResult m_result;
    Reading m_reading = Reading::StatusLine;
    int m_headerLines = 0;
    qint64 m_headerBytes = 0;
    qsizetype m_lastBodySize = 0;
    bool m_isHeaderTooLarge = false;
    bool m_isBodyTooLarge = false;
    BodySink m_sink;       ///< empty: the body goes into the result
    qint64 m_passedOn = 0; ///< bytes that the sink got
    bool m_isSinkDone = false;
    std::shared_ptr<const TlsPeer> m_peer;
    TlsFault m_ownFault; ///< a problem with this computer's TLS files
};

} // namespace rollcall
