// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/ClusterAlerts.h"
#include "audit/Check.h"
#include "audit/HostFetch.h"
#include "commands/Command.h"
#include "commands/CommandWatch.h"
#include "commands/GuideFollow.h"
#include "commands/GuideWish.h"
#include "commands/HostOutput.h"
#include "commands/TrustQuestion.h"
#include "guide/plan/Blockers.h"
#include "guide/rollout/OtherProcedure.h"
#include "guide/run/KeptFetch.h"
#include "platform/HiddenTyping.h"
#include "platform/SystemClock.h"
#include "watch/RehearsalClient.h"

namespace rollcall {

/// `rollcall guide`: one round, then the plan of a procedure with its pre-flight checks and steps. Changes nothing, and
/// ends with 0 go, 1 go with warnings, 2 refused. With `--follow` it then walks through the steps; on the built-in
/// cluster it also does the person's part of them.
class GuideCommand final : public Command
{
    Q_OBJECT

public:
    using Wish = GuideWish;
    static OptionRows options();
    static Result<CommandMaker> readArguments(CommandArguments &arguments);

    GuideCommand(Invocation invocation, Wish wish, Terminal terminal);

    Result<void> start() override;
    void interrupt() override;

private:
    /// Finds the rehearsal, or starts one: a process of its own, so that a walk that was killed can be resumed.
    void openRehearsal();
    void injectFaults();
    bool isRehearsed() const;
    Result<void> startRound();
    std::vector<Agreement> awaitedForHosts() const;
    void ask();
    void begin();
    void fetchFromHosts();
    void readHosts();
    void takeHosts();
    bool canAskForPassword() const;
    /// Forgets the passwords of these logins, and asks for a new one. With it, `readAgain` is called; else `goOn`.
    void askForPassword(const QStringList &logins, void (GuideCommand::*readAgain)(), void (GuideCommand::*goOn)());
    void readKept();
    /// Ends the command.
    void printKept(const Preparation &prepared);
    void readPluginCalls();
    /// Ends the command.
    void printCandidates(const Preparation &prepared);
    void finish();
    void meet(const OtherProcedure &other, const ProcedureRequest &wanted);
    void printRefusal(const QString &why);
    void refuse(const QString &why);
    /// What stands for the cluster in commands that are shown.
    QString clusterArgument() const;
    /// The same for a command that begins another procedure.
    QString clusterWords() const;
    void print(const Preparation &prepared, const ProcedurePlan *steps);
    Result<void> follow(std::optional<ProcedurePlan> plan, const ClusterFile &file, const QString &leftAt = {});
    void perform(const ProcedurePlan &plan, const ProcedureStep &step, GoAhead::Done done);
    void fail(const Error &error);
    void endAfterAlerts(int status);
    void end(int status);

    Invocation m_invocation;
    Wish m_wish;
    Terminal m_terminal;
    SystemClock m_clock;
    std::unique_ptr<RehearsalClient> m_rehearsal; ///< null: a real cluster, or nothing is followed
    std::unique_ptr<CommandWatch> m_watch;
    std::unique_ptr<TrustQuestion> m_question; ///< null: there was none
    std::unique_ptr<GuideFollow> m_follow;     ///< null before the walk
    std::unique_ptr<const GuideRules> m_rules;
    std::unique_ptr<ClusterAlerts> m_alerts; ///< from the first hold or stop on
    std::unique_ptr<Timer> m_lingering;      ///< while only alerts delay the exit
    int m_status = 0;                        ///< of that exit
    std::optional<TrialResult> m_trial;
    HostAnswers m_pasted;  ///< by `--host-output`
    HostAnswers m_answers; ///< those, and what was read
    std::shared_ptr<SudoPasswords> m_passwords = std::make_shared<SudoPasswords>();
    std::unique_ptr<HiddenTyping> m_hidden; ///< null unless a password is awaited
    bool m_isPasswordDeclined = false;
    std::unique_ptr<HostOutputs> m_outputs;
    std::unique_ptr<HostFetch> m_fetch;
    std::shared_ptr<KeptList> m_kept = std::make_shared<KeptList>();
    std::unique_ptr<KeptFetch> m_keptFetch; ///< null but for a clean-up
    std::vector<HistoryEvent> m_changes;    ///< only for a plugin, like the next two
    Job m_stacks;
    QString m_hook;
    bool m_isRestarting = false; ///< the rehearsal: it is to begin anew
    bool m_isRoundOver = false;
    bool m_isFinished = false;
};

} // namespace rollcall
