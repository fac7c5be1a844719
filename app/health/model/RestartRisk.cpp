// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/model/RestartRisk.h"

#include "cluster/BuiltInData.h"

#include <QJsonArray>

namespace rollcall {

const RestartRisk &RestartRisk::of(const QString &product)
{
    static const RestartRisk none;
    static const std::map<QString, RestartRisk> risks = [] {
        std::map<QString, RestartRisk> all;
        for (const auto &[name, profile] : builtInData(QStringLiteral("products"))) {
            const QJsonValue json = profile[u"restart"];
            RestartRisk &risk = all[name];
            risk.stopsParts = json[u"stopsParts"].toBool();
            risk.component = json[u"pendingMigration"][u"component"].toString();
            risk.message = json[u"pendingMigration"][u"message"].toString();
            for (const QJsonValue step : json[u"instead"].toArray())
                risk.instead.append(step[u"advice"].toString().toUtf8());
        }
        return all;
    }();
    const auto found = risks.find(product);
    return found == risks.end() ? none : found->second;
}

std::optional<bool> RestartRisk::isMigrationPending(const TargetFacts &facts) const
{
    if (component.isEmpty() || !facts.deepHealth)
        return std::nullopt;
    for (const Component &each : facts.deepHealth->value.components) {
        if (each.name == component && (each.ok || each.message == message))
            return !each.ok;
    }
    return std::nullopt;
}

} // namespace rollcall
