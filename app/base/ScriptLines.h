// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

namespace rollcall {

/// An agreement has one line for each command, and covers a script only as a whole. This is that line.
inline QString asAgreedLine(QString command)
{
    return command.replace(u'\n', QChar::LineSeparator);
}

/// The reverse, for people to read.
inline QString asReadableLines(QString shown)
{
    return shown.replace(QChar::LineSeparator, u'\n');
}

} // namespace rollcall
