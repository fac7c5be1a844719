// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "audit/Audit.h"
#include "audit/ValueRules.h"
#include "bundle/findings/FileRules.h"
#include "cluster/BuiltInData.h"
#include "logs/LogTime.h"

#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// A state that holds nothing but configurations.
ClusterState stateOf(const BundleFacts &facts)
{
    ClusterState state;
    state.utc = facts.at;
    state.file = std::make_shared<const ClusterFile>(facts.file);
    for (int i = 0; i < facts.file.targetCount(); ++i) {
        auto target = std::make_shared<TargetState>();
        target->id = TargetId{i};
        target->settings = facts.file.settings(target->id);
        if (target->settings.isNode()) {
            ConfigFact config;
            const NodeFacts &node = facts.nodes[target->id.index()];
            config.values = node.settings;
            for (const auto &[key, value] : node.diagnostics.asKeyValueRange())
                config.values.insert(key, value); // in lower case, unlike settings
            if (!node.version.isEmpty())
                target->version = node.version;
            if (!config.values.isEmpty())
                target->facts.config = Known<ConfigFact>{std::move(config), {}, u"config"_s};
        }
        state.targets.push_back(std::move(target));
    }
    return state;
}

/// The node that last logged `field` as true and has not taken it back, and since when; else 0.
std::pair<QString, qint64> holderOf(const LogIndex &logs, const QString &field)
{
    LogTexts texts(logs);
    std::pair<QString, qint64> holder;
    for (const quint32 row : selectRows(logs, {.text = field})) {
        QJsonObject fields;
        texts.line(row, &fields);
        const QString value = fields.value(field).toVariant().toString();
        const QString &node = logs.nodes[logs[row].node];
        if (value == (node == holder.first ? u"false"_s : u"true"_s))
            holder = node == holder.first ? std::pair(QString(), qint64{0}) : std::pair(node, logs[row].at);
    }
    return holder;
}

/// The rows of `proofs` say when the logs show that a risk has come true.
void addProof(const BundleFacts &facts, const Check &check, QJsonObject &json)
{
    static const auto tables = builtInData(u"checks"_s);
    for (const auto &[product, table] : tables) {
        const QJsonValue proof = table[u"proofs"][check.id];
        if (product != facts.file.product || !proof.isObject())
            continue;
        if (const auto [node, since] = holderOf(*facts.logs, proof[u"field"].toString());
            since != 0 && json.value(u"nodes").toArray().contains(node)) {
            json.insert(u"severity", severityName(Severity::Critical));
            json.insert(u"message", facts.phrases().say({proof[u"text"].toString().toUtf8().constData()},
                                                        {{"node", Wording::plain(node, 64)}}));
            json.insert(u"since", logtime::textOf(since));
        }
    }
}

/// What may go wrong is no more than a warning, even where the audit would stop an upgrade for it. An old version is no
/// fault.
FileFinding riskOf(const BundleFacts &facts, const Check &check)
{
    QJsonArray nodes;
    for (const TargetId id : check.nodes)
        nodes.append(facts.file.targetName(id));
    const QJsonObject step{{u"text"_s, check.remedy},
                           {u"command"_s, QJsonValue::Null},
                           {u"host"_s, QJsonValue::Null},
                           {u"source"_s, check.source.isEmpty() ? QJsonValue() : QJsonValue(check.source)}};
    QJsonObject json{
        {u"code"_s, check.id},
        {u"severity"_s, severityName(check.id.startsWith("version."_L1) ? Severity::Info : Severity::Warning)},
        {u"nodes"_s, nodes},
        {u"message"_s, check.message},
        {u"evidence"_s, check.evidence},
        {u"since"_s, QJsonValue::Null},
        {u"advice"_s, QJsonArray{step}}};
    addProof(facts, check, json);
    return FileFinding::read(facts.file, json);
}

} // namespace

std::vector<FileFinding> judgeValues(const BundleFacts &facts)
{
    constexpr std::size_t MostQuotes = 5;
    std::vector<FileFinding> all;
    for (const auto &[key, finding] : valueFindings(AuditInput(stateOf(facts), facts.hosts, Wording()))) {
        all.push_back({finding});
        for (const TargetId id : std::span(finding.targets).first(std::min(finding.targets.size(), MostQuotes))) {
            const NodeFacts &node = facts.nodes[id.index()];
            all.back().lines << u"%1: %2 is %3"_s.arg(node.name, key, Wording::plain(node.settings.value(key), 80));
        }
    }
    return all;
}

std::vector<FileFinding> judgeReadiness(const BundleFacts &facts)
{
    // Much of it makes no sense for a server that stands alone.
    const bool isCluster =
        facts.nodes.size() > 1 && std::any_of(facts.nodes.begin(), facts.nodes.end(), [](const auto &node) {
            return node.settings.value(u"ClusterSettings.Enable"_s) == "true"_L1;
        });
    std::vector<FileFinding> failed;
    for (const Check &check : auditCluster(stateOf(facts), facts.hosts, facts.wording)) {
        const bool isBad = check.result == Check::Result::Warn || check.result == Check::Result::Fail;
        const bool isOfCluster = (check.id.startsWith("cluster."_L1) && !check.evidence.contains(u"values")) ||
                                 check.id == "data.shared_files"_L1;
        if (isBad && check.isOffline && (isCluster || !isOfCluster))
            failed.push_back(riskOf(facts, check));
    }
    return failed;
}

} // namespace rollcall
