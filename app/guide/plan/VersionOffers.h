// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/plan/Plan.h"
#include "guide/procedure/GuideText.h"
#include "health/wording/Wording.h"

namespace rollcall {

/// An upgrade that was given up.
struct PastRollback
{
    QString cluster; ///< its name
    QString version; ///< that it was to reach
    QDateTime at;
    GuideText cause = {}; ///< may be empty
    bool operator==(const PastRollback &) const = default;
};

struct VersionOffer
{
    Release release;
    bool isRecommended = false;
    QString text; ///< `11.7.13, extended support until 2027-05-15 (recommended)`
    QDateTime rolledBackAt = {};
};

/// The releases with a patch above `running`, newest first. Of those still supported, it recommends the newest extended
/// one, or else the newest; none if a supported extended release runs and is up to date.
/// `rollbacks` are the cluster's own, latest first.
std::vector<VersionOffer> versionOffers(const UpgradeData &data, const Version &running, const QDate &today,
                                        const Wording &wording = Wording(),
                                        const std::vector<PastRollback> &rollbacks = {});
/// The stages that lead to the recommended version; `input.to` is ignored. Empty if none is recommended.
std::vector<PlanStage> recommendedWay(const UpgradeData &data, PlanInput input);
/// Whether only an upgrade with downtime leads to the recommended version, although `input` asks for a rolling one.
bool needsInterruption(const UpgradeData &data, PlanInput input);
/// For products whose data has no support dates: the release after the running one, which is within reach with or
/// without downtime.
std::optional<Version> nextRelease(const UpgradeData &data, const Version &running);

} // namespace rollcall
