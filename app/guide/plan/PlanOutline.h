// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/plan/Blockers.h"

namespace rollcall {

/// What a plan says, for the window, the terminal and the export alike. Nothing stands in it twice.
struct PlanOutline
{
    enum class Tone { Plain, Good, Unknown, Warning, Task };
    struct Line
    {
        QString text;
        QStringList details = {};
        Tone tone = Tone::Plain;
        QString id = {};
        QString sql = {};
    };
    struct Answer : Line
    {
        QString headline;                    ///< `About 40 s`
        std::optional<QString> caption = {}; ///< continues the headline, in place of the text
        QString label = {};                  ///< what it answers: `It takes`
    };
    struct Section
    {
        QString id;
        QString heading;
        std::vector<Line> lines = {};
    };
    struct Options
    {
        Milliseconds soak = std::chrono::minutes(2);
        bool showsQuestions = false; ///< the reader sees the open questions, each with its reasons
        QSet<QString> affirmed = {}; ///< the conditions that the user says apply
        bool hasButtons = false;     ///< the reader has them in place of commands
    };

    QString caveat;            ///< to be read before anything else; may be empty
    QString verdict;           ///< `Go, with warnings`, `Not now`, `You are up to date`
    std::vector<Line> purpose; ///< where an upgrade leads, and what it fixes
    /// Are users cut off, how long will it take, can it be undone? Empty if there is no way to what was asked for.
    std::vector<Answer> answers;
    std::optional<int> minutes;
    bool isTimed = false; ///< otherwise `minutes` is only the least that it takes
    std::vector<Blocker> blockers;
    std::vector<Line>
        circumstances; ///< a critical problem, a half-done upgrade, a rollback; each id is a reason's code
    Section trial;     ///< its result, or why there is none; without lines if none is possible
    std::vector<Line> warnings;
    Section first;                       ///< the tasks that are due now and matter here
    std::vector<PlanQuestion> questions; ///< the open ones, if they are shown
    QStringList openConditions;          ///< on which further tasks before the upgrade depend
    std::vector<Section> tasks;          ///< all others, by when they are due
    std::vector<Check> checks;           ///< worst first, without the blockers
    std::vector<Section> background;     ///< shown on request
};

PlanOutline outlineOf(const Preparation &prepared, const PlanOutline::Options &options,
                      const Wording &wording = Wording());

/// The tasks of a step of a running procedure; see tasksAt().
PlanOutline::Section dueTasks(const ProcedurePlan &steps, std::size_t step, const Wording &wording = Wording());

} // namespace rollcall
