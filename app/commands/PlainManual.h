// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QStringList>

namespace rollcall {

/// The names of the manual's pages. One that is named like a command keeps its `.md`.
QStringList manualTopics();
/// A page or section (see ManualPlace) as text for a terminal; empty if there is no such topic.
QString manualPage(const QString &topic);
/// The Markdown that the manual uses, in 80 columns. Tables become lists, and code stays as it is.
QString plainManual(const QString &markdown);

} // namespace rollcall
