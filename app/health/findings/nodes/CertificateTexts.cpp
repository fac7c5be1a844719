// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/model/Entry.h"
#include "health/wording/AdviceContext.h"
#include "health/wording/Reasons.h"
#include "health/wording/TlsReasons.h"
#include "net/StockCertificate.h"

#include <QCoreApplication>

// Findings about certificates and keys. If one is wrong, no request is sent.

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

class CertificateFindings
{
    Q_DECLARE_TR_FUNCTIONS(Wording)

public:
    /// Adds the endpoint if the fault is on another port than that of the url.
    static QString withEndpoints(const FindingText &s, const QString &clause)
    {
        return withWords(s, clause, s.phrases().list(s.names(u"endpoints"), 3));
    }

    static QString stockNote(const FindingText &s)
    {
        return isStockCertificate(s.word(u"subject")) ? s.say({QT_TR_NOOP("it is WSO2's stock certificate")})
                                                      : QString();
    }

    static QString expires(const FindingText &s)
    {
        if (const QString reason = tlsReason(s); !reason.isEmpty())
            return withEndpoints(s, reason);
        if (!s.has(u"daysLeft") || s.number(u"daysLeft") < 0)
            return s.say({QT_TR_NOOP("the certificate of {nodes} is expired or not yet valid")});
        const int days = static_cast<int>(s.number(u"daysLeft"));
        if (days == 0)
            return s.say({QT_TR_NOOP("the certificate of {nodes} expires within a day")});
        return s.say({QT_TR_N_NOOP("the certificate of {nodes} expires in {daysLeft} day"),
                      "the certificate of {nodes} expires in {daysLeft} days"},
                     days);
    }

    static QString expiresBrief(const FindingText &s)
    {
        if (QString reason = tlsReasonBrief(s); !reason.isEmpty())
            return reason;
        if (!s.has(u"daysLeft") || s.number(u"daysLeft") < 0)
            return s.say({QT_TR_NOOP("certificate not valid now")});
        return s.say({QT_TR_N_NOOP("certificate expires in {daysLeft} day"), "certificate expires in {daysLeft} days"},
                     static_cast<int>(s.number(u"daysLeft")));
    }

    static QString untrusted(const FindingText &s)
    {
        const QString reason = tlsReason(s);
        return withEndpoints(s, reason.isEmpty() ? s.say({QT_TR_NOOP("the certificate of {nodes} is not trusted")})
                                                 : reason);
    }
    static QString untrustedBrief(const FindingText &s)
    {
        const QString reason = tlsReasonBrief(s);
        return reason.isEmpty() ? s.say({QT_TR_NOOP("certificate not trusted")}) : reason;
    }

    static QString pinOffer(const FindingText &s)
    {
        if (!s.has(u"pin"))
            return {};
        if (isStockCertificate(s.word(u"subject")))
            return s.say({QT_TR_NOOP("it is WSO2's stock certificate; until it is replaced, set tls.pin to {pin}")});
        return s.word(u"reason") == "self_signed"_L1
                   ? s.say({QT_TR_NOOP("if this is the expected server, pin its key: {pin}")})
                   : s.say(
                         {QT_TR_NOOP("if this is the expected server, name the CA's certificate in tls.caFile, or pin "
                                     "the server's key: {pin}")});
    }

    static QString name(const FindingText &s)
    {
        const QStringList names = s.names(u"names");
        const QString given = names.isEmpty() ? s.word(u"subject") : s.phrases().list(names, 3);
        if (given.isEmpty())
            return s.say({QT_TR_NOOP("the certificate of {nodes} is for another name")});
        return s.say({QT_TR_N_NOOP("the certificate of {nodes} is for {names}, not for {expected}"),
                      "the certificates of {nodes} are for {names}, not for {expected}"},
                     {{"names", given}});
    }

    static QString pins(const FindingText &s)
    {
        return s.has(u"newPin") ? s.say({QT_TR_NOOP("the pin is {oldPin}, but the key is now {newPin}")}) : QString();
    }

