// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/plan/PlanTasks.h"
#include "guide/rollout/StepRunner.h"

namespace rollcall {

/// What one go-ahead covers. All of it is shown before the person is asked, and nothing else runs on its strength.
struct RunScope
{
    struct Step
    {
        QString id;
        std::size_t number = 0; ///< from 1; 0: it only runs on a hold
        GuideText title;
        std::vector<StepOffer::Command> commands;
    };

    std::size_t first = 0;                       ///< of the plan's steps
    std::vector<StepOffer::Command> checks = {}; ///< of each login and its sudo; they come first, and change nothing
    std::vector<Step> steps = {};
    std::vector<Step> onHold = {};    ///< they keep users from a node that proves worse, and later bring them back
    std::vector<Step> yours = {};     ///< the run waits there for the person; without commands
    std::optional<Step> until = {};   ///< where it asks again; without commands
    std::vector<Gate> questions = {}; ///< the go-ahead answers them with yes
    std::vector<Gate> unseen = {};    ///< one of each kind that the run goes on without, if it cannot be seen
    std::vector<PlanTask> tasks = {}; ///< of the upgrade notes that fall due while it runs
    bool isRehearsal = false;         ///< the built-in cluster acts the steps out, and no command runs

    /// What is left of a plan from that step on. `run.nothing`: Rollcall can run none of it.
    static Result<RunScope> of(const ProcedurePlan &plan, std::size_t from, const ClusterState &cluster,
                               bool isRehearsal);
    /// The same for a procedure that is under way.
    static Result<RunScope> ofRest(const RolloutState &state, const ClusterState &cluster, bool isRehearsal);

    /// The step, also where a hold has inserted it again. Null: it was not shown.
    const Step *find(const QString &step) const;
    bool covers(const StepOffer &offer) const;
    bool isYours(const QString &step) const;
    bool answers(const Gate &gate) const;
    bool waives(const Gate &gate) const;
};

} // namespace rollcall
