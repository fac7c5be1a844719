// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "bundle/collect/ConfigComparison.h"

#include "health/model/ConfigDifference.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <deque>
#include <set>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

using Values = std::map<QString, QJsonValue>;

constexpr int Deepest = 24;

void flatten(const QJsonObject &object, const QString &path, int depth, Values &values)
{
    for (auto entry = object.begin(); entry != object.end(); ++entry) {
        const QString own = path.isEmpty() ? entry.key() : QString(path % u'.' % entry.key());
        if (entry->isObject() && !entry->toObject().isEmpty() && depth < Deepest)
            flatten(entry->toObject(), own, depth + 1, values);
        else
            values.emplace(own, entry.value());
    }
}

} // namespace

QJsonObject compareConfigurations(const std::map<QString, QJsonObject> &nodes)
{
    std::map<QString, Values> all;
    std::set<QString> keys;
    QJsonArray compared;
    std::deque<ConfigFact> configs;
    std::vector<NodeConfig> named;
    for (const auto &[node, configuration] : nodes) {
        compared.append(node);
        flatten(configuration, {}, 0, all[node]);
        ConfigFact &config = configs.emplace_back();
        for (const auto &[key, value] : all[node]) {
            keys.insert(key);
            if (!value.isNull())
                config.digests.insert(key, QJsonDocument(QJsonArray{value}).toJson(QJsonDocument::Compact));
            if (value.isString())
                config.values.insert(key, value.toString());
        }
        named.push_back({&config, {node}});
    }
    const ConfigDifference difference = compareNodeConfigs(named);
    QStringList differing = difference.keys + difference.own;
    differing.sort();
    QJsonArray differences;
    for (const QString &key : std::as_const(differing)) {
        QJsonObject values;
        for (const auto &[node, own] : all) {
            const auto value = own.find(key);
            values.insert(node, value == own.end() ? QJsonValue() : value->second);
        }
        differences.append(
            QJsonObject{{u"key"_s, key}, {u"values"_s, values}, {u"expected"_s, difference.own.contains(key)}});
    }
    return {{u"compared"_s, compared}, {u"keys"_s, int(keys.size())}, {u"differences"_s, differences}};
}

} // namespace rollcall
