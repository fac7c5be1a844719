// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/run/RunScope.h"

namespace rollcall {

/// A scope in words, for the terminal and the window alike. What several nodes do in turn is said once.
struct RunListing
{
    /// A script that differs from another only in its values.
    struct Variant
    {
        QString heading;
        QStringList values; ///< those that differ
        QString run;
    };
    struct Script
    {
        QString where; ///< `On app1 and app2:`
        QString run;
        QString hosts = {}; ///< only their names; empty: this computer
        std::vector<Variant> variants = {};
    };
    struct Step
    {
        QString title; ///< with its number
        QString why = {};
        std::vector<Script> scripts = {};
    };
    struct Stage
    {
        QString heading;
        std::vector<Step> steps = {};
    };
    struct Remark
    {
        QString heading;
        QStringList lines;
    };

    QString lead;
    bool isRehearsal = false;
    QStringList effects; ///< what the scripts replace or delete
    Step logins;         ///< their test, which comes first; it may have no scripts
    std::vector<Stage> stages;
    std::vector<Remark> remarks; ///< what goes unchecked, and where the person is needed
    QStringList questions;

    /// After the prompts of a shell: `$ `, and `> ` where a script goes on.
    static QStringList linesOf(const QString &shell);
    static RunListing of(const ProcedurePlan &plan, const RunScope &scope, const Wording::Language &language);
};

} // namespace rollcall
