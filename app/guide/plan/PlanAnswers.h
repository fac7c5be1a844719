// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/plan/PlanOutline.h"

namespace rollcall {

/// Sets the outline's three answers and its minutes, which are the figure in the answer on time.
void addAnswers(PlanOutline &outline, const Preparation &prepared, Milliseconds soak, const Wording &wording);

} // namespace rollcall
