// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Determines what is wrong with a server's certificate or with the handshake, by translating OpenSSL's error codes for
// administrators.
#include "net/Certificates.h"
#include "net/TlsSetup.h"

#include <QRegularExpression>
#include <QUrl>
#include <openssl/err.h>

namespace rollcall {

using namespace Qt::StringLiterals;
using namespace openssl;

namespace {

/// Date errors in a chain. They are ignored during verification, to find out whether anything else is wrong.
struct DateFaults
{
    TlsFault own;
    TlsFault issuer;
};

/// A short name for a certificate: its common name.
QString calledBy(const X509_NAME *name)
{
    const int at = X509_NAME_get_index_by_NID(name, NID_commonName, -1);
    unsigned char *text = nullptr;
    const int length =
        at < 0 ? -1 : ASN1_STRING_to_UTF8(&text, X509_NAME_ENTRY_get_data(X509_NAME_get_entry(name, at)));
    if (length <= 0)
        return nameText(name);
    QString called = QString::fromUtf8(reinterpret_cast<const char *>(text), std::min(length, 200));
    OPENSSL_free(text);
    return called;
}

int passOverDates(int isGood, X509_STORE_CTX *context)
{
    const int error = X509_STORE_CTX_get_error(context);
    if (isGood == 1 || (error != X509_V_ERR_CERT_HAS_EXPIRED && error != X509_V_ERR_CERT_NOT_YET_VALID))
        return isGood;
    auto *faults = static_cast<DateFaults *>(X509_STORE_CTX_get_app_data(context));
    X509 *certificate = X509_STORE_CTX_get_current_cert(context);
    const bool isOver = error == X509_V_ERR_CERT_HAS_EXPIRED;
    if (X509_STORE_CTX_get_error_depth(context) == 0) {
        faults->own = isOver ? TlsFault{TlsReason::Expired, {}, timeOf(X509_get0_notAfter(certificate))}
                             : TlsFault{TlsReason::NotYetValid, {}, timeOf(X509_get0_notBefore(certificate))};
    } else if (faults->issuer.isNone()) {
        const QString name = calledBy(X509_get_subject_name(certificate));
        faults->issuer = isOver ? TlsFault{TlsReason::IssuerExpired, name, timeOf(X509_get0_notAfter(certificate))}
                                : TlsFault{TlsReason::OtherChainFault,
                                           name + u": "_s + QString::fromLatin1(X509_verify_cert_error_string(error))};
    }
    return 1;
}

/// Whether a public CA issued it. Such certificates contain a policy of the CA/Browser Forum or proof of an entry in a
/// public log; those of private CAs have neither.
bool isFromPublicCa(const X509 *certificate)
{
    if (X509_get_ext_by_NID(certificate, NID_ct_precert_scts, -1) >= 0)
        return true;
    const Owned<CERTIFICATEPOLICIES, CERTIFICATEPOLICIES_free> policies(
        static_cast<CERTIFICATEPOLICIES *>(X509_get_ext_d2i(certificate, NID_certificate_policies, nullptr, nullptr)));
    for (int i = 0; i < sk_POLICYINFO_num(policies.get()); ++i) {
        std::array<char, 64> id{};
        OBJ_obj2txt(id.data(), int(id.size()), sk_POLICYINFO_value(policies.get(), i)->policyid, 1);
        if (QByteArrayView(id.data()).startsWith("2.23.140.1."))
            return true;
    }
    return false;
}

/// Whether the issuer of `certificate` is a root, if the certificate names the issuer's own issuer.
std::optional<bool> isIssuedByRoot(X509 *certificate)
{
    const GENERAL_NAMES *issuers = X509_get0_authority_issuer(certificate);
    for (int i = 0; i < sk_GENERAL_NAME_num(issuers); ++i) {
        const GENERAL_NAME *name = sk_GENERAL_NAME_value(issuers, i);
        if (name->type == GEN_DIRNAME)
            return X509_NAME_cmp(name->d.directoryName, X509_get_issuer_name(certificate)) == 0;
    }
    return {};
}

bool isFor(X509 *certificate, const QString &host)
{
    const QByteArray name = QUrl::toAce(host.endsWith(u'.') ? host.chopped(1) : host);
    if (name.isEmpty()) // not a host name but an IPv6 address
        return X509_check_ip_asc(certificate, host.toLatin1().constData(), 0) == 1;
    return X509_check_ip_asc(certificate, name.constData(), 0) == 1 ||
           X509_check_host(certificate, name.constData(), std::size_t(name.size()),
                           X509_CHECK_FLAG_NO_PARTIAL_WILDCARDS, nullptr) == 1;
}

/// OpenSSL's error code in a library's message; 0 if there is none.
unsigned long codeIn(const QString &words)
{
    static const QRegularExpression pattern(u"error:([0-9A-Fa-f]{8}):"_s);
    return pattern.match(words).captured(1).toULong(nullptr, 16);
}

} // namespace

TlsFault TlsSetup::chainFault(X509_STORE_CTX *context) const
{
    X509 *certificate = X509_STORE_CTX_get_current_cert(context);
    const QString name = calledBy(X509_get_subject_name(certificate));
    const int error = X509_STORE_CTX_get_error(context);
    switch (error) {
    case X509_V_ERR_DEPTH_ZERO_SELF_SIGNED_CERT:
        return {TlsReason::SelfSigned};
    case X509_V_ERR_SELF_SIGNED_CERT_IN_CHAIN:
        return {TlsReason::UnknownRoot, name};
    case X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT:
    case X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT_LOCALLY:
    case X509_V_ERR_UNABLE_TO_VERIFY_LEAF_SIGNATURE: {
        // Public CAs never sign server certificates with their root. And if a private CA is configured, its root is
        // known. In both cases the intermediate is missing.
        const bool isServers = certificate == X509_STORE_CTX_get0_cert(context);
        const bool isIncomplete =
            (isServers && isFromPublicCa(certificate)) || !isIssuedByRoot(certificate).value_or(!m_hasOwnRoots);
        return {isIncomplete ? TlsReason::IncompleteChain : TlsReason::UnknownIssuer,
                calledBy(X509_get_issuer_name(certificate))};
    }
    case X509_V_ERR_EE_KEY_TOO_SMALL:
    case X509_V_ERR_CA_KEY_TOO_SMALL:
        return {TlsReason::WeakKey, name};
    case X509_V_ERR_CA_MD_TOO_WEAK:
        return {TlsReason::WeakSignature, name};
    default:
        return {TlsReason::OtherChainFault, QString::fromLatin1(X509_verify_cert_error_string(error))};
    }
}

TlsVerdict TlsSetup::judge(X509 *certificate, STACK_OF(X509) * sent, const QString &host) const
{
    TlsVerdict verdict{std::make_shared<const PeerCertificate>(readCertificate(certificate, sent)), {}};
    if (!m_pin.isEmpty()) {
        if (verdict.certificate->pin != m_pin)
            verdict.fault = {TlsReason::OtherKey, m_pin};
        return verdict;
    }
    const StoreContext context(X509_STORE_CTX_new());
    X509_STORE_CTX_init(context.get(), m_roots.get(), certificate, sent);
    X509_STORE_CTX_set_default(context.get(), "ssl_server");
    X509_VERIFY_PARAM *how = X509_STORE_CTX_get0_param(context.get());
    X509_VERIFY_PARAM_set_auth_level(how, m_securityLevel);
    // A CA file may contain only the intermediate.
    X509_VERIFY_PARAM_set_flags(how, X509_V_FLAG_TRUSTED_FIRST | X509_V_FLAG_PARTIAL_CHAIN);
    DateFaults dates;
    X509_STORE_CTX_set_app_data(context.get(), &dates);
    X509_STORE_CTX_set_verify_cb(context.get(), passOverDates);
    if (X509_verify_cert(context.get()) != 1)
        verdict.fault = chainFault(context.get());
    else if (!dates.own.isNone() || !dates.issuer.isNone())
        verdict.fault = dates.own.isNone() ? dates.issuer : dates.own;
    else if (!isFor(certificate, host))
        verdict.fault = {TlsReason::OtherName, host};
    // A certificate that is not valid yet means that a clock is wrong. Other faults can be judged once that is fixed.
    if (!verdict.fault.isNone() && X509_cmp_current_time(X509_get0_notBefore(certificate)) > 0)
        verdict.fault = {TlsReason::NotYetValid, {}, verdict.certificate->notBefore};
    ERR_clear_error();
    return verdict;
}

TlsFault TlsSetup::explain(const HandshakeInfo &talk, const QString &words) const
{
    const unsigned long code = codeIn(words);
    const int reason = ERR_GET_LIB(code) == ERR_LIB_SSL ? ERR_GET_REASON(code) : 0;
    if (talk.isHttp)
        return {TlsReason::NotTls, u"HTTP"_s};
    if (reason == SSL_R_WRONG_VERSION_NUMBER || reason == SSL_R_HTTP_REQUEST)
        return {TlsReason::NotTls};
    // The error code also contains a received alert.
    const int sent = talk.alert != 0 ? talk.alert : std::max(reason - SSL_AD_REASON_OFFSET, 0);
    if (sent == SSL_AD_PROTOCOL_VERSION || talk.tooOldVersion != 0 || reason == SSL_R_UNSUPPORTED_PROTOCOL)
        return {TlsReason::OldProtocol, talk.tooOldVersion == TLS1_VERSION     ? u"TLS 1.0"_s
                                        : talk.tooOldVersion == TLS1_1_VERSION ? u"TLS 1.1"_s
                                                                               : QString()};
    const QString alert = sent == 0 ? QString() : QString::fromLatin1(SSL_alert_desc_string_long(sent));
    switch (sent) {
    case SSL_AD_HANDSHAKE_FAILURE: // TLS 1.2 also uses this for a missing client certificate
        if (!talk.hasCertificate)
            return {TlsReason::NothingInCommon};
        [[fallthrough]];
    case SSL_AD_BAD_CERTIFICATE:
    case SSL_AD_UNSUPPORTED_CERTIFICATE:
    case SSL_AD_CERTIFICATE_REVOKED:
    case SSL_AD_CERTIFICATE_EXPIRED:
    case SSL_AD_CERTIFICATE_UNKNOWN:
    case SSL_AD_UNKNOWN_CA:
    case SSL_AD_ACCESS_DENIED:
    case TLS13_AD_CERTIFICATE_REQUIRED:
        return clientFault(alert);
    case SSL_AD_INSUFFICIENT_SECURITY:
        return {TlsReason::NothingInCommon};
    case 0:
        break;
    default:
        return {TlsReason::OtherHandshakeFault, alert};
    }
    if (reason == 0 || reason == SSL_R_UNEXPECTED_EOF_WHILE_READING)
        return {};
    return {TlsReason::OtherHandshakeFault, QString::fromLatin1(ERR_reason_error_string(code))};
}

TlsFault TlsSetup::clientFault(const QString &words) const
{
    if (!m_certificate)
        return {TlsReason::ClientCertificateWanted};
    const ASN1_TIME *end = X509_get0_notAfter(m_certificate.get());
    if (X509_cmp_current_time(end) < 0)
        return {TlsReason::ClientCertificateExpired, {}, timeOf(end)};
    return {TlsReason::ClientCertificateRefused, words};
}

} // namespace rollcall
