// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Clock.h"

#include <QHostAddress>
#include <QObject>
#include <functional>

// A secret travels unencrypted only to a private address, or through ssh.

namespace rollcall {

/// Loopback, link-local, the private ranges of IPv4 and IPv6, and 100.64.0.0/10, which VPNs use.
bool isPrivateAddress(const QHostAddress &address);

/// Why a request was not sent, and what to do.
inline constexpr QLatin1StringView PublicAddressRefusal{
    "a secret is never sent unencrypted to a public address; use https:// or a private address"};

/// Finds out whether hosts have only private addresses. It is for connections whose peer cannot be seen from here,
/// because a proxy or another program makes them.
class PrivateHostCheck final : public QObject
{
public:
    /// `refusal` is empty if all are private. Runs once, from the event loop, and must not destroy the check.
    using Done = std::function<void(const QString &refusal)>;

    PrivateHostCheck(QStringList hosts, Milliseconds timeout, Done done);

private:
    void checkNext();
    void judge(const QList<QHostAddress> &addresses);
    void finish(const QString &refusal);

    QStringList m_hosts;
    Done m_done;
};

} // namespace rollcall
