// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/PlannedWork.h"
#include "health/wording/Phrases.h"

namespace rollcall {

/// How the verdict speaks of one kind of planned work.
struct WorkWords
{
    Text ofCluster;
    Text stopped;
    Text running;
    Text stalled;
};
const WorkWords &wordsFor(const PlannedWork &work);

} // namespace rollcall
