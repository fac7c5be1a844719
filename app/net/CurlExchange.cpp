// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "net/CurlExchange.h"

#include "base/ProgramVersion.h"
#include "base/Url.h"
#include "net/Certificates.h"
#include "net/ProxySocket.h"
#include "platform/LocalAddress.h"

#include "platform/SocketPoll.h"

#include <QHash>
#include <cerrno>
#include <cstring>
#include <openssl/crypto.h>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 MostHeaderBytes = 256LL * 1024;
constexpr int MostHeaderLines = 300;
/// Most answers are a ping of a few hundred bytes, and each cached handle keeps its buffer: 16 KiB each would be 160 MB
/// at 10,000 hosts. Only requests that allow a large body (metrics) get the larger buffer.
constexpr long SmallBuffer = 4L * 1024;
constexpr long LargeBuffer = 16L * 1024;
constexpr qint64 LargeBody = 8LL * 1024 * 1024;

/// Whether a header name or method consists of valid characters (a token in RFC 9110).
bool isToken(QByteArrayView text)
{
    constexpr QByteArrayView others = "!#$%&'*+-.^_`|~";
    return !text.isEmpty() && std::all_of(text.begin(), text.end(), [&](char c) {
        return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || others.contains(c);
    });
}

bool isHeaderValue(QByteArrayView text)
{
    return std::none_of(text.begin(), text.end(), [](char c) { return c == '\r' || c == '\n' || c == '\0'; });
}

/// Splits `host:port` or `[v6]:port`. The port is 0 if it is missing or invalid.
std::pair<QString, int> splitHostPort(const QString &text)
{
    const qsizetype colon = text.lastIndexOf(u':');
    const QString host = text.left(colon);
    if (colon <= 0 || (host.contains(u':') && !(host.startsWith(u'[') && host.endsWith(u']'))))
        return {};
    bool isNumber = false;
    const int port = text.mid(colon + 1).toInt(&isNumber);
    return {host, isNumber && port > 0 && port <= 65535 ? port : 0};
}

/// nginx completes the handshake without a client certificate, and then refuses with an HTTP answer.
bool isAboutClientCertificate(QByteArrayView body)
{
    return body.contains("No required SSL certificate was sent") || body.contains("The SSL certificate error");
}

int closeSocket(void *sockets, curl_socket_t socket)
{
    static_cast<SocketPoll *>(sockets)->close(socket);
    return 0;
}

} // namespace

curl_socket_t CurlExchange::onOpenSocket(void *self, curlsocktype, curl_sockaddr *address)
{
    auto &exchange = *static_cast<CurlExchange *>(self);
    exchange.m_tried.append(QHostAddress(&address->addr));
    return exchange.m_sockets.open(address->family, address->socktype, address->protocol);
}

void CurlExchange::List::add(const QByteArray &text)
{
    m_first = curl_slist_append(m_first, text.constData());
}

void CurlExchange::List::clear()
{
    for (curl_slist *item = m_first; item; item = item->next)
        OPENSSL_cleanse(item->data, std::strlen(item->data));
    curl_slist_free_all(std::exchange(m_first, nullptr));
}

CurlExchange::CurlExchange(SocketPoll &sockets, TlsSetups &setups)
    : m_sockets(sockets), m_setups(setups), m_easy(curl_easy_init())
{
    setFixedOptions();
}

CurlExchange::~CurlExchange()
{
    curl_easy_cleanup(m_easy);
}

