// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "host/RunStatus.h"

#include <vector>

namespace rollcall {

struct TerminalCommand
{
    RemoteCommand remote;
    QString shown; ///< as the person consented to it
};

/// Opens the user's terminal, which shows the commands and `prompt`, and after Enter runs them over ssh up to the first
/// failure. ssh and sudo can ask for passwords there. Returns false if no terminal could be started.
bool openInTerminal(const std::vector<TerminalCommand> &commands, const QString &prompt);
/// The same with a shell on that machine.
bool openLoginInTerminal(const QString &login, const QString &jumpHost);

} // namespace rollcall
