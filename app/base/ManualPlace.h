// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

namespace rollcall {

/// Where the manual covers a topic.
struct ManualPlace
{
    QString file;   ///< in `resources/help/`, such as `guide.md`; it may not exist
    QString anchor; ///< of a heading; empty for the whole page

    /// A topic is a page's name, with or without `.md`, or a key of `resources/help/topics.json`.
    static ManualPlace of(const QString &topic);
    static QString anchorOf(const QString &heading);
};

} // namespace rollcall
