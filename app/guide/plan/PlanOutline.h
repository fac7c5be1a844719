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
    };

    /// Are users cut off, how long will it take, can it be undone? Empty if there is no way to what was asked for.
    std::vector<Line> answers;
    std::optional<int> minutes;
    std::vector<Blocker> blockers;
    std::vector<Line> warnings;
    std::vector<Section> tasks;      ///< by when they are due
    std::vector<Check> checks;       ///< worst first, without the blockers
    std::vector<Section> background; ///< shown on request
};

PlanOutline outlineOf(const Preparation &prepared, const PlanOutline::Options &options,
                      const Wording &wording = Wording());

/// The tasks of a step of a running procedure; see tasksAt().
PlanOutline::Section dueTasks(const ProcedurePlan &steps, std::size_t step, const Wording &wording = Wording());

} // namespace rollcall
