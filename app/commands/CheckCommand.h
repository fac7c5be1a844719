// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "commands/Command.h"
#include "commands/CommandWatch.h"
#include "commands/TrustQuestion.h"

namespace rollcall {

struct CheckWish
{
    bool readsLogs = true;   ///< where it has access, and within the round's time limit
    bool awaitsLogs = false; ///< it asks for access to them, and gives them a timeout of their own
    bool isSilent = false;   ///< it neither asks nor prints; see CheckCommand::result()
};

/// `rollcall check`: runs one round, then prints the verdict. The exit status is the cluster's state.
class CheckCommand final : public Command
{
    Q_OBJECT

public:
    using Wish = CheckWish;
    static OptionRows options();
    static Result<CommandMaker> readArguments(CommandArguments &arguments);

    CheckCommand(Invocation invocation, Wish wish, Terminal terminal);

    Result<void> start() override;
    void interrupt() override;
    /// What it found; null until it has finished.
    const ClusterStatePtr &result() const { return m_result; }

private:
    void begin();
    /// False if no time is left for it.
    bool inspect();
    /// Reads on while the access log leaves a doubt, and inspects what it has shown after the round. False: it is done.
    bool followAccessLog();
    void finish();
    void print(const ClusterState &state);

    Invocation m_invocation;
    Wish m_wish;
    Terminal m_terminal;
    std::unique_ptr<CommandWatch> m_engine;
    std::unique_ptr<TrustQuestion> m_question; ///< null: nothing to ask
    TimePoint m_deadline;
    ClusterStatePtr m_round; ///< as the round left it; null until then
    ClusterStatePtr m_result;
    bool m_isFinished = false;
};

} // namespace rollcall
