// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/Entry.h"
#include "health/wording/AdviceContext.h"
#include "health/wording/FindingText.h"

namespace rollcall {

/// Why a run of the guide needs a person, as the evidence of `upgrade.stopped`. resources/help/findings.md has its
/// keys.
struct StoppedRun
{
    static QString sentence(const FindingText &finding);
    static QString detail(const FindingText &finding);
    static Steps advice(const AdviceContext &situation);
};

} // namespace rollcall
