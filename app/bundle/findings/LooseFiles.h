// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QIODevice>
#include <QStringList>

// Files that people saved by hand, under any name and in any wrapping that a log may have.

namespace rollcall {

enum class LooseKind {
    Other,
    Log,
    Stacks, ///< a dump, or the rest of a crash in a log that was rotated
    Dump,
    Configuration,
};

/// By its first lines.
LooseKind looseKindOf(QIODevice &device);
/// The JSON object in a file, in UTF-8, without what tools printed around it. Empty if there is no whole one.
QByteArray jsonObjectIn(const QByteArray &bytes);
/// Why `jsonObjectIn()` finds none, with the line and column if the syntax is wrong.
QString jsonFaultIn(const QByteArray &bytes);
/// Many lines of the form `path: reason` as one, with a few paths for each reason.
QString unreadSummary(const QStringList &lines);

} // namespace rollcall
