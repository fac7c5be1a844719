// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Translates curl's error codes into NetFailure and a message that says what to fix. curl's own messages are only
// quoted if they come from a library or a proxy, and so cannot contain parts of the request.
#include "net/CurlExchange.h"

#include "net/Hang.h"
#include "net/Hanging.h"
#include "net/ProxySocket.h"
#include "platform/Process.h"

#include <cerrno>

namespace rollcall {

using namespace Qt::StringLiterals;

long CurlExchange::osError() const
{
    long error = 0;
    curl_easy_getinfo(m_easy, CURLINFO_OS_ERRNO, &error);
    return error;
}

QString CurlExchange::curlText() const
{
    return QString::fromUtf8(m_errorText.data()).trimmed();
}

void CurlExchange::explain(CURLcode code)
{
    if (const TlsFault fault = tlsFault(code); !fault.isNone()) {
        fail(fault);
        return;
    }
    if (m_isHeaderTooLarge || (code == CURLE_OUT_OF_MEMORY && m_reading != Reading::Body)) {
        fail(NetFailure::TooLarge, u"the header is larger than 256 KiB or 300 lines"_s);
        return;
    }
    if (m_isSinkDone) {
        fail(NetFailure::Cancelled, u"enough was read"_s);
        return;
    }
    if (m_isBodyTooLarge) {
        fail(NetFailure::TooLarge, u"the body is larger than %1 bytes"_s.arg(m_request->maxBody));
        return;
    }
    const bool isUnconnected = code == CURLE_COULDNT_CONNECT || code == CURLE_COULDNT_RESOLVE_HOST ||
                               code == CURLE_COULDNT_RESOLVE_PROXY || code == CURLE_FAILED_INIT;
    if (isUnconnected && hasNoDescriptorLeft()) {
        fail(NetFailure::BadRequest, u"this program has no file descriptors left: raise the limit (ulimit -n)"_s);
        return;
    }
    switch (code) { // NOLINT: HTTP causes only some of curl's codes; the default handles the rest
    case CURLE_OPERATION_TIMEDOUT:
        fail(NetFailure::Timeout, m_peer && !m_peer->verdict.certificate
                                      ? QString(StalledHandshake)
                                      : u"no complete answer within %1 ms"_s.arg(m_request->timeout.count()));
        if (m_result.timings.connect.count() > 0 && m_request->proxy.isEmpty() && !m_mail &&
            m_result.detail != StalledHandshake)
            m_result.detail += AcceptedButSilent;
        return;
    case CURLE_COULDNT_RESOLVE_HOST:
        fail(NetFailure::NameNotFound, u"the name of %1 does not resolve"_s.arg(m_where));
        return;
    case CURLE_PROXY:
    case CURLE_COULDNT_RESOLVE_PROXY:
        explainProxy();
        return;
    case CURLE_PEER_FAILED_VERIFICATION:
    case CURLE_SSL_PINNEDPUBKEYNOTMATCH:
    case CURLE_SSL_CONNECT_ERROR:
    case CURLE_SSL_CERTPROBLEM:
    case CURLE_SSL_CACERT_BADFILE:
    case CURLE_SSL_ISSUER_ERROR:
    case CURLE_SSL_CIPHER:
        explainTls();
        return;
    case CURLE_ABORTED_BY_CALLBACK: // by onReadyToSend()
        fail(NetFailure::BadRequest, PublicAddressRefusal);
        return;
    case CURLE_URL_MALFORMAT:
        fail(NetFailure::BadRequest, u"the URL is not usable"_s);
        return;
    case CURLE_UNSUPPORTED_PROTOCOL: // curl's code for an answer without a status line
    case CURLE_WEIRD_SERVER_REPLY:
        fail(NetFailure::NotHttp, u"what %1 answers is not HTTP"_s.arg(m_where));
        return;
    case CURLE_BAD_CONTENT_ENCODING:
        fail(NetFailure::NotHttp, u"the compression of the answer is broken"_s);
        return;
    case CURLE_GOT_NOTHING:
        fail(NetFailure::Closed, u"%1 closed the connection without an answer"_s.arg(m_where));
        return;
    case CURLE_PARTIAL_FILE:
        fail(NetFailure::Closed, u"%1 closed the connection before the answer was complete"_s.arg(m_where));
        return;
    default:
        explainTransport(code);
        return;
    }
}

void CurlExchange::explainTransport(CURLcode code)
{
    long connectStatus = 0;
    curl_easy_getinfo(m_easy, CURLINFO_HTTP_CONNECTCODE, &connectStatus);
    const bool isProxied = !m_request->proxy.isEmpty();
    if (isProxied && (code == CURLE_COULDNT_CONNECT || (connectStatus != 0 && connectStatus / 100 != 2))) {
        explainProxy();
        return;
    }
    switch (osError()) {
    case ECONNREFUSED:
        fail(NetFailure::Refused, u"%1 refuses the connection"_s.arg(m_where));
        return;
    case ECONNRESET:
    case EPIPE:
    case ECONNABORTED:
        fail(NetFailure::Reset, u"%1 reset the connection"_s.arg(m_where));
        return;
    case ENETUNREACH:
    case EHOSTUNREACH:
    case ENETDOWN:
    case EHOSTDOWN:
    case EADDRNOTAVAIL:
    case EACCES:
    case EPERM:
        fail(NetFailure::NoRoute, u"this machine has no route to %1"_s.arg(m_where));
        return;
    case ETIMEDOUT:
        fail(NetFailure::Timeout, u"%1 does not answer"_s.arg(m_where));
        return;
    default:
        break;
    }
    if (code == CURLE_COULDNT_CONNECT)
        fail(NetFailure::NoRoute, u"this machine cannot connect to %1"_s.arg(m_where));
    else if (curlText().contains("chunk"_L1, Qt::CaseInsensitive))
        fail(NetFailure::NotHttp, u"the chunks of the answer are broken"_s);
    else
        fail(NetFailure::Closed, u"%1 closed the connection before the answer was complete"_s.arg(m_where));
}

void CurlExchange::explainProxy()
{
    const QString proxy = proxyName(m_request->proxy);
    // If a SOCKS proxy reports an error about the far end, the node is at fault, not the proxy.
    long reply = CURLPX_OK;
    curl_easy_getinfo(m_easy, CURLINFO_PROXY_ERROR, &reply);
    switch (reply) {
    case CURLPX_REPLY_CONNECTION_REFUSED:
        fail(NetFailure::Refused, u"%1 refuses the connection from %2"_s.arg(m_where, proxy));
        return;
    case CURLPX_REPLY_HOST_UNREACHABLE:
    case CURLPX_REPLY_NETWORK_UNREACHABLE:
        fail(NetFailure::NoRoute, u"%2 has no route to %1"_s.arg(m_where, proxy));
        return;
    case CURLPX_REPLY_TTL_EXPIRED:
        fail(NetFailure::Timeout, u"%1 does not answer %2"_s.arg(m_where, proxy));
        return;
    case CURLPX_CLOSED: // all that ssh reports if it cannot connect to a node
        fail(NetFailure::Closed, notConnectedText(m_request->proxy, m_where));
        return;
    default:
        break;
    }
    if (isTunnel(m_request->proxy)) {
        fail(NetFailure::ProxyFailed, closedTunnelText());
        return;
    }
    // An HTTP proxy reports a far end that does not answer by these.
    long status = 0;
    curl_easy_getinfo(m_easy, CURLINFO_HTTP_CONNECTCODE, &status);
    if (status == 502 || status == 503)
        fail(NetFailure::Closed, u"%1 cannot connect to %2 (status %3)"_s.arg(proxy, m_where).arg(status));
    else if (status == 504)
        fail(NetFailure::Timeout, u"%1 does not answer %2"_s.arg(m_where, proxy));
    else if (status == 407)
        fail(NetFailure::ProxyFailed, u"the proxy wants a user and a password"_s);
    else if (osError() == ECONNREFUSED) // the same words for each node, without curl's time
        fail(NetFailure::ProxyFailed, u"%1 refuses the connection"_s.arg(proxy));
    else
        fail(NetFailure::ProxyFailed, u"%1 failed: %2"_s.arg(proxy, curlText()));
}

/// None, unless TLS is the reason for the missing answer.
TlsFault CurlExchange::tlsFault(CURLcode code) const
{
    if (!m_peer || m_result.status != 0)
        return {};
    if (!m_peer->setup->fault().isNone())
        return m_peer->setup->fault();
    if (!m_peer->verdict.fault.isNone())
        return m_peer->verdict.fault;
    TlsFault fault = m_peer->setup->explain(m_peer->talk, curlText());
    // TlsSetup accepted the certificate, so it was curl's additional check of the name that failed.
    if (fault.isNone() && code == CURLE_PEER_FAILED_VERIFICATION)
        return {TlsReason::OtherName, m_request->url.host()};
    // With TLS 1.3 the handshake succeeds on this side before the server notices the missing certificate. Its alert may
    // get lost, because it closes the connection when the request arrives.
    const bool isNew = m_result.timings.connect.count() > 0;
    const bool isCutOff = code == CURLE_GOT_NOTHING || code == CURLE_RECV_ERROR || code == CURLE_SEND_ERROR;
    if (fault.isNone() && isNew && isCutOff && m_peer->talk.wantsCertificate && !m_peer->setup->hasClientCertificate())
        return {TlsReason::ClientCertificateWanted};
    return fault;
}

void CurlExchange::explainTls()
{
    if (osError() == ECONNRESET)
        fail(NetFailure::Reset, u"%1 reset the connection during the TLS handshake"_s.arg(m_where));
    else if (curlText().contains("SSL_ERROR_SYSCALL"_L1) || curlText().contains("unexpected eof"_L1))
        fail(NetFailure::Closed, u"%1 closed the connection during the TLS handshake"_s.arg(m_where));
    else
        fail(TlsFault{TlsReason::OtherHandshakeFault, curlText()});
}

} // namespace rollcall
