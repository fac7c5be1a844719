// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/wording/TlsReasons.h"

#include "net/TlsFault.h"

#include <QCoreApplication>
#include <QDateTime>
#include <algorithm>
#include <iterator>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

struct Row
{
    TlsReason reason;
    Text text;         ///< {about}: the subject of the reason; {date}
    const char *brief; ///< null for faults of this computer
};

class TlsReasons
{
    Q_DECLARE_TR_FUNCTIONS(Wording)

public:
    static constexpr Row rows[] = {
        {TlsReason::SelfSigned,
         {QT_TR_N_NOOP("the certificate of {nodes} is self-signed"), "the certificates of {nodes} are self-signed"},
         QT_TR_NOOP("self-signed certificate")},
        {TlsReason::UnknownRoot,
         {QT_TR_N_NOOP("the certificate of {nodes} comes from a CA that this computer does not know: {about}"),
          "the certificates of {nodes} come from a CA that this computer does not know: {about}"},
         QT_TR_NOOP("unknown CA")},
        {TlsReason::UnknownIssuer,
         {QT_TR_N_NOOP("the certificate of {nodes} comes from a CA that this computer does not know: {about}"),
          "the certificates of {nodes} come from a CA that this computer does not know: {about}"},
         QT_TR_NOOP("unknown CA")},
        {TlsReason::IncompleteChain,
         {QT_TR_N_NOOP("{nodes} sends an incomplete certificate chain: the intermediate certificate {about} is "
                       "missing"),
          "{nodes} send an incomplete certificate chain: the intermediate certificate {about} is missing"},
         QT_TR_NOOP("incomplete certificate chain")},
        {TlsReason::Expired,
         {QT_TR_N_NOOP("the certificate of {nodes} expired on {date}"),
          "the certificates of {nodes} expired on {date}"},
         QT_TR_NOOP("certificate expired")},
        {TlsReason::IssuerExpired,
         {QT_TR_NOOP("the CA certificate {about} behind {nodes} expired on {date}")},
         QT_TR_NOOP("CA certificate expired")},
        {TlsReason::NotYetValid,
         {QT_TR_N_NOOP("the certificate of {nodes} is not valid before {date} (is a clock wrong, here or there?)"),
          "the certificates of {nodes} are not valid before {date} (is a clock wrong, here or there?)"},
         QT_TR_NOOP("certificate not valid yet")},
        {TlsReason::WeakKey,
         {QT_TR_N_NOOP("{nodes} uses a certificate with a key that is too short: {about}"),
          "{nodes} use a certificate with a key that is too short: {about}"},
         QT_TR_NOOP("weak certificate")},
        {TlsReason::WeakSignature,
         {QT_TR_N_NOOP("{nodes} uses a certificate with an outdated signature, MD5 or SHA-1: {about}"),
          "{nodes} use a certificate with an outdated signature, MD5 or SHA-1: {about}"},
         QT_TR_NOOP("weak certificate")},
        {TlsReason::OtherChainFault,
         {QT_TR_N_NOOP("the certificate of {nodes} is not trusted: {about}"),
          "the certificates of {nodes} are not trusted: {about}"},
         QT_TR_NOOP("certificate not trusted")},
        {TlsReason::OldProtocol,
         {QT_TR_N_NOOP("{nodes} offers only {about}; at least TLS 1.2 is required"),
          "{nodes} offer only {about}; at least TLS 1.2 is required"},
         QT_TR_NOOP("outdated TLS version")},
        {TlsReason::NotTls,
         {QT_TR_N_NOOP("{nodes} answers without TLS at an https address, so there is no certificate"),
          "{nodes} answer without TLS at an https address, so there is no certificate"},
         QT_TR_NOOP("no TLS")},
        {TlsReason::NothingInCommon,
         {QT_TR_N_NOOP("{nodes} offers no TLS cipher that this computer accepts"),
          "{nodes} offer no TLS cipher that this computer accepts"},
         QT_TR_NOOP("no common TLS cipher")},
        {TlsReason::ClientCertificateWanted,
         {QT_TR_N_NOOP("{nodes} requires a client certificate"), "{nodes} require a client certificate"},
         QT_TR_NOOP("client certificate required")},
        {TlsReason::ClientCertificateRefused,
         {QT_TR_N_NOOP("{nodes} refuses the client certificate: {about}"),
          "{nodes} refuse the client certificate: {about}"},
         QT_TR_NOOP("client certificate refused")},
        {TlsReason::ClientCertificateExpired,
         {QT_TR_N_NOOP("{nodes} refuses the client certificate, which expired on {date}"),
          "{nodes} refuse the client certificate, which expired on {date}"},
         QT_TR_NOOP("client certificate expired")},
        {TlsReason::OtherHandshakeFault,
         {QT_TR_N_NOOP("the TLS handshake with {nodes} failed: {about}"),
          "the TLS handshakes with {nodes} failed: {about}"},
         QT_TR_NOOP("TLS handshake failed")},
        {TlsReason::CaFileMissing, {QT_TR_NOOP("the CA file {about} does not exist")}, nullptr},
        {TlsReason::CaFileUnreadable, {QT_TR_NOOP("the CA file {about} cannot be read")}, nullptr},
        {TlsReason::CaFileEmpty, {QT_TR_NOOP("the CA file {about} holds no PEM certificate")}, nullptr},
        {TlsReason::ClientFileMissing, {QT_TR_NOOP("the client certificate {about} does not exist")}, nullptr},
        {TlsReason::ClientFileUnreadable, {QT_TR_NOOP("the client certificate {about} cannot be read")}, nullptr},
        {TlsReason::ClientFileEmpty, {QT_TR_NOOP("the client certificate {about} holds no PEM certificate")}, nullptr},
        {TlsReason::ClientKeyMissing, {QT_TR_NOOP("the client certificate {about} has no private key")}, nullptr},
        {TlsReason::ClientKeyUnreadable,
         {QT_TR_NOOP("the private key of the client certificate {about} is not readable as PEM")},
         nullptr},
        {TlsReason::ClientKeyEncrypted,
         {QT_TR_NOOP("the private key of the client certificate {about} is encrypted")},
         nullptr},
        {TlsReason::ClientKeyOther,
         {QT_TR_NOOP("the private key does not belong to the client certificate {about}")},
         nullptr},
        {TlsReason::ClientPairRefused, {QT_TR_NOOP("OpenSSL refuses the client certificate: {about}")}, nullptr},
    };

