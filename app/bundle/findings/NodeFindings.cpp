// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "bundle/findings/Judged.h"
#include "health/ConfigDifference.h"
#include "health/rules/JobRule.h"
#include "health/wording/Phrases.h"
#include "stacks/Places.h"

#include <algorithm>
#include <deque>
#include <functional>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

using ValueOf = std::function<QString(const NodeFacts &)>;

class NodeJudge
{
public:
    explicit NodeJudge(const BundleFacts &facts) : m_facts(facts) {}

    std::vector<Judged> judge()
    {
        // A bundle of this program holds a report, whose rules have seen more than the files.
        if (m_facts.report.isEmpty()) {
            compare(Code::VersionMismatch, u"versions"_s, [](const NodeFacts &node) { return node.version; });
            compare(Code::SchemaMismatch, u"versions"_s, [](const NodeFacts &node) { return node.schema; });
            compareSettings();
            compareFiles();
            judgeJobs();
        }
        judgeComponents();
        judgePools();
        judgeGoroutines();
        return std::move(m_judged);
    }

private:
    void add(Code code, std::vector<TargetId> nodes, const QJsonObject &evidence, const QStringList &quotes)
    {
        Judged judged;
        judged.finding = {code, defaultSeverity(code), std::move(nodes), evidence, {}};
        judged.quotes = quotes;
        m_judged.push_back(std::move(judged));
    }

    void judgeJobs()
    {
        for (const auto &[type, job] : m_facts.jobs) {
            if (const std::optional<Finding> found = jobFinding(job, m_facts.at))
                add(found->code, {}, found->evidence, {u"the packet's jobs: %1: %2"_s.arg(type, job.status)});
        }
    }

    /// Nodes by a value that should be equal; those where it is unknown are left out. Returns whether it differs.
    bool compare(Code code, const QString &key, const ValueOf &valueOf, QJsonObject evidence = {})
    {
        std::map<QString, std::vector<const NodeFacts *>> groups;
        std::size_t all = 0;
        for (const NodeFacts &node : m_facts.nodes) {
            if (const QString value = Wording::plain(valueOf(node), 64); !value.isEmpty()) {
                groups[value].push_back(&node);
                ++all;
            }
        }
        if (groups.size() < 2)
            return false;
        QJsonObject byValue;
        QStringList quotes;
        QJsonValue majority;
        std::vector<TargetId> named;
        for (const auto &[value, nodes] : groups) {
            QJsonArray names;
            const bool isMost = nodes.size() * 2 > all;
            for (const NodeFacts *node : nodes) {
                names.append(node->name);
                if (!isMost)
                    named.push_back(m_facts.idOf(*node));
                quotes.append(u"%1: %2"_s.arg(node->name, value));
            }
            if (isMost)
                majority = value;
            byValue.insert(value, names);
        }
        std::sort(named.begin(), named.end());
        evidence.insert(key, byValue);
        evidence.insert(u"majority"_s, majority);
        if (evidence.contains(u"keys"_s))
            quotes = namesIn(evidence.value(u"keys"_s)).mid(0, 20);
        add(code, std::move(named), evidence, quotes);
        return true;
    }

    static ConfigFact configOf(const NodeFacts &node)
    {
        ConfigFact config;
        config.values = node.settings;
        for (auto entry = node.settings.begin(); entry != node.settings.end(); ++entry) {
            // A live node masks its connection strings, so they are not compared there either.
            if (!entry.key().startsWith("SqlSettings.DataSource"_L1))
                config.digests.insert(entry.key(), entry.value().toUtf8());
        }
        return config;
    }

    void compareSettings()
    {
        std::deque<ConfigFact> configs;
        std::vector<NodeConfig> compared;
        QString version;
        for (const NodeFacts &node : m_facts.nodes) {
            if (node.settings.isEmpty())
                continue;
            // New versions have new settings.
            if (compared.empty())
                version = node.version;
            else if (version != node.version)
                return;
            compared.push_back({&configs.emplace_back(configOf(node)), {node.name}});
        }
        const QStringList keys = compareNodeConfigs(compared).keys;
        if (keys.isEmpty())
            return;
        QMap<QString, QString> letters; // a short name for each combination of values
        const auto combination = [&](const NodeFacts &node) -> QString {
            if (node.settings.isEmpty())
                return {};
            QString all;
            for (const QString &key : keys)
                all += node.settings.value(key, u"\x01"_s) + u'\x02';
            const auto letter = letters.find(all);
            return letter != letters.end() ? *letter
                                           : *letters.insert(all, u"configuration %1"_s.arg(letters.size() + 1));
        };
        compare(Code::ConfigMismatch, u"hashes"_s, combination,
                {{u"keys"_s, QJsonArray::fromStringList(keys.mid(0, 100))}, {u"maskedOnly"_s, false}});
    }

