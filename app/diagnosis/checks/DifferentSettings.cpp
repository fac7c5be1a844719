// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "diagnosis/checks/DifferentSettings.h"

#include "base/MattermostSettings.h"
#include "health/model/ConfigDifference.h"
#include "health/model/FileSettings.h"
#include "health/wording/Wording.h"
#include "redaction/Redaction.h"
#include "redaction/SettingValues.h"

#include <QJsonArray>
#include <algorithm>
#include <map>
#include <set>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// The nodes that the finding compares and whose configuration is known.
std::vector<const TargetState *> comparedNodes(const ClusterState &state, const Finding &finding)
{
    std::set<QString> names;
    for (const QStringList &group : *finding.evidence->compared.hashes)
        names.insert(group.begin(), group.end());
    std::vector<const TargetState *> nodes;
    for (const TargetStatePtr &target : state.targets) {
        const auto &config = target->facts.config;
        if (((config && config->isCurrent) || target->facts.settingsFile.orEmpty().isRead) &&
            names.contains(target->settings.name))
            nodes.push_back(target.get());
    }
    return nodes;
}

/// Any part of the path may name a secret: `DataSourceReplicas.0`.
bool isOfSecret(const QString &path)
{
    const QStringList parts = path.split(u'.');
    return std::any_of(parts.begin(), parts.end(), &Redaction::namesSecret);
}

std::vector<DifferentSetting::Side> sidesOf(const QString &key, const std::vector<const TargetState *> &nodes,
                                            const Redaction &redaction)
{
    if (kindOfSetting(key) == SettingKind::Secret && isOfSecret(key))
        return {};
    std::map<std::optional<QString>, std::vector<TargetId>> byValue;
    for (const TargetState *node : nodes) {
        if (const FileSettings &file = node->facts.settingsFile.orEmpty(); file.isRead) {
            const std::optional<QJsonValue> set = file.value(key);
            const QString text = Wording::plain(set.value_or(QJsonValue()).toVariant().toString(), 200);
            if (text.startsWith(u'«'))
                return {};
            if (set)
                byValue[set->isNull() ? std::nullopt : std::optional(text)].push_back(node->id);
            continue;
        }
        const ConfigFact &config = node->facts.config->value;
        const auto value = config.values.find(key);
        if (value == config.values.end()) {
            if (config.digests.contains(key))
                return {}; // masked or too long to show
            byValue[std::nullopt].push_back(node->id);
            continue;
        }
        const bool isText = !value->isEmpty() && !isLiteral(config, key);
        if (isText ? kindOfSetting(key) == SettingKind::Secret : !isPlainNumber(key, value->toDouble()))
            return {};
        const QString shown = isText ? exportedSetting(key, *value, redaction) : *value;
        byValue[Wording::plain(redaction.text(shown), 200)].push_back(node->id);
    }
    if (byValue.size() < 2)
        return {}; // the difference is not visible in the displayed values
    std::vector<DifferentSetting::Side> sides;
    sides.reserve(byValue.size());
    for (auto &[value, having] : byValue)
        sides.push_back({value, std::move(having)});
    std::stable_sort(sides.begin(), sides.end(),
                     [](const auto &a, const auto &b) { return a.nodes.size() > b.nodes.size(); });
    return sides;
}

} // namespace

std::vector<DifferentSetting> differentSettings(const ClusterState &state, const Finding &finding)
{
    std::vector<DifferentSetting> result;
    QStringList keys = *finding.evidence->compared.keys;
    if (finding.code != Code::ConfigMismatch || keys.isEmpty())
        return result;
    const std::vector<const TargetState *> nodes = comparedNodes(state, finding);
    if (nodes.size() < 2)
        return result;
    const Redaction redaction; // shared, so that equal secrets get equal replacements
    keys = tellingFirst(keys);
    for (const QString &key : std::as_const(keys))
        result.push_back({key, sidesOf(key, nodes, redaction)});
    return result;
}

} // namespace rollcall
