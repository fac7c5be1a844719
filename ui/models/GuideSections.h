// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/models/GuideDraft.h"
#include "ui/models/GuideSessions.h"
#include "ui/models/GuideSheet.h"

namespace rollcall::guide_sections {

// The content of the guide page. The comments name the actions and ticks that the page has to handle.

/// Before a procedure: what speaks against it, what to do first, the checks and the steps. Actions: `stage` (the row is
/// a version to plan first), `output` (of the row's host). Also `major`, `hosts`, `check`, `try`, `result` and
/// `forget`. Ticks of the section `tasks`.
std::vector<GuideSection> plan(const GuideDraft &draft);
/// The tasks that are due at a step, or after the last. It may have no rows.
GuideSection tasks(const ProcedurePlan &steps, std::size_t step);

/// An interrupted procedure. Actions: `continue`, `aside`; the row is the journal.
GuideSection interrupted(const GuideSessions::Interrupted &interrupted);

/// One step of a procedure in progress, past or future ones included. `now` is for ages.
std::vector<GuideSection> step(const Rollout &rollout, std::size_t step, TimePoint now);

/// Adds to the sections of the current step how the new compares with the old, and why it is on hold.
void addComparison(std::vector<GuideSection> &sections, const Rollout &rollout);
/// Adds to the sections of step() what has run over ssh.
void addRuns(std::vector<GuideSection> &sections, const GuideSession &session, std::size_t step);

/// What can be done now; the first is the primary action. `resume`, `run`, `rerun`, `terminal`, `cancel`, `abandon`,
/// `rehearse`, `drain`; on gates `prove`, `confirm`, `deny`, `override`.
std::vector<GuideAction> actions(const GuideSession &session, bool canRehearse);

/// After the end: what is left to be undone, what was not proven, and how long each node was away.
std::vector<GuideSection> report(const Rollout &rollout, const QDateTime &utc);

/// What would have to be undone now, last step first.
std::vector<GuideRow> undo(const Rollout &rollout);
/// What that would not bring back. It may have no rows.
GuideSection losses(const Rollout &rollout);
/// Whether a hold has drained its node, and the choice is between going on and rolling back.
bool asksWhetherFixed(const Rollout &rollout);

} // namespace rollcall::guide_sections
