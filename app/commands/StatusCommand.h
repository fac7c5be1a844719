// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "commands/CheckCommand.h"
#include "commands/Command.h"

#include <memory>
#include <vector>

namespace rollcall {

/// `rollcall status`: checks all saved clusters side by side, and prints a line for each. The exit status is the worst.
class StatusCommand final : public Command
{
public:
    struct Wish
    {
        QStringList names;
        QStringList files; ///< one for each name
    };
    static Result<CommandMaker> readArguments(CommandArguments &arguments);
    StatusCommand(Invocation invocation, Wish wish, Terminal terminal);

    Result<void> start() override;
    void interrupt() override;

private:
    struct Row
    {
        QString name;
        std::unique_ptr<CheckCommand> check;
        QString error = {}; ///< why it could not be checked

        State state() const { return error.isEmpty() ? check->result()->state : State::Unknown; }
    };

    void countDown();
    void print();

    Invocation m_invocation;
    Wish m_wish;
    Terminal m_terminal;
    std::vector<Row> m_rows;
    int m_pending = 0;
};

} // namespace rollcall
