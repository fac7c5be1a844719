// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "commands/Command.h"
#include <QDate>
#include <vector>

namespace rollcall {

struct IncidentCase;

/// What `report --list` prints: a line for each.
QString listOfCases(const std::vector<IncidentCase> &cases, bool isJson);

/// `rollcall report`: writes up one incident of a recording or a stored history, lists them all, or sums up a period.
class ReportCommand final : public Command
{
public:
    struct Wish
    {
        QString output;                     ///< empty: list the incidents
        QString incident;                   ///< empty: the latest
        std::chrono::milliseconds period{}; ///< not zero: sum up that much time instead
        QDate month = {};                   ///< its first day, if the period is a calendar month
    };

    static OptionRows options();
    static Result<CommandMaker> readArguments(CommandArguments &arguments);

    ReportCommand(Invocation invocation, Wish wish, Terminal terminal);

    Result<void> start() override;
    void interrupt() override;

private:
    Invocation m_invocation;
    Wish m_wish;
    Terminal m_terminal;
};

} // namespace rollcall
