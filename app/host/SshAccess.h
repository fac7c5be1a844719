// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Clock.h"
#include "host/HostAccess.h"

#include <functional>
#include <map>

namespace rollcall {

class SshCollection;

/// Runs the commands with the system's `ssh`: one connection for each machine, with the user's configuration, keys and
/// known hosts. ssh never prompts.
class SshAccess final : public HostAccess
{
public:
    struct Options
    {
        QString program = QStringLiteral("ssh");
        QStringList extraArguments = {}; ///< inserted before the host, also of a jump host; for tests (`-F`)
        Milliseconds loginWithin{30000};
        int mostOfOneMachine = 2; ///< connections at a time
        int most = 6;             ///< to all machines: a jump host's sshd turns away many logins at once
    };

    /// Whether a person agreed to this command on this machine.
    using IsAgreed = std::function<bool(const HostMachine &, const HostCommand &)>;

    SshAccess(Clock &clock, IsAgreed isAgreed, Options options);
    SshAccess(Clock &clock, IsAgreed isAgreed);

    std::unique_ptr<HostCollection> collect(const HostMachine &machine, const QStringList &names = {}) override;

private:
    friend class SshCollection;
    /// Launches the collection now, or once another has left.
    void enter(SshCollection *collection);
    void leave(SshCollection *collection);
    void launchWaiting();

    Clock &m_clock;
    IsAgreed m_isAgreed;
    Options m_options;
    std::vector<SshCollection *> m_waiting;
    std::vector<SshCollection *> m_connected;
};

} // namespace rollcall
