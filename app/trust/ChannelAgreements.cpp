// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "trust/ChannelAgreements.h"
#include "base/Url.h"
#include "cluster/ExtraSettings.h"
#include "trust/TrustPlan.h"

using namespace Qt::StringLiterals;

namespace rollcall {

std::vector<AlertChannel> channelsOf(const ClusterFile &file)
{
    std::vector<AlertChannel> channels = file.extras->notify;
    if (file.extras->heartbeat)
        channels.push_back({.kind = u"heartbeat"_s, .url = file.extras->heartbeat->url});
    return channels;
}

std::vector<SecretReference> secretsOfChannel(const AlertChannel &channel)
{
    std::vector<SecretReference> secrets;
    if (channel.url)
        secrets.push_back(*channel.url);
    if (channel.key)
        secrets.push_back(*channel.key);
    if (channel.login)
        secrets.push_back(channel.login->password);
    if (channel.tls.clientKey)
        secrets.push_back(*channel.tls.clientKey);
    return secrets;
}

std::vector<Agreement> agreementsOfChannel(const AlertChannel &channel, const QString &httpProxy)
{
    Destination to{.scheme = channel.kind, .host = SecretHost, .pin = channel.tls.pin, .caFile = channel.tls.caFile};
    if (!channel.url) {
        const QUrl server = serverOfChannel(channel);
        to.scheme = server.scheme();
        to.host = server.host(QUrl::FullyEncoded);
        to.port = httpPortOf(server);
    }
    if (!channel.isMail())
        to.httpProxy = httpProxy;
    std::vector<Agreement> agreements;
    for (const QString &address : channel.to)
        agreements.push_back({Agreement::Kind::Request, u"MAIL TO %1 FROM %2"_s.arg(address, channel.from), to});
    for (const SecretReference &secret : secretsOfChannel(channel))
        agreements.push_back(agreementOn(secret, to));
    if (const auto certificate = clientIdentityOf(channel.tls); certificate && !channel.tls.clientKey)
        agreements.push_back(agreementOn(*certificate, to));
    return agreements;
}

QUrl serverOfChannel(const AlertChannel &channel)
{
    QUrl server = channel.server;
    if (channel.isMail())
        server.setPort(server.port(server.scheme() == "smtps"_L1 ? 465 : 25));
    return channel.isPager() && server.isEmpty() ? QUrl(u"https://events.pagerduty.com/v2/enqueue"_s) : server;
}

} // namespace rollcall
