// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/models/guide/GuideDraft.h"
#include "ui/models/guide/GuideSessions.h"
#include "ui/models/guide/GuideSheet.h"

namespace rollcall::guide_sections {

// The content of the guide page. The comments name the actions and ticks that the page has to handle.

/// Before a procedure: what speaks against it, what to do first, the checks and the steps. Actions: `stage` (the row is
/// a version to plan first), `output` (of the row's host). Also `major`, `hosts`, `check`, `result` and
/// `forget`. Ticks of the section `tasks`.
std::vector<GuideSection> plan(const GuideDraft &draft);
/// The same for a clean-up: its list. Actions: `kept`, `hosts`, `check` and `output`. Ticks of its items.
std::vector<GuideSection> kept(const GuideDraft &draft);
/// The plugins that can be disabled; without rows for other procedures. Action: `disable-plugin`; the row is the
/// plugin.
GuideSection candidates(const GuideDraft &draft);
/// Adds that action to the result of a test, once its plugin is enabled again.
void offerNextPlugin(GuideSection &result, const RolloutState &state);
std::vector<GuideRow> outlineRows(const std::vector<PlanOutline::Line> &lines, GuideMark ofTasks = GuideMark::Waiting);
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

/// What cannot be written here, and the locks that were left on hosts.
QStringList troubles(const GuideController &session);
GuideSummary summary(const GuideController &session, const ClusterState &cluster);
std::vector<StepperRow> stepper(const GuideController &session);
/// A procedure in progress: the current step or why its run has stopped, and the way back. `now` is for ages.
std::vector<GuideSection> progress(const GuideController &session, TimePoint now);
/// The current step, for somebody who does it. `isRunnable`: they need not read its commands in order to type them.
std::vector<GuideSection> step(const Rollout &rollout, TimePoint now, bool isRunnable = false);
/// Adds to those sections how the new compares with the old, and why it is on hold.
void addComparison(std::vector<GuideSection> &sections, const Rollout &rollout);
/// What has run for the current step, or for all. Without a text if nothing has.
GuideRow transcript(const GuideController &session, bool isOfAll);

/// What can be done now; the first is the primary action.
std::vector<GuideAction> actions(const GuideController &session, bool canRehearse, bool mayRun = false);
/// Whether going back is the likeliest way on.
bool leadsBack(const GuideController &session);

struct GuideReport
{
    GuideSummary summary;
    std::vector<GuideSection> sections = {};
    GuideSection figures = {};
    QString text = {}; ///< to be pasted into a chat
};
/// After the end. Actions: `restore` (the row is a dump) and `clean-up`.
GuideReport report(const Rollout &rollout, const QDateTime &utc, bool isRehearsal = false);

/// Whether a hold has drained its node, and the choice is between going on and rolling back.
bool asksWhetherFixed(const Rollout &rollout);

} // namespace rollcall::guide_sections
