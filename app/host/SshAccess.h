// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Clock.h"
#include "host/HostAccess.h"

#include <functional>
#include <set>

namespace rollcall {

class SshCollection;
class SshLogins;

/// Runs the commands with the system's `ssh`: one connection for each machine, with the user's configuration, keys and
/// known hosts. ssh never prompts. SshLogins limits the connections. Its collections may outlive it.
class SshAccess final : public HostAccess
{
public:
    struct Options
    {
        QString program = QStringLiteral("ssh");
        QStringList extraArguments = {}; ///< inserted before the host, also of a jump host; for tests (`-F`)
        bool isAskedFor = false;         ///< a person starts each collection; see SshProcess::start()
    };

    /// Whether a person agreed to this command on this machine.
    using IsAgreed = std::function<bool(const HostMachine &, const HostCommand &)>;

    SshAccess(Clock &clock, IsAgreed isAgreed, Options options);
    SshAccess(Clock &clock, IsAgreed isAgreed);

    std::unique_ptr<HostCollection> collect(const HostMachine &machine, const QStringList &names = {}) override;
    std::unique_ptr<HostCollection> collectFilled(const HostMachine &machine,
                                                  const std::vector<HostCommand> &commands) override;
    /// For SshCollection::runAndStay().
    std::unique_ptr<SshCollection> prepare(const HostMachine &machine, std::vector<HostCommand> commands);
    /// Ends the pause of each machine that has refused a login. Only for when a person asks.
    void retryLogins();

private:
    Clock &m_clock;
    IsAgreed m_isAgreed;
    Options m_options;
    std::shared_ptr<SshLogins> m_logins;            ///< remembers refusals from one collection to the next
    std::set<std::pair<QString, QString>> m_routes; ///< the logins so far, with their jump hosts
};

} // namespace rollcall
