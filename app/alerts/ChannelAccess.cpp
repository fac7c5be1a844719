// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/ChannelAccess.h"
#include "base/PlainText.h"
#include "base/Url.h"
#include "cluster/ExtraSettings.h"
#include "trust/ChannelAgreements.h"

using namespace Qt::StringLiterals;

namespace rollcall {

QUrl ChannelAccess::address() const
{
    return url.isEmpty() ? serverOfChannel(channel) : QUrl(QString::fromUtf8(url.reveal()));
}

bool ChannelAccess::hasUsableUrl() const
{
    if (!channel.url)
        return true;
    if (channel.kind == "apprise"_L1)
        return url.reveal().indexOf("://") > 0;
    const QUrl parsed(QString::fromUtf8(url.reveal()), QUrl::StrictMode);
    return parsed.isValid() && !parsed.host().isEmpty() &&
           (parsed.scheme() == "http"_L1 || parsed.scheme() == "https"_L1);
}

bool ChannelAccess::isOn(const ClusterFile &file) const
{
    const QUrl own(QString::fromUtf8(url.reveal()));
    const auto isSame = [&](const QUrl &other) {
        return !own.host().isEmpty() && other.host() == own.host() && httpPortOf(other) == httpPortOf(own);
    };
    return isSame(file.publicUrl) || std::ranges::any_of(file.nodes, isSame, &Node::url);
}

QString channelPlace(const AlertChannel &channel)
{
    const std::optional<SecretReference> &secret = channel.key ? channel.key : channel.url;
    return secret ? placeOf(*secret) : channel.to.join(u", "_s);
}

QString channelLabel(const AlertChannel &channel)
{
    return u"%1 (%2)"_s.arg(channel.kind, plainText(channelPlace(channel)));
}

ChannelSecrets::ChannelSecrets(const AlertMeans &means, const ClusterFile &file, const AlertChannel &channel,
                               std::function<void()> progressed)
    : m_bare{channel, file.httpProxy}
{
    const auto isAgreed = [&means](const Agreement &agreement) { return means.agreements.covers(agreement); };
    if (!std::ranges::all_of(agreementsOfChannel(channel, file.httpProxy), isAgreed))
        return;
    std::map<SecretReference, QString> names;
    for (const SecretReference &secret : secretsOfChannel(channel))
        names.emplace(secret, agreementOn(secret).name);
    m_reader = std::make_unique<SecretReader>(file, names, means.secrets, std::move(progressed));
    m_reader->start();
}

Result<ChannelAccess> ChannelSecrets::access() const
{
    if (!m_reader)
        return Error{u"secret.untrusted"_s, u"nobody has agreed to it yet; see rollcall trust"_s};
    const AlertChannel &channel = m_bare.channel;
    for (const SecretReference &secret : secretsOfChannel(channel)) {
        if (const std::optional<Error> error = m_reader->error(secret))
            return *error;
    }
    const auto read = [this](const SecretReference &secret) { return m_reader->secret(secret).value_or(Secret()); };
    ChannelAccess access = m_bare;
    if (channel.url)
        access.url = read(*channel.url);
    if (channel.key)
        access.key = read(*channel.key);
    if (channel.login)
        access.password = read(channel.login->password);
    if (channel.tls.clientKey)
        access.clientKey = read(*channel.tls.clientKey);
    if (!access.hasUsableUrl())
        return Error{u"secret.unusable"_s, u"its secret is not a URL for this kind of channel"_s};
    return access;
}

} // namespace rollcall
