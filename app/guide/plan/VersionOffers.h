// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/plan/UpgradeData.h"
#include "health/wording/Wording.h"

namespace rollcall {

struct VersionOffer
{
    Release release;
    bool isRecommended = false;
    QString text; ///< `11.7.13, extended support until 2027-05-15 (recommended)`
};

/// The releases with a patch above `running`, newest first. Of those still supported, it recommends the newest extended
/// one, or else the newest; none if a supported extended release runs and is up to date.
std::vector<VersionOffer> versionOffers(const UpgradeData &data, const Version &running, const QDate &today,
                                        const Wording &wording = Wording());

} // namespace rollcall
