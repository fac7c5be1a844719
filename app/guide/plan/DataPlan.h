// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/plan/Preparation.h"

namespace rollcall {

/// The major version of PostgreSQL that a database's upgrade goes to, unless another is asked for.
inline constexpr int AdvisedPostgres = 17;

/// Where a site's data is, and what follows from that for a backup, a restore or the database's upgrade.
class DataPlan
{
public:
    /// All are borrowed.
    DataPlan(const ClusterState &state, const HostAnswers &answers, const ClusterFacts &facts);

    /// Adds the values of the commands to the stage, and says what is left out. An error refuses the plan.
    Result<void> complete(Preparation &made, const QString &wantedPostgres, const Wording &wording) const;
    /// Makes the database's upgrade the first stage of a plan that needs a newer PostgreSQL, or says why it cannot be.
    void offerDatabaseUpgrade(Plan &plan) const;

private:
    using Values = QMap<QString, QString>;

    bool isCompose() const { return !m_node.install.composeFiles.isEmpty(); }
    /// The service of Compose that holds the database; empty if none does.
    QString databaseService() const;
    int postgres() const;
    Values folderValues() const;
    Values databaseValues() const;
    Values upgradeValues(int to, const QString &stamp) const;
    /// The word for PlanReason::Kind::CannotCopy; empty if nothing is in the way.
    QString obstacleOfSite() const;
    QString obstacleOfUpgrade(int to) const;

    const ClusterState &m_state;
    const ClusterFacts &m_facts;
    TargetSettings m_node; ///< the first, on whose host the files are read
    Installation m_seen;
    bool m_isGuessed = false; ///< the database in `m_seen`
};

} // namespace rollcall
