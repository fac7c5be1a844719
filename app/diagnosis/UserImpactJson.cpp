// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "diagnosis/UserImpact.h"

#include <algorithm>
#include <array>
#include <cmath>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

constexpr std::array ImpactNames{"unknown"_L1, "none"_L1, "degraded"_L1, "outage"_L1};

} // namespace

QJsonObject toJson(const UserImpact &impact)
{
    return {{u"level"_s, ImpactNames[std::size_t(impact.level)]},
            {u"failedShare"_s,
             impact.failedShare ? QJsonValue(std::round(*impact.failedShare * 1000) / 1000) : QJsonValue()},
            {u"text"_s, impact.text},
            {u"activities"_s, impact.activities}};
}

UserImpact userImpactFrom(const QJsonObject &json)
{
    const auto *const name = std::find(ImpactNames.begin(), ImpactNames.end(), json.value("level"_L1).toString());
    const QJsonValue share = json.value("failedShare"_L1);
    return {name == ImpactNames.end() ? UserImpact::Level::Unknown : UserImpact::Level(name - ImpactNames.begin()),
            share.isDouble() ? std::optional(share.toDouble()) : std::nullopt,
            Wording::plain(json.value("text"_L1).toString(), 400), json.value("activities"_L1).toArray()};
}

} // namespace rollcall
