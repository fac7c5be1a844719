// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/rollout/Rollout.h"

// Where a procedure has got to, for the person who has to decide how to go on.
namespace rollcall {

struct ServingNodes
{
    QStringList names;
    qsizetype of = 0; ///< that serve users when no work is done
};
ServingNodes servingNodes(const RolloutState &state, const ClusterState &cluster);
bool areUsersCutOff(const Rollout &rollout);
/// What users get at this moment.
GuideText usersNow(const Rollout &rollout);

/// What the steps have changed that users may notice, oldest first; for an upgrade, also the schema.
std::vector<GuideText> changesSoFar(const Rollout &rollout);
/// The lines that a step removes from files or settings and adds to them, each after `- ` or `+ `. Empty: not known.
QStringList diffOf(const ProcedureStep &step, const ProcedurePlan &plan, const ClusterState &cluster);
/// Those of all steps that have been run and not undone.
QStringList diffSoFar(const Rollout &rollout);

struct WayBackNow
{
    std::vector<GuideText> sentences;
    bool isPossible = true;
    bool cutsOff = false;

    QString in(const Wording::Language &language) const;
};
/// What a rollback would do and lose. Without sentences for a plan that is a rollback itself.
WayBackNow wayBackOf(const Rollout &rollout);

} // namespace rollcall
