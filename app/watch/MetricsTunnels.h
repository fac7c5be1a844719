// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "host/SshAccess.h"
#include "net/SshTunnel.h"
#include "probe/ProbeSpec.h"

#include <map>

namespace rollcall {

/// The ways to the metrics ports of the nodes that have `metrics.via: ssh`. Each is a tunnel through the node's own
/// login, to its loopback or to the address of its container. None opens before its machine's commands are agreed.
class MetricsTunnels
{
public:
    /// `changed` runs from the event loop whenever routed() would give something else.
    MetricsTunnels(Clock &clock, SshAccess &hosts, SshAccess::IsAgreed isAgreed, QString sshProgram,
                   std::function<void()> changed);

    /// Tunnels stay open for as long as their machines are the same.
    void setFile(const ClusterFile &file);
    /// Whether each way is open, or has failed.
    bool isSettled() const;
    /// The same probe through the tunnel, if it asks such a port.
    ProbeSpecPtr routed(const TargetSettings &node, ProbeSpecPtr spec) const;
    /// Adds why ssh failed. A container that stops answering may have been made anew, with another address.
    void notice(const TargetSettings &node, Answer &answer);
    /// After a suspension, which no connection survives.
    void reopen();

private:
    struct Way : QObject
    {
        HostMachine machine;
        std::unique_ptr<SshTunnel> tunnel;
        QString proxy;   ///< as last announced
        QString address; ///< empty: not known yet
        std::unique_ptr<HostCollection> lookup;
        bool isLooking = false;
        int failures = 0; ///< each doubles the pause between two lookups
        TimePoint lookAt = TimePoint::min();
    };

    void open(const HostMachine &machine);
    void lookUpAddress(Way &way);

    Clock &m_clock;
    SshAccess &m_hosts;
    SshAccess::IsAgreed m_isAgreed;
    QString m_program;
    std::unique_ptr<Timer> m_changed;
    std::map<QString, std::unique_ptr<Way>> m_ways; ///< by node
};

} // namespace rollcall
