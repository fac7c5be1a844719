// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/Finding.h"
#include "health/model/Steps.h"
#include "health/model/TargetFacts.h"

#include <QRegularExpression>
#include <functional>

namespace rollcall {

/// One of the `rules` in `resources/checks/` or `resources/proxies/`. resources/README.md has the keys.
struct ValueRule
{
    using Values = std::function<std::optional<QString>(const QString &key)>;

    QString id;
    QString table; ///< its product or proxy
    QJsonObject row;
    std::optional<Code> code;
    QStringList places; ///< where it applies: `audit`, `bundle`, `watch`
    std::vector<std::function<bool(const Values &)>> conditions;
    QRegularExpression log;
    QByteArray text, advice, command;
    StepText step{}; ///< points into the last two

    static Result<ValueRule> read(const QJsonObject &row);
    /// Nothing unless all conditions hold. One whose values are unknown does not.
    std::optional<Evidence> evidence(const Values &values) const;
    /// Adds the node to the finding with the same evidence, or to a new one. Only for a row with a code.
    void judge(TargetId node, const Values &values, std::vector<Finding> &findings) const;
};

const std::vector<ValueRule> &valueRules();
/// A setting, or `metrics.SERIES`.
std::optional<QString> watchedValue(const TargetFacts &facts, const QString &key);

} // namespace rollcall
