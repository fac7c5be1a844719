// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "commands/Command.h"
#include "commands/CommandArguments.h"
#include "platform/Job.h"

namespace rollcall {

/// `rollcall history`: prints a HistoryExcerpt or an AnswerExcerpt for a window on another machine, or the
/// incidents for a person at a terminal.
class HistoryCommand final : public Command
{
    Q_OBJECT

public:
    struct Wish
    {
        qint64 from = 0;
        qint64 to = 0;
        bool wantsAnswers = false;
    };
    static OptionRows options();
    static Result<CommandMaker> readArguments(CommandArguments &arguments);
    HistoryCommand(const Invocation &invocation, Wish wish, Terminal terminal)
        : m_cluster(invocation.file),
          m_wish(wish),
          m_terminal(terminal),
          m_isForPerson(terminal.out.isTerminal() && !invocation.isJson)
    {}

    Result<void> start() override;
    void interrupt() override;

private:
    QString m_cluster;
    Wish m_wish;
    Terminal m_terminal;
    bool m_isForPerson;
    Job m_reading;
};

} // namespace rollcall
