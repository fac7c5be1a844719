// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/wording/Phrases.h"
#include "health/wording/Wording.h"

namespace rollcall {

enum class ChangeDetail { Values, Name, ShortName };

/// What happened, such as "plugin x was enabled".
QString changeClause(const Phrases &phrases, const SuspectedChange &change, ChangeDetail detail = ChangeDetail::Values);
/// `clause`, probably because of the change.
QString blamedOnChange(const Phrases &phrases, const QString &clause, const SuspectedChange &change,
                       ChangeDetail detail);
/// A clause of its own, to follow that of the finding.
QString likelyCauseClause(const Phrases &phrases, const SuspectedChange &change);
Step undoStep(const Phrases &phrases, const Finding &cause);

} // namespace rollcall
