// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/PartSubject.h"
#include "health/wording/AdviceContext.h"
#include "health/wording/FindingText.h"

namespace rollcall {

/// `Redis fails on gl1`, and the same for a tile. Empty if the finding blames no part.
QString partFails(const FindingText &finding);
QString partBrief(const FindingText &finding);
/// `the mail server at 10.0.0.5:25 refuses connections`; empty without a part and its reason.
QString partCause(const Phrases &phrases, const Finding &finding, bool isPast = false);

/// The steps for that reason; none if it is unknown.
Steps stepsForReason(const AdviceContext &situation);
/// Those for the finding's part whatever the reason, or else `others`.
Steps stepsForPart(const AdviceContext &situation, Steps others);
/// The machine of the finding's part, or else the part's name.
QString partHost(const Finding &finding);
/// `partAddress`, `addressSetting` or `loginSetting`; null if it is unknown.
QString partValue(const Finding &finding, QStringView name);

} // namespace rollcall