    static constexpr StepText expiring[] = {
        {QT_TR_NOOP("Renew the certificate, and reload the server that presents it."),
         nullptr,
         Where::Here,
         {docs::Tls, "Set up TLS"}},
        {QT_TR_NOOP("See why the renewal does not work.\nNo timer: renew by hand. The trial changes nothing."),
         "systemctl list-timers --all | grep -iE 'certbot|acme'; sudo certbot renew --dry-run",
         Where::Node,
         {docs::Nginx, "Why does Certbot fail the http-01 challenge?"}},
    };
    static constexpr StepText untrustedAdvice[] = {
        {QT_TR_NOOP("See who issued the certificate.\nA public authority, code 21: the server has to send its whole "
                    "chain (fullchain.pem); your company's authority: set tls.caFile in the cluster file; self-signed, "
                    "code 18: go to the next step."),
         {"openssl s_client -connect {address}:{port} -servername {name} </dev/null 2>&1 | grep -E ' [si]:|Verify "
          "return'",
          Does::AskNode},
         Where::Here,
         {docs::Tls, "Use your own certificate"}},
        {QT_TR_NOOP(
            "If it is self-signed, compare its fingerprint on the server's console, and only then set tls.pin.")},
    };
    static constexpr StepText chain[] = {
        {QT_TR_NOOP("Let the server send its whole chain, intermediate certificates included (fullchain.pem), and "
                    "reload it.\nThe command shows what it sends now."),
         untrustedAdvice[0].command,
         Where::Here,
         {docs::Tls, "Use your own certificate"}},
    };
    static constexpr StepText clocks[] = {
        {QT_TR_NOOP("Compare the clock of the server with this computer's.\nOne is wrong: set it by NTP; both are "
                    "right: the certificate was installed too early."),
         "timedatectl", Where::Node},
    };
    static constexpr StepText protocols[] = {
        {QT_TR_NOOP("See which TLS versions and ciphers the server is set to, and allow TLS 1.2 and 1.3."),
         {"sudo nginx -T 2>/dev/null | grep -E 'ssl_(protocols|ciphers)'", Does::ReadNginxTls},
         Where::Node,
         {docs::Tls, "Set up TLS"}},
    };
    static constexpr StepText plain[] = {
        {QT_TR_NOOP("Use http:// in the url of the cluster file, or the port that offers TLS.")},
    };
    static constexpr StepText weak[] = {
        {QT_TR_NOOP("Have a new certificate issued, with a key of at least 2048 bits (RSA) and signed with SHA-256.")},
    };
    static constexpr StepText client[] = {
        {QT_TR_NOOP("If the server is meant to ask for a client certificate, name a valid one that it accepts in "
                    "tls.clientCertificate of the cluster file. If not, turn that off: it also locks out users who "
                    "have none.")},
    };
    static constexpr StepText stock[] = {
        {QT_TR_NOOP("Replace WSO2's stock certificate, whose private key comes with every download. Put your own into "
                    "a new keystore, name that in deployment.toml, and restart. Then update tls in the cluster file.")},
        {QT_TR_NOOP("Check which certificate the server presents."), untrustedAdvice[0].command, Where::Here},
    };
    static Steps untrustedSteps(const AdviceContext &s)
    {
        const QString reason = s.word(u"reason");
        if (isStockCertificate(s.word(u"subject")))
            return stock;
        if (reason == "incomplete_chain"_L1)
            return chain;
        if (reason == "not_yet_valid"_L1)
            return clocks;
        if (reason == "old_protocol"_L1 || reason == "nothing_in_common"_L1)
            return protocols;
        if (reason == "not_tls"_L1)
            return plain;
        if (reason.startsWith("weak_"_L1))
            return weak;
        return reason.startsWith("client_"_L1) ? Steps(client) : untrustedAdvice;
    }
    static constexpr StepText issuerExpired[] = {
        {QT_TR_NOOP("The server's own certificate is still valid. Replace the CA certificate in the chain that the "
                    "server sends, or in the CA file of this computer.\nThe command shows what it sends now."),
         untrustedAdvice[0].command,
         Where::Here,
         {docs::Tls, "Use your own certificate"}},
    };
    static Steps expiringSteps(const AdviceContext &s)
    {
        if (isStockCertificate(s.word(u"subject")))
            return Steps(stock).first(1);
        return s.word(u"reason") == "issuer_expired"_L1 ? Steps(issuerExpired) : expiring;
    }
    static constexpr StepText nameAdvice[] = {
        {QT_TR_NOOP("See which names the certificate covers.\nA name of this node: put that into url, and the address "
                    "into connectTo; only other names: the node needs another certificate."),
         {"openssl s_client -connect {address}:{port} -servername {name} </dev/null | openssl x509 -noout -ext "
          "subjectAltName",
          Does::AskNode},
         Where::Here,
         {docs::Tls, "Use your own certificate"}},
    };
    static constexpr StepText pinAdvice[] = {
        {QT_TR_NOOP(
             "Compute the pin on the server's own console.\nThe new pin: the key was renewed, so change tls.pin; "
             "another pin: somebody may be intercepting the connection, so stop and tell your security team."),
         "curl -skv --pinnedpubkey sha256//x --connect-to ::127.0.0.1: https://{name}:{port} 2>&1 | grep 'key hash'",
         Where::Node},
    };

    static constexpr Entry entries[] = {
        {.code = Code::TlsExpires,
         .severity = Severity::Warning,
         .scope = Scope::Node,
         .rank = Rank::Component,
         .hold = Hold::None,
         .shownIn = ShownIn::Certificate,
         .sentence = expires,
         .brief = expiresBrief,
         .advice = expiringSteps,
         .more = stockNote,
         .isAlwaysNews = true,
         .past = {QT_TR_NOOP("the certificate of {nodes} was about to expire")}},
        {.code = Code::TlsUntrusted,
         .severity = Severity::Critical,
         .scope = Scope::Node,
         .rank = Rank::Certificate,
         .hold = Hold::None,
         .shownIn = ShownIn::Certificate,
         .sentence = untrusted,
         .brief = untrustedBrief,
         .advice = untrustedSteps,
         .more = pinOffer,
         .past = {QT_TR_NOOP("the certificate of {nodes} was not trusted")}},
        {.code = Code::TlsName,
         .severity = Severity::Critical,
         .scope = Scope::Node,
         .rank = Rank::Certificate,
         .hold = Hold::None,
         .shownIn = ShownIn::Certificate,
         .sentence = name,
         .brief = QT_TR_NOOP("certificate for another name"),
         .advice = nameAdvice,
         .past = {QT_TR_NOOP("the certificate of {nodes} was for another name")}},
        {.code = Code::TlsPinChanged,
         .severity = Severity::Critical,
         .scope = Scope::Node,
         .rank = Rank::Certificate,
         .hold = Hold::None,
         .shownIn = ShownIn::Certificate,
         .sentence = QT_TR_NOOP("the public key of {nodes} is not the pinned one"),
         .brief = QT_TR_NOOP("public key changed"),
         .advice = pinAdvice,
         .more = pins,
         .past = {QT_TR_NOOP("the public key of {nodes} did not match its pin")}},
    };
    static_assert(isComplete(entries, Family::Certificates));
};

} // namespace

std::span<const Entry> certificateEntries()
{
    return CertificateFindings::entries;
}

} // namespace rollcall
