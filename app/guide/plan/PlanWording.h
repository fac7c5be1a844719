// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/plan/Blockers.h"
#include "guide/plan/Plan.h"
#include "health/wording/Wording.h"

namespace rollcall {

/// A plan in words. What comes from the upgrade data itself (summaries, remedies) is English in every language.
class PlanWording
{
public:
    explicit PlanWording(const Wording &wording = Wording()) : m_language(wording.language()) {}

    /// One sentence or two.
    QString reason(const PlanReason &reason) const;
    /// `Upgrade of production from 10.11.15 to 11.7.9`
    QString title(const Plan &plan) const;
    /// `Go, with warnings`
    QString decision(Plan::Decision decision) const;
    /// `Rolling, one node at a time`
    QString way(const Plan &plan) const;

private:
    Wording::Language m_language;
};

} // namespace rollcall
