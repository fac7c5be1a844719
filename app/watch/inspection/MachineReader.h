// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "watch/inspection/ReaderRunner.h"

namespace rollcall {

/// Looks at the hosts and pods that problems blame: over ssh as far as that is agreed, or in Kubernetes' events. Tells
/// a HostFact.
class MachineReader final : public WatchReader
{
public:
    using FactsOf = std::function<const TargetFacts &(TargetId)>; ///< newer than the state
    explicit MachineReader(ReaderRunner &runner, FactsOf factsOf = {})
        : WatchReader(runner), m_factsOf(std::move(factsOf))
    {}

private:
    /// Kept while a problem blames the node.
    struct Suspect
    {
        TargetSettings node = {};
        QStringList commands = {};
        QString dataFolder = {}; ///< as its settings have it
        bool isLive = false;
        int repeats = 0; ///< with nothing changed; each doubles the pause
        std::optional<HostFact> found = {};
    };

    std::vector<Request> wanted(const ClusterState &state) override;
    std::vector<Request> wantedAhead() override;
    void read(const QString &target, Visit &visit) override;
    void forget(const QString &target) override;
    void askHost(Suspect &suspect, Visit &visit);
    void askEvents(Suspect &suspect, Visit &visit);

    FactsOf m_factsOf;
    std::map<QString, Suspect> m_suspects;
};

} // namespace rollcall
