// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "net/TlsFault.h"
#include "net/StockCertificate.h"

#include "net/HttpClient.h"

#include <array>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

struct ReasonRow
{
    TlsReason reason;
    const char16_t *name;
    NetFailure failure;
};

constexpr std::array<ReasonRow, 31> reasonRows{{
    {TlsReason::None, u"", NetFailure::None},
    {TlsReason::SelfSigned, u"self_signed", NetFailure::TlsUntrusted},
    {TlsReason::UnknownRoot, u"unknown_root", NetFailure::TlsUntrusted},
    {TlsReason::UnknownIssuer, u"unknown_issuer", NetFailure::TlsUntrusted},
    {TlsReason::IncompleteChain, u"incomplete_chain", NetFailure::TlsUntrusted},
    {TlsReason::Expired, u"expired", NetFailure::TlsExpired},
    {TlsReason::IssuerExpired, u"issuer_expired", NetFailure::TlsExpired},
    {TlsReason::NotYetValid, u"not_yet_valid", NetFailure::TlsUntrusted},
    {TlsReason::WeakKey, u"weak_key", NetFailure::TlsUntrusted},
    {TlsReason::WeakSignature, u"weak_signature", NetFailure::TlsUntrusted},
    {TlsReason::OtherChainFault, u"chain_fault", NetFailure::TlsUntrusted},
    {TlsReason::OtherName, u"other_name", NetFailure::TlsName},
    {TlsReason::OtherKey, u"other_key", NetFailure::TlsPinChanged},
    {TlsReason::OldProtocol, u"old_protocol", NetFailure::TlsFailed},
    {TlsReason::NotTls, u"not_tls", NetFailure::TlsFailed},
    {TlsReason::NothingInCommon, u"nothing_in_common", NetFailure::TlsFailed},
    {TlsReason::ClientCertificateWanted, u"client_certificate_wanted", NetFailure::TlsFailed},
    {TlsReason::ClientCertificateRefused, u"client_certificate_refused", NetFailure::TlsFailed},
    {TlsReason::ClientCertificateExpired, u"client_certificate_expired", NetFailure::TlsFailed},
    {TlsReason::OtherHandshakeFault, u"handshake_fault", NetFailure::TlsFailed},
    {TlsReason::CaFileMissing, u"ca_file_missing", NetFailure::BadRequest},
    {TlsReason::CaFileUnreadable, u"ca_file_unreadable", NetFailure::BadRequest},
    {TlsReason::CaFileEmpty, u"ca_file_empty", NetFailure::BadRequest},
    {TlsReason::ClientFileMissing, u"client_file_missing", NetFailure::BadRequest},
    {TlsReason::ClientFileUnreadable, u"client_file_unreadable", NetFailure::BadRequest},
    {TlsReason::ClientFileEmpty, u"client_file_empty", NetFailure::BadRequest},
    {TlsReason::ClientKeyMissing, u"client_key_missing", NetFailure::BadRequest},
    {TlsReason::ClientKeyUnreadable, u"client_key_unreadable", NetFailure::BadRequest},
    {TlsReason::ClientKeyEncrypted, u"client_key_encrypted", NetFailure::BadRequest},
    {TlsReason::ClientKeyOther, u"client_key_other", NetFailure::BadRequest},
    {TlsReason::ClientPairRefused, u"client_pair_refused", NetFailure::BadRequest},
}};

constexpr bool rowsFollowTheEnum()
{
    for (std::size_t i = 0; i < reasonRows.size(); ++i) {
        if (static_cast<std::size_t>(reasonRows[i].reason) != i)
            return false;
    }
    return reasonRows.back().reason == TlsReason::ClientPairRefused;
}
static_assert(rowsFollowTheEnum(), "reasonRows is indexed by TlsReason");

const ReasonRow &row(TlsReason reason)
{
    return reasonRows[static_cast<std::size_t>(reason)];
}

} // namespace

QString tlsReasonName(TlsReason reason)
{
    return QString::fromUtf16(row(reason).name);
}

TlsReason tlsReasonFromName(const QString &name)
{
    for (const ReasonRow &candidate : reasonRows) {
        if (name == QStringView(candidate.name))
            return candidate.reason;
    }
    return TlsReason::None;
}

NetFailure failureOf(TlsReason reason)
{
    return row(reason).failure;
}

bool isOwnFault(TlsReason reason)
{
    return failureOf(reason) == NetFailure::BadRequest;
}

bool canBePinned(TlsReason reason, const PeerCertificate &certificate, const QDateTime &now)
{
    const bool isPrivate =
        reason == TlsReason::SelfSigned || reason == TlsReason::UnknownRoot || reason == TlsReason::UnknownIssuer;
    // Releases stay in use for years after their stock certificate has expired.
    if (isStockCertificate(certificate.subject))
        return isPrivate || reason == TlsReason::Expired;
    return isPrivate && certificate.notBefore <= now && now < certificate.notAfter;
}