void CurlExchange::setFixedOptions()
{
    const auto set = [this](CURLoption option, auto value) { curl_easy_setopt(m_easy, option, value); };
    set(CURLOPT_PRIVATE, static_cast<void *>(this));
    set(CURLOPT_ERRORBUFFER, m_errorText.data());
    set(CURLOPT_HEADERFUNCTION, &CurlExchange::onHeader);
    set(CURLOPT_HEADERDATA, static_cast<void *>(this));
    set(CURLOPT_WRITEFUNCTION, &CurlExchange::onBody);
    set(CURLOPT_WRITEDATA, static_cast<void *>(this));
    set(CURLOPT_OPENSOCKETFUNCTION, &CurlExchange::onOpenSocket);
    set(CURLOPT_OPENSOCKETDATA, static_cast<void *>(this));
    set(CURLOPT_CLOSESOCKETFUNCTION, &closeSocket);
    set(CURLOPT_CLOSESOCKETDATA, static_cast<void *>(&m_sockets));
    set(CURLOPT_NOSIGNAL, 1L);
    set(CURLOPT_PROTOCOLS_STR, "http,https");
    set(CURLOPT_FOLLOWLOCATION, 0L);
    set(CURLOPT_HTTP09_ALLOWED, 0L);
    // Over HTTP/2, libcurl 7.88 stalls on large answers, and can overrun its buffer.
    set(CURLOPT_HTTP_VERSION, long(CURL_HTTP_VERSION_1_1));
    set(CURLOPT_PATH_AS_IS, 1L);
    set(CURLOPT_DISALLOW_USERNAME_IN_URL, 1L);
    set(CURLOPT_NETRC, long(CURL_NETRC_IGNORED));
    set(CURLOPT_NOPROXY, "");
    set(CURLOPT_HEADEROPT, long(CURLHEADER_SEPARATE));
    set(CURLOPT_SUPPRESS_CONNECT_HEADERS, 1L);
    set(CURLOPT_ACCEPT_ENCODING, "");
    set(CURLOPT_USERAGENT, QByteArray("rollcall/").append(programVersion()).constData());
    // After each exchange curl scans all cached names, which at 300 hosts costs more than the exchange itself. Kept
    // connections do not need the cache, and new ones should not use an outdated address.
    set(CURLOPT_DNS_CACHE_TIMEOUT, 1L);
    // Otherwise curl waits for a pending name lookup before it releases a request, and blocks the main thread.
    set(CURLOPT_QUICK_EXIT, 1L);
    set(CURLOPT_SSL_CTX_FUNCTION, &CurlExchange::onTlsContext);
    set(CURLOPT_SSL_CTX_DATA, static_cast<void *>(this));
    set(CURLOPT_PREREQFUNCTION, &CurlExchange::onReadyToSend);
    set(CURLOPT_PREREQDATA, static_cast<void *>(this));
    // A resumed session shows no certificate chain, so there would be nothing to verify.
    set(CURLOPT_SSL_SESSIONID_CACHE, 0L);
    set(CURLOPT_CAINFO, static_cast<char *>(nullptr)); // TlsSetup provides the roots
}

QString CurlExchange::setUp(std::shared_ptr<const HttpRequest> request)
{
    m_request = std::move(request);
    const HttpRequest &asked = *m_request;
    if (QString problem = setTarget(asked); !problem.isEmpty())
        return problem;
    if (QString problem = setHeaders(asked); !problem.isEmpty())
        return problem;
    return m_isTls ? setTls(asked) : QString();
}

void CurlExchange::checkRoute(const std::function<void()> &done)
{
    if (state != State::Queued || !m_exposesSecret || m_request->proxy.isEmpty())
        return done();
    const QString host =
        m_request->connectTo.isEmpty() ? m_request->url.host() : splitHostPort(m_request->connectTo).first;
    hostCheck =
        std::make_unique<PrivateHostCheck>(QStringList{host}, m_request->timeout, [this, done](const QString &refusal) {
            if (!refusal.isEmpty()) {
                refuse(refusal);
                state = State::Done;
            }
            done();
        });
}

