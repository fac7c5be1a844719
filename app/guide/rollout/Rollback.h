// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/rollout/StepAdvice.h"

namespace rollcall {

/// The steps that were begun and have a way back, each once: safe when followed from the first to the last.
std::vector<const ProcedureStep *> stepsToUndo(const RolloutState &state);
/// What those steps cannot bring back, each once. `cluster` may be null.
std::vector<GuideText> lossesOf(const RolloutState &state, const ClusterStatePtr &cluster);
/// `rollback.promoted`: there is no way back.
Result<void> checkRollback(const RolloutState &state, const ClusterState &cluster);
/// The way back as a procedure of its own. `rollback.nothing`; `rollback.outdated`: the nodes have moved on since.
Result<ProcedurePlan> planRollback(const RolloutState &state, const ClusterState &cluster);
/// Whether the schema has moved. Empty unless the plan rolls back an upgrade.
GuideText schemaNotice(const ProcedurePlan &plan);
/// The same for an upgrade that is under way.
GuideText schemaNotice(const RolloutState &state, const ClusterState &cluster);
bool mayHaveMigrated(const RolloutState &state, const ClusterState &cluster);
/// What stays after such a rollback, or that nothing is lost. Nothing where its steps say what they lose.
std::vector<GuideText> lossNotices(const ProcedurePlan &plan);
/// How the old version does on a schema that has or may have moved. Empty if nothing is known.
GuideText oldVersionEvidence(const RolloutState &state, const ClusterState &cluster);
/// Whether to go back without restoring the database, as the headline; then the evidence. For an upgrade or its
/// rollback. Nothing if the schema has not moved.
std::optional<StepAdvice> schemaAdvice(const RolloutState &state, const ClusterState &cluster);

struct DumpOffer
{
    QString path; ///< on the database's host
    GuideText text;
};
/// After the rollback of an upgrade that may have migrated the database.
std::optional<DumpOffer> dumpOfferOf(const RolloutState &state);
/// Where the rollback of a journal is written: beside it, so that either leads to the other.
QString rollbackJournalOf(const QString &journal);

} // namespace rollcall