namespace {

QString iso(const QDateTime &time)
{
    return time.toUTC().toString(Qt::ISODate);
}

QString sentence(const TlsFault &fault, const QString &where, const PeerCertificate *certificate)
{
    const QString &about = fault.about;
    switch (fault.reason) {
    case TlsReason::None:
        return {};
    case TlsReason::SelfSigned:
        return u"the certificate of %1 is self-signed"_s.arg(where);
    case TlsReason::UnknownRoot:
    case TlsReason::UnknownIssuer:
        return u"the certificate of %1 comes from a CA that is not known here: %2"_s.arg(where, about);
    case TlsReason::IncompleteChain:
        return u"%1 sends an incomplete chain: the certificate of %2 is missing"_s.arg(where, about);
    case TlsReason::Expired:
        return u"the certificate of %1 expired on %2"_s.arg(where, iso(fault.at));
    case TlsReason::IssuerExpired:
        return u"in the chain of %1 the certificate of %2 expired on %3"_s.arg(where, about, iso(fault.at));
    case TlsReason::NotYetValid:
        return u"the certificate of %1 is not valid before %2"_s.arg(where, iso(fault.at));
    case TlsReason::WeakKey:
        return u"in the chain of %1 the key of %2 is too short"_s.arg(where, about);
    case TlsReason::WeakSignature:
        return u"in the chain of %1 the certificate of %2 has an outdated signature (MD5 or SHA-1)"_s.arg(where, about);
    case TlsReason::OtherChainFault:
        return u"the certificate of %1 is not trusted: %2"_s.arg(where, about);
    case TlsReason::OtherName: {
        const QStringList names = certificate ? certificate->names : QStringList();
        const QString shown = !names.isEmpty() ? names.join(u", "_s) : certificate ? certificate->subject : QString();
        return u"the certificate of %1 is for %2, not for %3"_s.arg(where, shown, about);
    }
    case TlsReason::OtherKey:
        return u"%1 shows another key than the pinned one: pinned %2, shown %3"_s.arg(
            where, about, certificate ? certificate->pin : QString());
    case TlsReason::OldProtocol:
        return u"%1 speaks only %2; at least TLS 1.2 is needed"_s.arg(where,
                                                                      about.isEmpty() ? u"TLS 1.0 or 1.1"_s : about);
    case TlsReason::NotTls:
        return about.isEmpty() ? u"%1 does not speak TLS"_s.arg(where)
                               : u"%1 speaks plain %2 and not TLS"_s.arg(where, about);
    case TlsReason::NothingInCommon:
        return u"%1 and this computer have no TLS cipher in common"_s.arg(where);
    case TlsReason::ClientCertificateWanted:
        return u"%1 wants a client certificate"_s.arg(where);
    case TlsReason::ClientCertificateRefused:
        return u"%1 refuses the client certificate: %2"_s.arg(where, about);
    case TlsReason::ClientCertificateExpired:
        return u"%1 refuses the client certificate, which expired on %2"_s.arg(where, iso(fault.at));
    case TlsReason::OtherHandshakeFault:
        return u"the TLS handshake with %1 failed: %2"_s.arg(where, about);
    case TlsReason::CaFileMissing:
        return u"the CA file %1 does not exist"_s.arg(about);
    case TlsReason::CaFileUnreadable:
        return u"the CA file %1 cannot be read"_s.arg(about);
    case TlsReason::CaFileEmpty:
        return u"the CA file %1 holds no PEM certificate"_s.arg(about);
    case TlsReason::ClientFileMissing:
        return u"the client certificate %1 does not exist"_s.arg(about);
    case TlsReason::ClientFileUnreadable:
        return u"the client certificate %1 cannot be read"_s.arg(about);
    case TlsReason::ClientFileEmpty:
        return u"the client certificate %1 holds no PEM certificate"_s.arg(about);
    case TlsReason::ClientKeyMissing:
        return u"the client certificate %1 has no private key, and tls.clientKey gives none"_s.arg(about);
    case TlsReason::ClientKeyUnreadable:
        return u"the private key of the client certificate %1 is not in a PEM form that OpenSSL reads"_s.arg(about);
    case TlsReason::ClientKeyEncrypted:
        return u"the private key of the client certificate %1 is encrypted"_s.arg(about);
    case TlsReason::ClientKeyOther:
        return u"the private key does not belong to the client certificate %1"_s.arg(about);
    case TlsReason::ClientPairRefused:
        return u"OpenSSL refuses the client certificate: %1"_s.arg(about);
    }
    return {};
}

} // namespace

QString describe(const TlsFault &fault, const QString &where, const PeerCertificate *certificate)
{
    QString text = sentence(fault, where, certificate);
    if (!certificate || !canBePinned(fault.reason, *certificate, QDateTime::currentDateTimeUtc()))
        return text;
    return u"%1. If this is the expected server, name its CA in tls.caFile or put \"%2\" in tls.pin. SHA-256 "
           "fingerprint: %3"_s.arg(text, certificate->pin, certificate->fingerprint);
}

} // namespace rollcall
