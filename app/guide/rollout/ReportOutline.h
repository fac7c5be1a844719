// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/plan/PlanOutline.h"
#include "guide/rollout/Rollout.h"

namespace rollcall {

/// How a procedure ended, for the window, the terminal and the export alike.
struct ReportOutline
{
    enum class Verdict { Held, Unproven, Overridden, Aborted, Unfinished, RolledBack, WasOnHold };
    struct Line : PlanOutline::Line
    {
        QString brief = {}; ///< English, for the terminal, which prints no headings; empty: the text is enough
        std::vector<ProcedureCommand> commands = {};
    };
    struct Section
    {
        QString id;
        QString heading;
        std::vector<Line> lines = {};
    };
    struct Figure
    {
        QString value;
        QString caption;
    };
    struct Options
    {
        QDateTime utc; ///< now
        Wording wording = Wording();
        /// Null: it may have been rolled back since, so nothing is said to be left to undo.
        const Rollout *current = nullptr;
        std::function<QString(const QDateTime &)> time = {}; ///< empty: in UTC
        bool isRehearsal = false;
    };

    Verdict verdict = Verdict::Unfinished;
    QString headline;
    std::vector<Figure> figures;   ///< only what was measured
    std::vector<Section> sections; ///< each has lines
    QString summary;               ///< a few lines of plain text, for a chat
};

ReportOutline outlineOf(const RolloutState &state, const ReportOutline::Options &options);

/// The overridden conditions, which are also shown while the procedure is under way.
ReportOutline::Section overridesOf(const RolloutState &state, const ReportOutline::Options &options);
/// What would have to be undone now, last step first; then what that would not bring back, if anything.
std::vector<ReportOutline::Section> undoingOf(const Rollout &rollout, const Wording &wording);

} // namespace rollcall