QString CurlExchange::setTarget(const HttpRequest &request)
{
    const auto set = [this](CURLoption option, auto value) { curl_easy_setopt(m_easy, option, value); };
    const QUrl &url = request.url;
    const QString scheme = url.scheme();
    m_isTls = scheme == "https"_L1 || request.mail; // STARTTLS may follow
    m_exposesSecret = !m_isTls && !isTunnel(request.proxy) &&
                      (!request.secretHeaders.empty() || request.secretParameter || request.isConfidential);
    if (!url.isValid() || url.host().isEmpty() || (!m_isTls && scheme != "http"_L1))
        return u"the URL is not an http:// or https:// URL with a host"_s;
    if (!url.userInfo().isEmpty())
        return u"the URL holds a user or a password; give them by reference instead"_s;
    m_url = url.toEncoded(QUrl::FullyEncoded | QUrl::RemoveFragment);
    if (const auto &secret = request.secretParameter) {
        m_url += (url.hasQuery() ? '&' : '?') + secret->first.toPercentEncoding() + '=' +
                 secret->second.reveal().toPercentEncoding();
    }
    set(CURLOPT_URL, m_url.constData());

    const int urlPort = request.mail ? url.port(scheme == "smtps"_L1 ? 465 : 25) : httpPortOf(url);
    m_where = url.host() + u':' + QString::number(urlPort);
    if (!request.connectTo.isEmpty()) {
        const auto [host, port] = splitHostPort(request.connectTo);
        if (host.isEmpty() || port == 0)
            return u"connectTo is not host:port"_s;
        m_where = request.connectTo;
        m_connectTo.add("::" + host.toUtf8() + ':' + QByteArray::number(port));
        set(CURLOPT_CONNECT_TO, m_connectTo.get());
    }
    m_place = qHash(m_where, 0);

    if (!request.proxy.isEmpty()) {
        const QString proxyScheme = QUrl(request.proxy).scheme();
        if (proxyScheme != "http"_L1 && proxyScheme != "socks5h"_L1 && proxyScheme != "socks5"_L1)
            return u"the proxy is not an http:// or socks5h:// URL"_s;
    }
    set(CURLOPT_PROXY, request.proxy.toUtf8().constData()); // empty: no proxy, even if the environment sets one

    if (!isToken(request.method))
        return u"the method is not one word"_s;
    if (request.mail) {
        m_mail = std::make_unique<CurlMail>(m_easy, request);
    } else if (request.method == "HEAD") {
        set(CURLOPT_NOBODY, 1L);
    } else if (!request.body.isEmpty() || request.method == "POST") {
        set(CURLOPT_POSTFIELDS, request.body.constData());
        set(CURLOPT_POSTFIELDSIZE_LARGE, curl_off_t(request.body.size()));
        set(CURLOPT_CUSTOMREQUEST, request.method.constData());
    } else if (request.method != "GET") {
        set(CURLOPT_CUSTOMREQUEST, request.method.constData());
    }
    set(CURLOPT_TIMEOUT_MS, long(std::clamp<qint64>(request.timeout.count(), 1, 24LL * 3600 * 1000)));
    set(CURLOPT_BUFFERSIZE, request.maxBody > LargeBody ? LargeBuffer : SmallBuffer);
    if (request.freshConnection) {
        set(CURLOPT_FRESH_CONNECT, 1L);
        set(CURLOPT_FORBID_REUSE, 1L);
    }
    return {};
}

QString CurlExchange::setHeaders(const HttpRequest &request)
{
    bool hasContentType = false;
    const auto add = [&](const QByteArray &name, const QByteArray &value) {
        if (!isToken(name) || !isHeaderValue(value))
            return false;
        hasContentType = hasContentType || name.compare("Content-Type", Qt::CaseInsensitive) == 0;
        QByteArray line = name + (value.isEmpty() ? ";" : ": ") + value; // curl's syntax for an empty value
        m_headers.add(line);
        OPENSSL_cleanse(line.data(), size_t(line.size()));
        return true;
    };
    for (const HttpHeader &header : request.headers) {
        if (!add(header.name, header.value))
            return u"a header has characters that a header cannot have"_s;
    }
    for (const auto &[name, secret] : request.secretHeaders) {
        if (!add(name, secret.reveal()))
            return u"a secret header has characters that a header cannot have: is there a line break in the secret?"_s;
    }
    if (!request.body.isEmpty()) {
        m_headers.add("Expect:"); // avoids an extra round trip before the body
        if (!hasContentType)
            m_headers.add("Content-Type:"); // removes curl's default, the form type
    }
    if (m_headers.get())
        curl_easy_setopt(m_easy, CURLOPT_HTTPHEADER, m_headers.get());
    return {};
}

QString CurlExchange::setTls(const HttpRequest &request)
{
    const auto set = [this](CURLoption option, auto value) { curl_easy_setopt(m_easy, option, value); };
    const QString pin = request.tls ? request.tls->pin : QString();
    if (!pin.isEmpty() && !isKeyPin(pin))
        return u"the pin is not sha256// and 44 characters of base64"_s;
    set(CURLOPT_SSL_VERIFYPEER, 1L); // calls TlsSetup::judge(), which also handles pins
    set(CURLOPT_SSL_VERIFYHOST, pin.isEmpty() ? 2L : 0L);
    // Not a real folder: onTlsContext() replaces whatever curl would load from it. But curl compares this option, and
    // so reuses a connection only for requests with the same trust settings.
    const auto setup = m_setups.of(request.tls);
    set(CURLOPT_CAPATH, setup->key().constData());
    m_ownFault = setup->fault();
    return describe(m_ownFault, m_where, nullptr);
}

void CurlExchange::begin()
{
    m_result = {};
    m_tried.clear();
    if (m_mail)
        m_mail->rewind();
    m_reading = Reading::StatusLine;
    m_headerBytes = 0;
    m_headerLines = 0;
    m_isHeaderTooLarge = false;
    m_isBodyTooLarge = false;
    m_sink = nullptr;
    m_passedOn = 0;
    m_isSinkDone = false;
    m_errorText.front() = '\0';
    m_peer.reset();
}

