// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/rollout/StepAdvice.h"
#include "guide/run/RunScope.h"

namespace rollcall {

/// Why a run does not go on by itself.
struct RunStop
{
    enum class Kind {
        // These last until a person says to go on.
        Login,
        Failed, ///< a command, or the proof that it printed
        NoStart,
        Stalled,
        Unsafe,
        Held,
        Cleared, ///< one of those above was the reason, and is over
        Halted,  ///< by the person
        // These end by themselves.
        Slow, ///< a migration or a command is overdue, and may still succeed
        Question,
        YourTurn,
        AsksAgain, ///< the go-ahead does not cover the step
    };

    Kind kind = Kind::Failed;
    StepAdvice advice = {};
    QStringList hosts = {};
    QString output = {}; ///< the end of what the failed command printed
    QString step = {};
    QDateTime since = {};
    QStringList needPassword = {}; ///< the logins whose sudo asks for one, if that is all that is wrong

    bool lasts() const { return kind <= Kind::Halted; }
    /// Whether the person expects it, and does the step as without a run.
    bool isPersonsTurn() const { return kind >= Kind::Question; }
    /// Whether going on runs the step's commands again.
    bool needsRetry() const { return kind <= Kind::Stalled; }
};

/// The last command, if it has ended badly or its output disproves the step. The first `accepted` do not count.
std::optional<RunStop> failureOfRuns(const Rollout &rollout, std::size_t accepted);
/// A hold, unless the person has fixed its cause.
std::optional<RunStop> stopByHold(const Rollout &rollout);
/// What speaks against the next command: an outage, a safety condition that fails, or trouble during the soak.
std::optional<RunStop> dangerOf(const Rollout &rollout, bool countsOutage);
/// `quiet` is the time since the run last did anything. `trouble`: see StepRunner::trouble().
std::optional<RunStop> overdueOf(const Rollout &rollout, const RunScope &scope, Milliseconds quiet,
                                 const QString &trouble, const Wording &wording);

/// The evidence of `upgrade.stopped`. Empty if the person needs no alert, or gets another.
EvidencePtr evidenceOf(const RunStop &stop, const Rollout &rollout);
/// The same for a run that has ended halfway.
EvidencePtr evidenceOfEnd(const ProcedurePlan &plan);

} // namespace rollcall
