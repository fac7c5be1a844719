// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/run/ParallelRun.h"
#include "guide/run/RunStop.h"

namespace rollcall {

class HostAnswers;

/// Tries the logins of a run and their sudo, and looks for another guide's locks. Destroying it gives up.
class LoginCheck final
{
public:
    /// Called once, from the event loop. Nothing: all of them work.
    using Done = std::function<void(std::optional<RunStop>)>;

    /// `checks` is not empty. A password that sudo refuses is removed.
    LoginCheck(Clock &clock, const RolloutState &state, const std::vector<StepOffer::Command> &checks,
               SudoPasswords &passwords, Done done);

private:
    ParallelRun m_run;
};

/// The nodes on which the plan has commands, although sudo kept Rollcall from reading them. Such a plan is not run.
QStringList unreadNodes(const ProcedurePlan &plan, const HostAnswers &answers);

} // namespace rollcall
