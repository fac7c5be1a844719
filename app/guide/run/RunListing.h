// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/run/RunScope.h"

namespace rollcall {

/// A scope in words, for the terminal and the window alike.
struct RunListing
{
    struct Section
    {
        QString heading;
        QStringList lines; ///< commands begin with `$ `
    };
    QString lead;
    QStringList questions;
    std::vector<Section> remarks; ///< what goes unchecked, and where the person is needed
    std::vector<Section> commands;

    /// After the prompts of a shell: `$ `, and `> ` where a long command goes on.
    static QStringList linesOf(const QString &shell);
    static bool isCommand(const QString &line);
    static RunListing of(const RunScope &scope, const Wording::Language &language);
};

} // namespace rollcall