size_t CurlExchange::onHeader(char *bytes, size_t size, size_t count, void *self)
{
    const size_t length = size * count;
    return static_cast<CurlExchange *>(self)->readHeader({bytes, qsizetype(length)}) ? length : 0;
}

size_t CurlExchange::onBody(char *bytes, size_t size, size_t count, void *self)
{
    const size_t length = size * count;
    return static_cast<CurlExchange *>(self)->readBody({bytes, qsizetype(length)}) ? length : 0;
}

CURLcode CurlExchange::onTlsContext(CURL *, void *context, void *self)
{
    auto *exchange = static_cast<CurlExchange *>(self);
    const HttpRequest &request = *exchange->m_request;
    const auto setup = exchange->m_setups.of(request.tls);
    exchange->m_peer = watchHandshake(static_cast<SSL_CTX *>(context), setup, request.url.host());
    return setup->fault().isNone() ? CURLE_OK : CURLE_SSL_CERTPROBLEM;
}

/// Runs before each request, also on a kept connection. With a proxy, `peer` is the proxy's address.
int CurlExchange::onReadyToSend(void *self, char *peer, char *, int, int) // NOLINT(readability-non-const-parameter)
{
    auto *exchange = static_cast<CurlExchange *>(self);
    if (exchange->m_exposesSecret && !isPrivateAddress(QHostAddress(QString::fromLatin1(peer))))
        return CURL_PREREQFUNC_ABORT;
    curl_tlssessioninfo *session = nullptr;
    if (curl_easy_getinfo(exchange->m_easy, CURLINFO_TLS_SSL_PTR, &session) == CURLE_OK && session &&
        session->backend == CURLSSLBACKEND_OPENSSL && session->internals)
        exchange->m_peer = peerOf(static_cast<SSL *>(session->internals));
    return CURL_PREREQFUNC_OK;
}

bool CurlExchange::readHeader(QByteArrayView line)
{
    m_headerBytes += line.size();
    if (m_headerBytes > MostHeaderBytes || ++m_headerLines > MostHeaderLines) {
        m_isHeaderTooLarge = true;
        return false;
    }
    if (m_mail) {
        m_mail->hear(line);
        return true;
    }
    switch (m_reading) {
    case Reading::StatusLine: {
        // Interim answers (1xx) precede the actual one; their headers do not belong to it.
        const qsizetype space = line.indexOf(' ');
        m_reading = space > 0 && line.sliced(space + 1).startsWith('1') ? Reading::InterimHeaders : Reading::Headers;
        m_result.head.reserve(512);
        return true;
    }
    case Reading::InterimHeaders:
        if (line == "\r\n" || line == "\n")
            m_reading = Reading::StatusLine;
        return true;
    case Reading::Headers:
        if (line == "\r\n" || line == "\n")
            m_reading = Reading::Body;
        else
            m_result.head.append(line);
        return true;
    case Reading::Body:
        return true; // trailers: count towards the limit, but are ignored as headers
    }
    Q_UNREACHABLE();
}

bool CurlExchange::passOn(QByteArrayView bytes)
{
    const qint64 room = m_request->maxBody - m_passedOn;
    m_isBodyTooLarge = bytes.size() > room;
    const QByteArrayView piece = m_isBodyTooLarge ? bytes.first(qsizetype(std::max<qint64>(room, 0))) : bytes;
    m_passedOn += piece.size();
    m_isSinkDone = !piece.isEmpty() && !m_sink(piece);
    return !m_isBodyTooLarge && !m_isSinkDone;
}

bool CurlExchange::readBody(QByteArrayView bytes)
{
    if (m_sink) {
        long status = 0;
        curl_easy_getinfo(m_easy, CURLINFO_RESPONSE_CODE, &status);
        if (status >= 200 && status < 300)
            return passOn(bytes);
    }
    QByteArray &body = m_result.body;
    if (body.isEmpty())
        body.reserve(std::max<qsizetype>(m_lastBodySize, bytes.size()));
    const qint64 room = m_request->maxBody - body.size();
    if (bytes.size() > room) {
        body.append(bytes.first(qsizetype(std::max<qint64>(room, 0))));
        m_isBodyTooLarge = true;
        return false;
    }
    body.append(bytes);
    return true;
}

