// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/plan/PlanOutline.h"
#include "host/RunStatus.h"

namespace rollcall {

/// A file that a trial needs, and the command that prints it on a host without leaving a file there.
struct TrialInput
{
    enum class Kind { Image, Dump };

    Kind kind = Kind::Dump;
    QString host;         ///< a node's name, or `database`
    RemoteCommand remote; ///< without a login if the cluster file has none for that host

    QString fileName() const;
    /// Writes that file: on this computer through ssh, or without a login on the host itself.
    QString pasted() const;
};

/// For containers, the image of the plan's first stage; then a fresh dump. Empty if the plan cannot be tried.
std::vector<TrialInput> trialInputs(const Preparation &prepared);

/// The same for a terminal: commands to paste, which end with the trial.
std::vector<PlanOutline::Line> trialCommandLines(const Preparation &prepared);

} // namespace rollcall
