// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "commands/Command.h"
#include "guide/run/RunScope.h"

namespace rollcall {

/// Prints all that a go-ahead covers, and asks for the cluster's name. Where standard output is for a script or is to
/// stay empty, the text goes to standard error. False: nobody can read it.
bool askForGoAhead(const ProcedurePlan &plan, const RunScope &scope, const QString &cluster, Output &output);
/// The same as a line of `--json`.
QJsonObject goAheadLine(const RunScope &scope, const QString &cluster, const QDateTime &utc);

} // namespace rollcall
