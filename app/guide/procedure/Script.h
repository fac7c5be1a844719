// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/procedure/Procedure.h"

namespace rollcall {

struct HostScript
{
    QString host;
    QString run;
    std::vector<ProcedureCommand> parts; ///< the same commands for reading, one entry for each title
};

/// One script for each host, in the order in which they are first named. Hosts with the same script share an entry.
/// Pasted into a shell, a script is read as a whole and stops at its first failure. A title with other hosts than
/// the one before begins new scripts.
std::vector<HostScript> scriptsOf(const std::vector<ProcedureCommand> &commands);
/// For the terminal: `host$ command`, with titles as comments. A script
/// stays one entry with its line breaks, because it could not be pasted if it were indented.
QStringList commandLines(const std::vector<ProcedureCommand> &commands);

} // namespace rollcall
