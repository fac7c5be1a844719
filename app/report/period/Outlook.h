// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/ClusterState.h"
#include "report/period/Availability.h"

namespace rollcall {

struct UpgradeData;

/// Something that lies ahead, or might.
struct OutlookLine
{
    State state = State::Unknown;
    QString text = {};
    QString note = {};
    QString upgradeTo = {}; ///< the version that would settle it; may be empty
    bool isPast = false;
};

/// The ends of support, of the first certificate and of the licence that are past or within 90 days, soonest first.
std::vector<OutlookLine> comingUp(const ClusterState &state, const UpgradeData &releases, const PeriodStyle &style);
/// The security fixes of later patches of the running release. Nothing: none is known, which does not make it safe.
std::optional<OutlookLine> missingFixes(const ClusterState &state, const UpgradeData &releases, const Wording &wording);

} // namespace rollcall
