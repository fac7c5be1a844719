// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

// Both keep every line, and give the same result for the same text.

namespace rollcall {

/// A command's output as a journal may keep it: without the rows and values that a database's errors repeat.
QString outputWithoutRows(const QString &output);

/// The same for others to read. A program may quote anything that it has read, so a line ends at its first quotation,
/// unless that is a path or the name of a table or the like.
QString outputForOthers(const QString &output);

} // namespace rollcall
