// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/Entry.h"
#include "health/wording/AdviceContext.h"
#include "health/wording/FindingText.h"

namespace rollcall {

/// What users cannot do: `uploads fail`. Empty if the finding has no activity.
QString activityLoss(const Phrases &phrases, const Finding &finding);

// For the catalogue.
QString activityLossOnNodes(const FindingText &finding);
QString activitySentence(const FindingText &finding);
QString activityBrief(const FindingText &finding);
QString activityFigures(const FindingText &finding);
Steps activityAdvice(const AdviceContext &situation);

} // namespace rollcall
