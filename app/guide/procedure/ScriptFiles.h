// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QStringList>
#include <functional>

namespace rollcall::procedures {

/// `name` is a path below `resources/procedures/`.
bool isScriptFile(const QString &name);

/// The script as one command that can be pasted into a shell. It runs as root, unless its name ends in `.user.sh`. Each
/// `. ./NAME.sh` is replaced with that file of `lib/`, and the lines `name='{value}'` move to the top and get their
/// values. Empty if a file is missing.
QString scriptCommand(const QString &name, const std::function<QString(const QString &)> &valueOf);

/// A command taken apart. One that is no script has only a rest.
struct ScriptParts
{
    QStringList values; ///< the assignments at its top
    QString effect;     ///< what it replaces or deletes, in English
    QString rest;       ///< the same wherever the script is used
};
ScriptParts partsOf(const QString &command);

} // namespace rollcall::procedures
