// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/rollout/Rollout.h"

namespace rollcall {

/// The successful runs of the current step, by command. Running a command again voids it and all after it.
std::map<std::size_t, const CommandRun *> successesOf(const RolloutState &state);

/// What a backup, a restore or a database's upgrade found when it compared the site with what it was to be.
std::vector<GuideText> provenResults(const RolloutState &state);

/// To be called when no more commands of the step run: their output and exit statuses answer its questions.
void judgeRuns(Rollout &rollout, const QDateTime &utc);

} // namespace rollcall
