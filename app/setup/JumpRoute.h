// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "setup/ConnectionReport.h"
#include "setup/SetupMeans.h"

namespace rollcall {

class HostKey;
class SshTunnel;

/// One attempt to log in to a jump host, shared by the tests behind it. An unknown host key is fetched without logging
/// in, so that the user can check it.
class JumpRoute final : public QObject
{
    Q_OBJECT

public:
    /// Starts from the event loop. Without `host` there is nothing to do, and it settles as open.
    JumpRoute(const SetupMeans &means, QString host);
    ~JumpRoute() override;

    bool isSettled() const { return m_isSettled; }
    /// Empty unless the login failed.
    const ConnectionReport &failure() const { return m_failure; }
    /// For HttpRequest::proxy.
    QString proxyTo(const QUrl &url, const QString &httpProxy) const;
    /// Adds exactly the key that failure() shows to the user's known hosts. Make a new route afterwards.
    Result<void> acceptHostKey();

Q_SIGNALS:
    void settled();

private:
    void tunnelChanged();
    void offerHostKey();
    void settle();

    Clock &m_clock;
    QString m_program;
    QString m_host;
    std::unique_ptr<SshTunnel> m_tunnel;
    std::unique_ptr<HostKey> m_key;
    ConnectionReport m_failure;
    bool m_isSettled = false;
};

/// Hosts of an ssh configuration that may lead to `target`, likeliest first. Contacts nobody.
QStringList suggestJumpHosts(const QString &configuration, const QString &target);

} // namespace rollcall