    static const Row *rowOf(const FindingText &s)
    {
        const TlsReason reason = tlsReasonFromName(s.word(u"reason"));
        const Row *row =
            std::find_if(std::begin(rows), std::end(rows), [reason](const Row &each) { return each.reason == reason; });
        return row == std::end(rows) ? nullptr : row;
    }

    static QString aboutOf(const FindingText &s, TlsReason reason)
    {
        const QString about = s.word(u"about");
        return about.isEmpty() && reason == TlsReason::OldProtocol ? s.say({QT_TR_NOOP("TLS 1.0 or 1.1")}) : about;
    }

    /// A start date is shown to the minute, because the clock may be off by only an hour.
    static QString dateOf(const FindingText &s, TlsReason reason)
    {
        const QDateTime at = QDateTime::fromString(s.word(u"at"), Qt::ISODateWithMs).toUTC();
        return reason == TlsReason::NotYetValid ? at.toString(u"yyyy-MM-dd HH:mm 'UTC'"_s)
                                                : at.toString(u"yyyy-MM-dd"_s);
    }

    static QString said(const FindingText &s, const Row &row)
    {
        return s.say(row.text, {{"about", aboutOf(s, row.reason)}, {"date", dateOf(s, row.reason)}});
    }
};

} // namespace

QString tlsReason(const FindingText &subject)
{
    const Row *row = TlsReasons::rowOf(subject);
    return row && row->brief ? TlsReasons::said(subject, *row) : QString();
}

QString tlsReasonBrief(const FindingText &subject)
{
    const Row *row = TlsReasons::rowOf(subject);
    return row && row->brief ? subject.say({row->brief}) : QString();
}

QString ownTlsReason(const FindingText &subject)
{
    const Row *row = TlsReasons::rowOf(subject);
    return row && !row->brief ? TlsReasons::said(subject, *row) : QString();
}

} // namespace rollcall