    void compareFiles()
    {
        std::map<std::pair<QString, QString>, std::vector<FileSettings>> peers; // each with a place for every node
        for (const NodeFacts &node : m_facts.nodes) {
            if (node.file.isRead)
                peers.try_emplace({node.file.file, node.role}, m_facts.nodes.size())
                    .first->second[m_facts.idOf(node).index()] = node.file;
        }
        for (const auto &[kind, files] : peers) {
            const FileDifference difference = FileDifference::between(files);
            const auto variant = [&](const NodeFacts &node) { return difference.variants[m_facts.idOf(node).value]; };
            if (compare(
                    Code::ConfigMismatch, u"hashes"_s, variant,
                    {{u"keys"_s, QJsonArray::fromStringList(difference.keys.mid(0, 100))}, {u"file"_s, kind.first}}))
                m_judged.back().finding.severity = Severity::Warning;
        }
    }

    /// What a vendor's diagnostics say about the parts of a node.
    void judgeComponents()
    {
        const QJsonArray reported = m_facts.report.value("findings"_L1).toArray();
        std::map<std::pair<QString, QString>, std::vector<TargetId>> failed; // by key and message
        for (const NodeFacts &node : m_facts.nodes) {
            for (const auto &[key, value] : node.diagnostics.asKeyValueRange()) {
                if (!key.endsWith("status"_L1) || !value.startsWith("fail"_L1, Qt::CaseInsensitive))
                    continue;
                // Before 10.5 the reason follows the status. Later versions misspell its key at times.
                const QString part = key.section(u'.', 0, -2);
                const QString message = node.diagnostics.value(
                    part + u".error"_s, node.diagnostics.value(part + u".erorr"_s, value.section(u':', 1).trimmed()));
                failed[{key, message}].push_back(m_facts.idOf(node));
            }
        }
        for (const auto &[what, nodes] : failed) {
            const QString &key = what.first;
            const QString component =
                key.startsWith("file_"_L1) ? u"filestore"_s : Wording::plain(key.left(key.size() - 7), 64);
            if (std::any_of(reported.begin(), reported.end(), [&component](const QJsonValue &each) {
                    return each[u"evidence"][u"component"] == component;
                }))
                continue;
            add(Code::ComponentFailed, nodes,
                {{u"component"_s, component}, {u"message"_s, Wording::plain(what.second, 1000)}},
                {u"%1, diagnostics: %2: FAIL"_s.arg(m_facts.file.targetName(nodes.front()), key)});
            if (component != "filestore"_L1 && component != "ldap"_L1)
                m_judged.back().finding.severity = Severity::Warning;
        }
    }

    void judgePools()
    {
        for (const NodeFacts &node : m_facts.nodes) {
            if (node.mostConnections > 0)
                add(Code::LogDatabasePoolExhausted, {m_facts.idOf(node)},
                    {{u"kind"_s, u"pool"_s}, {u"most"_s, node.mostConnections}},
                    {u"nodes/%1/metrics.txt: %2 of %3 connections in use"_s.arg(
                        node.name, QString::number(node.connectionsInUse), QString::number(node.mostConnections))});
        }
    }

    void judgeGoroutines()
    {
        for (const NodeFacts &node : m_facts.nodes) {
            for (const QJsonObject &evidence : stuckEvidence(node.dumps)) {
                QString quote = u"%1: %2 of %3 wait in %4"_s.arg(
                    node.dumpPaths.back(), QString::number(evidence[u"waiting"].toInt()),
                    QString::number(node.dumps.back().total), evidence[u"function"].toString());
                if (evidence[u"locked"].toBool())
                    quote += u", for a lock"_s;
                if (const int minutes = evidence[u"waitMinutes"].toInt(); minutes > 1)
                    quote += u", one of them for %1 minutes"_s.arg(minutes);
                add(Code::GoroutinesWaiting, {m_facts.idOf(node)}, evidence, {quote});
            }
        }
    }

    const BundleFacts &m_facts;
    std::vector<Judged> m_judged;
};

} // namespace

std::vector<Judged> judgeNodes(const BundleFacts &facts)
{
    return NodeJudge(facts).judge();
}

} // namespace rollcall
