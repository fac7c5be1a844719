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
    /// For a procedure that begins with a backup of its own.
    void addBackupValues(ProcedureRequest &stage) const;
    /// For a change of settings, so that its copies are no other change's.
    void nameSavedSettings(ProcedureRequest &stage) const;
    /// Makes the database's upgrade the first stage of a plan that needs a newer PostgreSQL, or says why it cannot be.
    void offerDatabaseUpgrade(Plan &plan) const;
    /// The values that say where the folders and the database are.
    QMap<QString, QString> places() const;

private:
    using Values = QMap<QString, QString>;

    bool isCompose() const { return !m_node.install.composeFiles.isEmpty(); }
    /// The service of Compose that holds the database; empty if none does.
    QString databaseService() const;
    int postgres() const;
    Values folderValues(const InstallSettings &install, const Installation &seen) const;
    QString stamp() const;
    /// Where the database's container would have its data after the next `up`; empty if that was not seen.
    QString plannedMount() const;
    int advisedPostgres() const;
    void addRemarks(Preparation &made) const;
    Values databaseValues() const;
    Values restoreValues(const Values &own) const;
    Values upgradeValues(int to) const;
    /// The word for PlanReason::Kind::CannotCopy; empty if nothing is in the way.
    QString obstacleOfSite() const;
    QString obstacleOfUpgrade(int to) const;

    const ClusterState &m_state;
    const HostAnswers &m_answers;
    const ClusterFacts &m_facts;
    TargetSettings m_node; ///< the first, on whose host the files are read
    Installation m_seen;
    bool m_isGuessed = false; ///< the database in `m_seen`
};

} // namespace rollcall
