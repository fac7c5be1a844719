// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "audit/HostAnswers.h"
#include "guide/plan/Plan.h"
#include "guide/procedure/Procedure.h"

namespace rollcall {

/// One thing that a plan knows of the site.
struct SiteFact
{
    QString node; ///< empty: it is about the whole site
    QString fact;
    QString value;
    QString source; ///< `host`, `server` or `database`
};

/// What was read on the nodes' hosts, and what follows from it for a plan.
class Site
{
public:
    /// Both are borrowed.
    Site(const ClusterState &state, const HostAnswers &answers);

    /// Adds what decides whether notes and minimums apply. What is known already stays.
    void learn(ClusterFacts &facts) const;
    /// Lets facts replace the defaults of the commands. The user's own values stay.
    void follow(ProcedureRequest &stage) const;
    /// Refuses steps that cannot work here, and says what was not read.
    void judge(Plan &plan, const ProcedurePlan &steps) const;
    /// For a plan without steps: a wrong unit or container may be the reason.
    void judgeServices(Plan &plan) const;
    /// `known` is what the servers and the database told.
    std::vector<SiteFact> facts(const ClusterFacts &known) const;

private:
    struct Host
    {
        const TargetSettings *node;
        InstallSettings written; ///< without the defaults
        const HostFacts *facts;  ///< never null
        const Installation &seen() const { return facts->installation; }
    };
    /// The host on which the site's PostgreSQL was seen; null if on none.
    const Host *databaseHost() const;
    /// `wasRead`: the rest of the installation is known.
    void judgeDump(Plan &plan, const ProcedurePlan &steps, bool wasRead) const;

    const ClusterState &m_state;
    std::vector<Host> m_hosts;
};

} // namespace rollcall
