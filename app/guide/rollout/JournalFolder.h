// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/JournalEnding.h"
#include "base/Result.h"

#include <QDateTime>
#include <QString>

namespace rollcall::journals {

/// Where the journals of this user's procedures are, whether a window or a command wrote them.
QString usualFolder();

/// The path for a new journal, named after the time and the procedure. Creates the folder, not the file.
/// `journal.unwritable`.
Result<QString> newPath(const QString &folder, const QDateTime &utc, const QString &procedure);

} // namespace rollcall::journals
