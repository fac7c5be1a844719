// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "commands/CommandArguments.h"

#include <array>

namespace rollcall {

/// A command, as both the parser and `--help` know it.
struct CommandRow
{
    struct Example
    {
        QLatin1StringView purpose;
        QLatin1StringView arguments;
    };

    QLatin1StringView name = {};
    OptionRows (*options)() = nullptr;                          ///< besides those of all commands
    Result<CommandMaker> (*read)(CommandArguments &) = nullptr; ///< null for `help`
    QString (*moreHelp)() = nullptr;
    QLatin1StringView usage = {};
    QLatin1StringView summary = {};
    QLatin1StringView details = {};
    std::array<Example, 2> examples = {}; ///< `tests/run manual` runs them
    bool sendsAlerts = false;             ///< so it must not wait for the reader of its output
};

/// Null if there is no such command.
const CommandRow *commandNamed(const QString &name);

QStringList commandNames();

OptionRows commandOptions(const CommandRow &command);

} // namespace rollcall
