// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>
#include <functional>

namespace rollcall::procedures {

/// `name` is a path below `resources/procedures/`.
bool isScriptFile(const QString &name);

/// The script as one command that runs it as root, and that can be pasted into a shell. Each `. ./NAME.sh` is replaced
/// with that file of `lib/`, and the lines `name='{value}'` move to the top and get their values. Empty if a file is
/// missing.
QString scriptCommand(const QString &name, const std::function<QString(const QString &)> &valueOf);

} // namespace rollcall::procedures
