// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QStringList>

namespace rollcall {

/// The names of the manual's pages. One that is named like a command keeps its `.md`.
QStringList manualTopics();
/// A page or section (see ManualPlace) as text for a terminal, or else the sections that have the word in their
/// heading; empty if there are none.
QString manualPage(const QString &topic);
/// The Markdown that the manual uses, in 80 columns. Tables become lists, and code stays as it is.
QString plainManual(const QString &markdown);

} // namespace rollcall
