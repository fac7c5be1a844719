// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/run/RunScope.h"
#include "ui/Prompts.h"

namespace rollcall {

/// Makes a question ask for a go-ahead: after its own text and sections, it shows all that the scope covers.
void addGoAhead(Prompts::Confirmation &question, const RunScope &scope);

} // namespace rollcall
