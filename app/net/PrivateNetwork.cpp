// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "net/PrivateNetwork.h"

#include <QHostInfo>
#include <QTimer>
#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

bool isPrivateAddress(const QHostAddress &address)
{
    static const QList<std::pair<QHostAddress, int>> ranges = [] {
        QList<std::pair<QHostAddress, int>> all;
        for (const char *range : {"127.0.0.0/8", "10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16", "169.254.0.0/16",
                                  "100.64.0.0/10", "::1/128", "fc00::/7", "fe80::/10"})
            all.append(QHostAddress::parseSubnet(QLatin1StringView(range)));
        return all;
    }();
    bool isIpv4 = false; // also if it is written as ::ffff:10.0.0.1
    const QHostAddress ipv4(address.toIPv4Address(&isIpv4));
    return std::ranges::any_of(ranges, [&](const auto &range) { return (isIpv4 ? ipv4 : address).isInSubnet(range); });
}

PrivateHostCheck::PrivateHostCheck(QStringList hosts, Milliseconds timeout, Done done)
    : m_hosts(std::move(hosts)), m_done(std::move(done))
{
    QTimer::singleShot(0, this, &PrivateHostCheck::checkNext);
    QTimer::singleShot(timeout, this, [this] { judge({}); });
}

void PrivateHostCheck::checkNext()
{
    if (m_hosts.isEmpty())
        return finish({});
    const QString host = m_hosts.takeFirst().remove(u'[').remove(u']');
    if (const QHostAddress address(host); !address.isNull())
        judge({address});
    else
        QHostInfo::lookupHost(host, this, [this](const QHostInfo &found) { judge(found.addresses()); });
}

void PrivateHostCheck::judge(const QList<QHostAddress> &addresses)
{
    if (addresses.isEmpty())
        finish(u"a secret is never sent unencrypted to a name that this computer cannot resolve; use https:// or a "
               "private address"_s);
    else if (!std::ranges::all_of(addresses, isPrivateAddress))
        finish(PublicAddressRefusal);
    else
        checkNext();
}

void PrivateHostCheck::finish(const QString &refusal)
{
    if (const Done done = std::exchange(m_done, nullptr))
        done(refusal);
}

} // namespace rollcall
