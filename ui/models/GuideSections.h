// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/models/GuideDraft.h"
#include "ui/models/GuideSessions.h"
#include "ui/models/GuideSheet.h"

namespace rollcall::guide_sections {

// The content of the guide page. The comments name the actions and ticks that the page has to handle.

/// Before a procedure: what speaks against it, what to do first, the checks and the steps. Actions: `stage` (the row is
/// a version to plan first), `output` (of the row's host). Also `major`, `hosts`, `check`, `result` and
/// `forget`. Ticks of the section `tasks`.
std::vector<GuideSection> plan(const GuideDraft &draft);
/// The same for a clean-up: its list. Actions: `kept`, `hosts`, `check` and `output`. Ticks of its items.
std::vector<GuideSection> kept(const GuideDraft &draft);
/// The tasks that are due at a step, or after the last. It may have no rows.
GuideSection tasks(const ProcedurePlan &steps, std::size_t step);

/// An interrupted procedure. Actions: `continue`, `aside`; the row is the journal.
GuideSection interrupted(const GuideSessions::Interrupted &interrupted);

/// The three answers with which a plan opens. It may have no rows.
GuideSection answers(const GuideDraft &draft);
/// What the hosts showed of the installation, and what the steps do in short. Either may have no rows.
GuideSection found(const GuideDraft &draft);
/// `isUnnoticed`: the plan knows that no migration or restart of pods disturbs users.
GuideSection outlook(const ProcedurePlan &plan, const ClusterState &cluster, bool isUnnoticed);
/// Steps from that one on, with their commands. Folded.
GuideSection stepsFrom(const ProcedurePlan &plan, std::size_t first, const QString &heading);

/// A procedure in progress: its stages, the current step or why its run has stopped, and the way back. `now` is for
/// ages.
std::vector<GuideSection> progress(const GuideSession &session, TimePoint now, const QDateTime &utc);
/// The current step, for somebody who does it. `isRunnable`: they need not read its commands in order to type them.
std::vector<GuideSection> step(const Rollout &rollout, TimePoint now, bool isRunnable = false);
/// Adds to those sections how the new compares with the old, and why it is on hold.
void addComparison(std::vector<GuideSection> &sections, const Rollout &rollout);
/// What has run for the current step, or for all. Without a text if nothing has.
GuideRow transcript(const GuideSession &session, bool isOfAll);

/// What can be done now; the first is the primary action. `resume`, `go-on`, `run-all`, `by-hand`, `run`, `rerun`,
/// `terminal`, `cancel`, `abandon`, `rehearse`, `drain`, `export`, `abort`; on gates `prove`, `confirm`, `deny`,
/// `override`.
std::vector<GuideAction> actions(const GuideSession &session, bool canRehearse, bool mayRun = false);
/// Whether going back is the likeliest way on.
bool leadsBack(const GuideSession &session);

/// After the end: what is left to be undone, what was not proven, and how long each node was away.
std::vector<GuideSection> report(const Rollout &rollout, const QDateTime &utc);

/// What would have to be undone now, last step first.
std::vector<GuideRow> undo(const Rollout &rollout);
/// What that would not bring back. It may have no rows.
GuideSection losses(const Rollout &rollout);
/// Whether a hold has drained its node, and the choice is between going on and rolling back.
bool asksWhetherFixed(const Rollout &rollout);

} // namespace rollcall::guide_sections
