// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "commands/Command.h"
#include "commands/CommandArguments.h"
#include "trial/TrialRun.h"

namespace rollcall {

/// `rollcall trial`: tries an upgrade on a copy of the database.
class TrialCommand final : public Command
{
    Q_OBJECT

public:
    struct Wish
    {
        TrialRequest request;
        QString output;
    };

    static OptionRows options();
    static Result<CommandMaker> readArguments(CommandArguments &arguments);

    TrialCommand(Invocation invocation, Wish wish, Terminal terminal);

    Result<void> start() override;
    void interrupt() override;

private:
    void show(const TrialProgress &progress);
    int report(const Result<TrialResult> &result);

    Invocation m_invocation;
    Wish m_wish;
    Terminal m_terminal;
    std::unique_ptr<TrialRun> m_run;
    QString m_shown;
};

} // namespace rollcall