void CurlExchange::readTimings()
{
    const auto time = [this](CURLINFO which) {
        curl_off_t value = 0;
        curl_easy_getinfo(m_easy, which, &value);
        return std::chrono::microseconds(value);
    };
    long connects = 0;
    curl_easy_getinfo(m_easy, CURLINFO_NUM_CONNECTS, &connects);
    if (connects > 0) { // 0: a kept connection was used, so these phases did not happen
        m_result.timings.nameLookup = time(CURLINFO_NAMELOOKUP_TIME_T);
        m_result.timings.connect = time(CURLINFO_CONNECT_TIME_T);
        m_result.timings.tls = time(CURLINFO_APPCONNECT_TIME_T);
    }
    m_result.timings.firstByte = time(CURLINFO_STARTTRANSFER_TIME_T);
    m_result.timings.total = time(CURLINFO_TOTAL_TIME_T);
}

void CurlExchange::endMail(CURLcode code)
{
    m_result.body = m_mail->reply();
    if (code == CURLE_OK) {
        if (!m_mail->refused().isEmpty())
            m_result.detail = u"the mail server refused the recipient "_s + m_mail->refused().join(u", ");
        return;
    }
    if (const QString failure = m_mail->failure(code); !failure.isEmpty())
        return fail(NetFailure::Closed, failure);
    if (!m_result.body.startsWith("354")) // that reply shows that the message was handed over
        m_result.body.clear();
    explain(code);
}

void CurlExchange::end(CURLcode code)
{
    readTimings();
    if (m_peer)
        m_result.certificate = m_peer->verdict.certificate;
    if (m_mail)
        return endMail(code);
    long value = 0;
    curl_easy_getinfo(m_easy, CURLINFO_RESPONSE_CODE, &value);
    m_result.status = int(value);
    value = 0;
    curl_easy_getinfo(m_easy, CURLINFO_HTTP_VERSION, &value);
    m_result.httpVersion = value == CURL_HTTP_VERSION_1_0 ? 10 : value == CURL_HTTP_VERSION_1_1 ? 11 : 0;
    // The address is usually the same as last time; then the string is shared.
    const auto take = [this](CURLINFO info, QString &last, QString &address) {
        char *text = nullptr;
        curl_easy_getinfo(m_easy, info, &text);
        if (!text || !*text)
            return;
        if (last != QLatin1StringView(text))
            last = QString::fromLatin1(text);
        address = last;
    };
    // With a tunnel curl reports the local socket. The addresses that the jump host used are unknown.
    if (!isTunnel(m_request->proxy)) {
        take(CURLINFO_PRIMARY_IP, m_lastPeerAddress, m_result.peerAddress);
        take(CURLINFO_LOCAL_IP, m_lastLocalAddress, m_result.localAddress);
        // curl names no address that it could not connect to.
        if (m_tried.size() > 1)
            m_tried.removeIf([](const QHostAddress &each) { return each.protocol() != QHostAddress::IPv4Protocol; });
        if (m_result.peerAddress.isEmpty() && m_tried.size() == 1 && m_request->proxy.isEmpty())
            m_result.peerAddress = m_tried.front().toString();
        // A kept connection knows only the address that it was opened from, which may be that of a VPN that is gone.
        if (code == CURLE_OPERATION_TIMEDOUT && m_request->proxy.isEmpty()) {
            const QString host =
                m_request->connectTo.isEmpty() ? m_request->url.host() : splitHostPort(m_request->connectTo).first;
            m_result.localAddress = localAddressTowards(m_result.peerAddress.isEmpty() ? host : m_result.peerAddress);
        }
    }
    m_lastBodySize = std::min<qsizetype>(m_result.body.size(), 256LL * 1024);
    if (m_result.status >= 300 && m_result.status < 400)
        m_result.redirectTo = QString::fromUtf8(m_result.header("Location")).left(4096);
    if (code != CURLE_OK)
        explain(code);
    else if (m_result.status == 400 && m_peer && m_peer->talk.wantsCertificate &&
             isAboutClientCertificate(m_result.body))
        fail(m_peer->setup->clientFault(u"HTTP 400"_s));
    else if (m_reading != Reading::Body) // curl accepts a header that ends early as complete
        fail(NetFailure::Closed, u"%1 closed the connection before the header was complete"_s.arg(m_where));
    else if (m_result.status == 407 && !m_request->proxy.isEmpty())
        fail(NetFailure::ProxyFailed, u"the proxy wants a user and a password"_s);
}

void CurlExchange::refuse(const QString &problem)
{
    fail(NetFailure::BadRequest, problem);
    m_result.tlsFault = m_ownFault;
}

void CurlExchange::fail(const TlsFault &fault)
{
    fail(failureOf(fault.reason), describe(fault, m_where, m_result.certificate.get()));
    m_result.tlsFault = fault;
}

void CurlExchange::fail(NetFailure failure, const QString &detail)
{
    m_result.failure = failure;
    m_result.detail = detail;
}

} // namespace rollcall
