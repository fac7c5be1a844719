// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/run/RunScope.h"

namespace rollcall {

/// What a person does to a procedure.
struct ProcedureAction
{
    enum class Kind {
        Pause,
        Resume,
        Confirm,
        Fail, ///< a step that was done by hand; it pauses
        Prove,
        Override,
        SetAside, ///< keeps users from the nodes that are on hold
        Halt,     ///< a run begins no further step
        GoOn,
        Password, ///< for the sudo that has stopped a run, which then goes on
        ByHand,   ///< ends a run; each step needs its own consent again
        Leave,    ///< likewise, because the person has gone, which raises an alert
        Quit,     ///< the program ends, so no further command of the step begins
        GiveUp,   ///< nobody will come back; frees the hosts if there is nothing to protect
        Cancel,
        Abandon,
        Abort,
        RollBack, ///< as the procedure went: in one run, or step by step
        // These run commands, so they have to be prepared and shown first.
        RunBack, ///< rolls back in one run
        RunRest,
        RunStep,
        RunStepAgain, ///< also the commands that have succeeded
        RunInTerminal,
    };

    Kind kind = Kind::Pause;
    QString gate = {};
    QString text = {}; ///< a reason, a password, or pasted output

    // Set by GuideController::prepare(). Nothing runs that is not in here.
    std::optional<RunScope> scope = {};
    std::optional<ProcedurePlan> wayBack = {};
    StepOffer offer = {};
    std::optional<std::size_t> runs = {}; ///< the number of commands that had been started
    bool hasHalted = false;               ///< a run was halted for the question
};

} // namespace rollcall
