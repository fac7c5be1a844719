// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/model/LagUnits.h"
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

/// The factor of the one known unit that a query names; 0 if there is none, or if the query scales its result.
double lagFactorOf(const QString &query, bool isTime)
{
    static const QRegularExpression Scaled(uR"([*/]\s*[\d(.]|\d\s*\*)"_s);
    static const QRegularExpression Millis(uR"(_msec\b|milliseconds)"_s);
    static const QRegularExpression Seconds(uR"(\bepoch\b|timestampdiff\s*\(\s*second\b)"_s);
    if (query.contains(Scaled))
        return 0;
    if (!isTime)
        return query.contains("lsn"_L1) ? 1 : 0;
    return query.contains(Millis) == query.contains(Seconds) ? 0 : query.contains(Millis) ? 0.001 : 1;
}

double commonLagFactor(const ConfigFact &config, bool isTime)
{
    const QString list = u"SqlSettings.ReplicaLagSettings."_s;
    std::optional<double> common;
    for (auto it = config.digests.lowerBound(list); it != config.digests.end() && it.key().startsWith(list); ++it) {
        const QString query = config.values.value(it.key(), u"?"_s).toLower(); // long values are not kept
        if (!it.key().endsWith(isTime ? ".QueryTimeLag"_L1 : ".QueryAbsoluteLag"_L1) || query.isEmpty() ||
            query == "null"_L1)
            continue;
        const double factor = lagFactorOf(query, isTime);
        common = common.value_or(factor) == factor ? factor : 0;
    }
    return common.value_or(0);
}

} // namespace

LagUnits lagUnitsOf(const ClusterFile &file, const TargetFacts &node)
{
    LagUnits units;
    if (node.config)
        units = {commonLagFactor(node.config->value, true), commonLagFactor(node.config->value, false) > 0};
    if (!file.database.lagUnit.isEmpty())
        units.seconds = file.database.lagUnit == "ms"_L1 ? 0.001 : 1;
    return units;
}

} // namespace rollcall
