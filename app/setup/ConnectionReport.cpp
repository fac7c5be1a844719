// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "setup/ConnectionReport.h"

#include "base/PlainText.h"
#include "base/Url.h"
#include "cluster/ProductProfile.h"
#include "cluster/Roles.h"
#include "net/HttpClient.h"
#include "setup/AccessHelp.h"
#include "setup/Recognition.h"

#include <QHostAddress>

namespace rollcall {

using namespace Qt::StringLiterals;

QUrl dialledUrl(const QUrl &url, const QString &connectTo)
{
    QUrl dialled = url;
    if (!connectTo.isEmpty())
        dialled.setAuthority(connectTo);
    dialled.setPort(dialled.port(httpPortOf(url)));
    return dialled;
}

void ConnectionReport::fail(Step step, const QString &reason, const QString &next, Remedy offer)
{
    add(step, reason, Mark::Failed);
    advice = next;
    remedy = offer;
}

QString ConnectionReport::title(Step step)
{
    const QStringList titles{tr("Name lookup"), tr("Route"),    u"TCP"_s,     u"TLS"_s, u"HTTP"_s,
                             tr("Token"),       tr("Password"), tr("Rights"), u"ssh"_s, tr("Test post")};
    return titles[static_cast<int>(step)];
}

ConnectionReport ConnectionReport::of(const TargetSettings &target, const QString &proxy, const HttpResult &result)
{
    ConnectionReport report;
    if (result.failure == NetFailure::BadRequest) {
        report.fail(result.tlsFault.isNone() ? Step::Route : Step::Tls, plainText(result.detail, 400),
                    tr("Nothing was sent. Correct the setting and try again."));
        return report;
    }
    if (!report.addPath(target, proxy, result) || target.url.scheme() == u"tcp")
        return report;
    if (target.url.scheme() != u"https")
        report.add(Step::Tls, tr("Not encrypted"), Mark::Skipped);
    else if (isTls(result.failure) || !result.certificate)
        report.addTlsFault(target, result);
    else if (target.tls.pin.isEmpty())
        report.add(Step::Tls, tr("Issued by %1").arg(plainText(result.certificate->issuer)));
    else
        report.add(Step::Tls, tr("The key matches the pin"));
    if (!report.hasFailed())
        report.addAnswer(target, result);
    return report;
}

bool ConnectionReport::addPath(const TargetSettings &target, const QString &proxy, const HttpResult &result)
{
    const QUrl to = dialledUrl(target.url, target.connectTo);
    const bool isDirect = proxy.isEmpty();
    const bool isNumeric = !QHostAddress(to.host()).isNull();
    const bool isTimeout = result.failure == NetFailure::Timeout;
    const QString elsewhere =
        tr("Check the address. If it is in a private network, use your VPN, a jump host or a proxy.");
    if (result.failure == NetFailure::NameNotFound ||
        (isTimeout && isDirect && !isNumeric && result.timings.nameLookup.count() == 0)) {
        fail(Step::Name, tr("This computer cannot resolve %1").arg(to.host()), elsewhere, Remedy::OtherRoute);
        return false;
    }
    if (isNumeric || !isDirect)
        add(Step::Name, tr("Not needed on this computer"), Mark::Skipped);
    else
        add(Step::Name, result.peerAddress.isEmpty() ? to.host() : result.peerAddress);

    if (result.failure == NetFailure::ProxyFailed || result.status == 407) {
        fail(Step::Route, result.status == 407 ? tr("The proxy asks for a login") : plainText(result.detail, 400),
             tr("Check the proxy or jump host."), Remedy::OtherRoute);
        return false;
    }
    if (result.failure == NetFailure::NoRoute) {
        fail(Step::Route, tr("No route to %1").arg(to.host()), elsewhere, Remedy::OtherRoute);
        return false;
    }
    add(Step::Route, isDirect          ? tr("Direct")
                     : isTunnel(proxy) ? tr("Through the jump host")
                                       : tr("Through the proxy %1").arg(QUrl(proxy).host()));

    // Behind a proxy, only bytes from the node prove a connection, and an error page may be the proxy's own.
    const bool isRelayed = proxy.startsWith(u"http:") && to.scheme() == u"http";
    const bool isConnected = result.answered() || result.status > 0 || result.certificate || isTls(result.failure) ||
                             result.failure == NetFailure::NotHttp || (isDirect && result.timings.connect.count() > 0);
    if (result.failure == NetFailure::Refused)
        fail(Step::Tcp, tr("Port %1 refuses the connection").arg(to.port()),
             tr("Check the port, and that the service is running."), Remedy::OtherRoute);
    else if (!isConnected)
        fail(Step::Tcp, tr("No answer on port %1").arg(to.port()),
             isDirect ? elsewhere : tr("Check the port, and that the service is running."), Remedy::OtherRoute);
    else if (isRelayed && result.status >= 400)
        add(Step::Tcp, tr("Unknown: the answer may be the proxy's own"), Mark::Skipped);
    else
        add(Step::Tcp, tr("Port %1 is open").arg(to.port()));
    return !hasFailed();
}

void ConnectionReport::addTlsFault(const TargetSettings &target, const HttpResult &result)
{
    const PeerCertificate *certificate = result.certificate.get();
    if (!certificate) {
        fail(Step::Tls, plainText(result.detail, 400), tr("Check whether this port expects http:// or https://."));
        return;
    }
    pin = certificate->pin;
    details = {{tr("Issued to"),
                plainText(certificate->names.isEmpty() ? certificate->subject : certificate->names.join(u", "))},
               {tr("Issued by"), plainText(certificate->issuer)},
               {tr("Valid until"), certificate->notAfter.date().toString(Qt::ISODate)},
               {u"SHA-256"_s, QString(certificate->fingerprint).replace(u':', u' ')}};
    if (result.failure == NetFailure::TlsPinChanged) {
        formerPin = target.tls.pin;
        fail(Step::Tls, tr("The server's key has changed"),
             tr("Nothing was sent. Someone may be intercepting the connection. Change the pin only after the server's "
                "administrator has confirmed the new key."));
    } else if (result.failure == NetFailure::TlsName) {
        for (const QString &name : certificate->names) {
            const auto address = readPastedAddress(name);
            if (certifiedName.isEmpty() && address && address->host == name && QHostAddress(name).isNull())
                certifiedName = name;
        }
        fail(Step::Tls, tr("The certificate is for another name"),
             tr("If that name is yours, Rollcall can connect to this address and verify the name."),
             certifiedName.isEmpty() ? Remedy::None : Remedy::UseCertifiedName);
    } else if (canBePinned(result.tlsFault.reason, *certificate, result.sentUtc)) {
        fail(Step::Tls, tr("This computer does not trust the certificate"),
             tr("Use your CA's certificate file, or compare the fingerprint with the server's and pin its key."),
             Remedy::TrustCertificate);
    } else {
        fail(Step::Tls, plainText(result.detail, 400), tr("Check the certificates and this computer's clock."));
    }
}

void ConnectionReport::addAnswer(const TargetSettings &target, const HttpResult &result)
{
    if (!result.answered()) {
        fail(Step::Http, plainText(result.detail, 400), tr("Check whether this port expects http:// or https://."));
        return;
    }
    const bool isProduct = recognisedProduct(result) == target.product;
    const QString status = tr("Answers with status %1").arg(result.status);
    const QString notAllowed = AccessHelp::of(target.product).notAllowed;
    if (!notAllowed.isEmpty() && nodeRole(target).port == 0 && result.status == 404) {
        add(Step::Http, status, Mark::Warning);
        advice = notAllowed;
    } else if (isProduct && result.status >= 400) {
        add(Step::Http, status, Mark::Warning);
    } else if (result.status >= 400) {
        fail(Step::Http, status, tr("Check the port, and that the service is running."));
    } else if (isProduct || profileOf(target.product).isAnyServer) {
        add(Step::Http, tr("Answers in %1 ms").arg(result.timings.total.count() / 1000 + 1));
    } else if (profileOf(target.product).hasOwnHeaders || result.status >= 300) {
        fail(Step::Http, tr("Answers, but not like the expected product"), tr("Check the address and the product."));
    } else {
        add(Step::Http, status);
    }
}

} // namespace rollcall
