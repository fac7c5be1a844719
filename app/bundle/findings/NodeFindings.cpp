// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "bundle/findings/FileRules.h"
#include "health/findings/Grouping.h"
#include "health/findings/jobs/JobRule.h"
#include "health/model/ConfigDifference.h"
#include "health/model/EvidenceJson.h"
#include "health/wording/Phrases.h"
#include "redaction/Redaction.h"
#include "stacks/Places.h"

#include <QRegularExpression>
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
    NodeJudge(const BundleFacts &facts, const LogJudgement &logged) : m_facts(facts), m_logged(logged) {}

    std::vector<FileFinding> judge()
    {
        // A bundle of this program holds a report, whose rules have seen more than the files.
        if (m_facts.report.isEmpty()) {
            addMismatch(Code::VersionMismatch, &NodeFacts::version);
            addMismatch(Code::SchemaMismatch, &NodeFacts::schema);
            compareSettings();
            compareFiles();
            judgeJobs();
        }
        judgeComponents();
        judgePools();
        judgeGoroutines();
        for (const auto &[path, container] : m_facts.containers)
            judgeContainer(path, container);
        return std::move(m_found);
    }

private:
    FileFinding &add(Code code, std::vector<TargetId> nodes, const EvidencePtr &evidence, const QStringList &lines)
    {
        return m_found.emplace_back(FileFinding{{code, defaultSeverity(code), std::move(nodes), evidence, {}}, lines});
    }

    void judgeJobs()
    {
        for (const auto &[type, job] : m_facts.jobs) {
            if (const std::optional<Finding> found = jobFinding(job, m_facts.at))
                add(found->code, {}, found->evidence, {u"the packet's jobs: %1: %2"_s.arg(type, job.status)});
        }
    }

    /// Null if the nodes agree. `keys`: the settings that differ.
    FileFinding *addMismatch(Code code, const ValueOf &valueOf, const QStringList &keys = {})
    {
        std::vector<TargetId> all;
        all.reserve(m_facts.nodes.size());
        for (const NodeFacts &node : m_facts.nodes)
            all.push_back(m_facts.idOf(node));
        const Grouping grouping =
            Grouping::of(all, [&](TargetId id) { return Wording::plain(valueOf(m_facts.nodes[id.index()]), 64); });
        if (!grouping.differs())
            return nullptr;
        FileFinding &finding =
            add(code, grouping.named,
                keys.isEmpty() ? grouping.asVersions(m_facts.file) : grouping.asHashes(m_facts.file), keys.mid(0, 20));
        if (!keys.isEmpty())
            finding.evidence.edit().compared.keys = keys.mid(0, 100);
        for (const auto &[value, nodes] : keys.isEmpty() ? grouping.groups : Grouping().groups) {
            for (const TargetId id : nodes)
                finding.lines << u"%1: %2"_s.arg(m_facts.file.targetName(id), value);
        }
        return &finding;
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
        if (FileFinding *found = addMismatch(Code::ConfigMismatch, combination, keys))
            found->evidence.edit().details.set({"maskedOnly", false});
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
            if (FileFinding *found = addMismatch(Code::ConfigMismatch, variant, difference.keys)) {
                found->evidence.edit().file = kind.first;
                found->severity = Severity::Warning;
            }
        }
    }

    /// What a vendor's diagnostics say about the parts of a node.
    void judgeComponents()
    {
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
            if (std::ranges::any_of(m_facts.reported,
                                    [&](const Finding &each) { return each.evidence->subject.component == component; }))
                continue;
            add(Code::ComponentFailed, nodes,
                Evidence{.subject = {.component = component}, .said = {.message = Wording::plain(what.second, 1000)}},
                {u"%1, diagnostics: %2: FAIL"_s.arg(m_facts.file.targetName(nodes.front()), key)});
            if (component != "filestore"_L1 && component != "ldap"_L1)
                m_found.back().severity = Severity::Warning;
        }
    }

    void judgePools()
    {
        for (const NodeFacts &node : m_facts.nodes) {
            if (node.mostConnections > 0)
                add(Code::LogDatabasePoolExhausted, {m_facts.idOf(node)},
                    Evidence{.answer = {.kind = u"pool"_s}, .details = {{"most", node.mostConnections}}},
                    {u"nodes/%1/metrics.txt: %2 of %3 connections in use"_s.arg(
                        node.name, QString::number(node.connectionsInUse), QString::number(node.mostConnections))});
        }
    }

    void judgeGoroutines()
    {
        for (const NodeFacts &node : m_facts.nodes) {
            std::vector<FileFinding> stops = hungStops(m_facts, m_logged, node);
            for (const QJsonObject &place : stuckEvidence(node.dumps)) {
                QString quote = u"%1: %2 of %3 wait in %4"_s.arg(
                    node.dumpPaths.back(), QString::number(place[u"waiting"].toInt()),
                    QString::number(node.dumps.back().total), place[u"function"].toString());
                if (place[u"locked"].toBool())
                    quote += u", for a lock"_s;
                if (const int minutes = place[u"waitMinutes"].toInt(); minutes > 1)
                    quote += u", one of them for %1 minutes"_s.arg(minutes);
                FileFinding &found = add(Code::GoroutinesWaiting, {m_facts.idOf(node)}, evidenceFrom(place), {quote});
                found.evidence.edit().details.set({"saved", true});
                found.path = node.dumpPaths.back();
                if (place.contains(u"stopping") && !stops.empty()) { // the dump is of the process that was killed
                    stops.front().evidence.edit().details.set({"stopping", true});
                    found.evidence.edit().isOver = true;
                    std::tie(found.severity, found.until) = std::tuple(stops.front().severity, stops.front().until);
                }
            }
            std::ranges::move(stops, std::back_inserter(m_found));
        }
    }

    /// By its name or its host's; else the only node of its image's product.
    std::vector<TargetId> nodesOf(const ContainerState &container) const
    {
        std::vector<TargetId> ofProduct;
        for (const NodeFacts &node : m_facts.nodes) {
            if (node.name == container.name || node.name == container.hostName ||
                container.name.endsWith(u'-' + node.name))
                return {m_facts.idOf(node)};
            const QString product = m_facts.logs->products.value(m_facts.logs->nodes.indexOf(node.name));
            if (!product.isEmpty() && container.image.section(u'/', -1).contains(product))
                ofProduct.push_back(m_facts.idOf(node));
        }
        return ofProduct.size() == 1 ? ofProduct : std::vector<TargetId>();
    }

    /// Neither the product, nor its proxy, nor what it depends on, so nothing shows that users notice it.
    bool isBystander(const ContainerState &container) const
    {
        static const QRegularExpression helper(u"exporter|backup|runner|companion"_s);
        static const QRegularExpression needed(
            uR"(\b(mm|db|database|postgis|pgpool|percona|mssql|oracle|(mem)?cached?|(elastic|open)?search|minio|s3|)"
            uR"((ha)?proxy|traefik|caddy|envoy|httpd)\b)"_s);
        // Compose puts the project's name before that of each service.
        static const QRegularExpression lastWord(uR"(([a-z]+)[^a-z]*$)"_s);
        const QString words =
            container.image.section(u'/', -1).section(u':', 0, 0) + u' ' + lastWord.match(container.name).captured(1);
        const int service = serviceNamed(words);
        if (words.contains(helper) || (service >= 0 && logServices()[std::size_t(service)].isAside))
            return true;
        const bool isAllThereIs = m_facts.containers.size() == 1 && m_facts.logs->size() == 0;
        return service < 0 && !words.contains(needed) && nodesOf(container).empty() && !container.image.isEmpty() &&
               !isAllThereIs;
    }

    void judgeContainer(const QString &path, const ContainerState &container)
    {
        const bool runs = container.status == ContainerState::Status::Running;
        const bool hasFailed = container.exitCode != 0 || container.isService || !container.error.isEmpty();
        if (runs ? !container.isUnhealthy : !hasFailed)
            return;
        const QString reason = runs                                                     ? u"unhealthy"_s
                               : container.wasOutOfMemory                               ? u"memory"_s
                               : container.status == ContainerState::Status::Restarting ? u"restarting"_s
                                                                                        : u"stopped"_s;
        const QString said = Wording::plain(Redaction().text(runs ? container.checkOutput : container.error), 400);
        Evidence evidence{.said = {.reason = reason},
                          .container = container.name.isEmpty() ? QString(u"in "_s + path) : container.name,
                          .details = {{"exitCode", container.exitCode}}};
        if (runs && !container.missingProgram.isEmpty())
            evidence.missingProgram = container.missingProgram;
        else
            evidence.said.detail = said;
        FileFinding &found = add(Code::ContainerFailing, nodesOf(container), evidence,
                                 {u"%1: %2"_s.arg(path, said.isEmpty() ? reason : said)});
        found.path = path;
        found.since = runs ? container.failingSince : container.finishedAt;
        found.until = runs ? container.checkedAt : container.finishedAt;
        // An old container may be left over, and the logs may have been saved later.
        const qsizetype log =
            found.targets.empty() ? -1 : m_facts.logs->nodes.indexOf(m_facts.file.targetName(found.targets.front()));
        const qint64 lastLine = log < 0 ? 0 : m_logged.stories[std::size_t(log)].last;
        if (isBystander(container) ||
            (container.status == ContainerState::Status::Stopped && found.until.isValid() &&
             (found.until.daysTo(m_facts.at) > 7 || lastLine - found.until.toMSecsSinceEpoch() > LogFocus::Lead)))
            found.severity = Severity::Info;
        else if (runs || container.exitCode == 0)
            found.severity = Severity::Warning;
    }

    const BundleFacts &m_facts;
    const LogJudgement &m_logged;
    std::vector<FileFinding> m_found;
};

} // namespace

std::vector<FileFinding> judgeNodes(const BundleFacts &facts, const LogJudgement &logged)
{
    return NodeJudge(facts, logged).judge();
}

} // namespace rollcall
